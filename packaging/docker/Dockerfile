# SPDX-License-Identifier: Apache-2.0
# After ./dev image, from the project's folder:
#
#   docker build -t rqlited -f packaging/docker/Dockerfile packaging
#
# The base needs bash, for the health check, and a glibc as new as the JDK that built the image asks for.
ARG BASE=debian:trixie-slim
FROM ${BASE}
# the authorities that HTTPS clients trust
RUN [ -s /etc/ssl/certs/ca-certificates.crt ] \
 || { apt-get update && apt-get install -y --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*; }
RUN groupadd --gid 1000 rqlite \
 && useradd --uid 1000 --gid 1000 --no-create-home --home-dir /rqlite --shell /usr/sbin/nologin rqlite \
 && install --directory --owner=rqlite --group=rqlite /rqlite /rqlite/file \
 && ln -s /opt/rqlited/bin/rqlited /opt/rqlited/bin/rqlite /usr/bin/
COPY target/image /opt/rqlited
RUN rqlited -version \
 || { echo "This Java runtime does not run on this base. Add --build-arg BASE=IMAGE with the system that built it." >&2; exit 1; }
COPY docker/docker-entrypoint.sh docker/healthy /bin/
# as a number, so that Kubernetes sees that it is not root
USER 1000:1000
WORKDIR /rqlite
VOLUME /rqlite/file
EXPOSE 4001 4002
HEALTHCHECK --interval=10s --timeout=5s --start-period=30s --retries=6 CMD ["/bin/healthy"]
ENTRYPOINT ["/bin/docker-entrypoint.sh"]
CMD ["run"]
