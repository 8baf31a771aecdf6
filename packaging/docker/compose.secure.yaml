# SPDX-License-Identifier: Apache-2.0
# Adds users, HTTPS and mutual TLS between nodes to compose.yaml. docs/operating/security.md makes the folder secrets.
x-secure: &secure
  command:
    - -bootstrap-expect=3
    - -join=rqlite-1:4002,rqlite-2:4002,rqlite-3:4002
    - -auth=/etc/rqlited/secrets/users.json
    - -join-as=node
    - -join-password-file=/etc/rqlited/secrets/join-password
    - -http-cert=/etc/rqlited/secrets/node.crt
    - -http-key=/etc/rqlited/secrets/node.key
    - -node-cert=/etc/rqlited/secrets/node.crt
    - -node-key=/etc/rqlited/secrets/node.key
    - -node-ca-cert=/etc/rqlited/secrets/ca.crt
    - -node-verify-client
    - -node-verify-server-name=rqlite-node
    - -node-verify-common-name=rqlite-node
  # the folder, not its files: a file that is replaced would not reach the container
  volumes: ["./secrets:/etc/rqlited/secrets:ro"]

services:
  rqlite-1: *secure
  rqlite-2: *secure
  rqlite-3: *secure
