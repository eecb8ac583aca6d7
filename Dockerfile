# Builds the server's image from this checkout: the files of scripts/package/images, with no JDK or Node on the machine.
# See docs/operate/containers.md.
ARG NODE_IMAGE=docker.io/library/node:26-slim
ARG MAVEN_IMAGE=docker.io/library/maven:3.10-eclipse-temurin-25

FROM ${NODE_IMAGE} AS node

FROM ${MAVEN_IMAGE} AS build
# With libc6, because the image gets this C library, and so its security fixes.
RUN apt-get update && apt-get install -y --no-install-recommends binutils curl git libatomic1 libc6 xz-utils
COPY --from=node /usr/local /opt/node
ENV PATH=/opt/node/bin:$PATH LANG=C.UTF-8
WORKDIR /source
COPY . .
# Seconds for the rehearsal that writes the server's AOT cache; 0 builds without that cache.
ARG REHEARSAL_TIMEOUT=0
RUN --mount=type=cache,target=/root/.m2/repository --mount=type=cache,target=/root/.npm \
    scripts/package/server --rehearsal-timeout "$REHEARSAL_TIMEOUT" /packages && \
    scripts/package/images --only server --packed /packages && \
    scripts/tools/unpack /packages/*.oci.tar /image && \
    chown 65532:65532 /image/tmp /image/var/lib/myriarch

FROM scratch
COPY --from=build /image/ /
LABEL org.opencontainers.image.title="myriarch: server, myrctl and simulator" org.opencontainers.image.licenses="Apache-2.0"
USER 65532:65532
ENV PATH=/usr/local/bin LANG=C.UTF-8
WORKDIR /var/lib/myriarch
EXPOSE 8080
STOPSIGNAL SIGTERM
HEALTHCHECK CMD ["/usr/local/bin/myriarchd", "healthcheck"]
ENTRYPOINT ["/usr/local/bin/myriarchd"]
CMD ["serve"]
