# SPDX-License-Identifier: Apache-2.0
# Three nodes of one cluster, which come back after a reboot. After ./dev image, from the project's folder:
#
#   docker compose -f packaging/docker/compose.yaml up -d --build
#
# Only this machine reaches them. compose.secure.yaml adds users and TLS.
x-node: &node
  image: rqlited
  command: -bootstrap-expect 3 -join rqlite-1:4002,rqlite-2:4002,rqlite-3:4002
  restart: unless-stopped
  stop_grace_period: 1m

services:
  rqlite-1:
    <<: *node
    # only this service builds the image, because builds of one name that run at once collide
    build:
      context: ..
      dockerfile: docker/Dockerfile
    hostname: rqlite-1
    ports: ["127.0.0.1:4001:4001"]
    volumes: ["rqlite-1:/rqlite/file"]
  rqlite-2:
    <<: *node
    depends_on: [rqlite-1]
    pull_policy: never
    hostname: rqlite-2
    ports: ["127.0.0.1:4003:4001"]
    volumes: ["rqlite-2:/rqlite/file"]
  rqlite-3:
    <<: *node
    depends_on: [rqlite-1]
    pull_policy: never
    hostname: rqlite-3
    ports: ["127.0.0.1:4005:4001"]
    volumes: ["rqlite-3:/rqlite/file"]

volumes:
  rqlite-1:
  rqlite-2:
  rqlite-3:
