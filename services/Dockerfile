# One of our services, as an image. After the program was built:
#
#   infra/images/stage-lab   # optional: without it, the image has no ahead-of-time caches and starts more slowly
#   docker build --build-arg SERVICE=medical --tag countersign/medical services
#
# All services are one program, as on a laptop, so their images share every layer but the last, which names the service.
# Works with Docker's old builder and with BuildKit, and asks the network for nothing but the base image.
ARG BASE=eclipse-temurin:25-jre

# Libraries of others change seldom, ours with every build: apart, they become layers apart.
FROM $BASE AS libraries
ARG PROGRAM=countersign/target
COPY $PROGRAM/lib/ /all/
COPY $PROGRAM/countersign.jar /ours/
# A cache is valid only for jars with the same modification times, which Docker's layer cache ignores.
RUN touch -t 202601010000 /all/* /ours/* && mkdir /ours/lib && mv /all/countersign-*.jar /ours/lib/

FROM $BASE AS program
# Whoever mounts a volume gives it to this user, which needs no name and no home.
RUN mkdir -p /var/lib/countersign && chown 10001:10001 /var/lib/countersign
COPY --from=libraries /all/ /opt/countersign/lib/
COPY --from=libraries /ours/ /opt/countersign/
COPY image/countersign image/ready /opt/countersign/bin/

# Only the caches leave this stage. It copies the parent of 'lab', because COPY fails on a missing directory.
FROM program AS training
ARG PROGRAM=countersign/target
COPY $PROGRAM/ /built/
COPY image/training/ /training/
RUN /training/train /opt/countersign /built/lab/countersign.jar

FROM program
COPY --from=training /opt/countersign/cache/ /opt/countersign/cache/

# From inside a container the loopback address serves nobody.
ENV COUNTERSIGN_MANAGEMENT_HOST=0.0.0.0 \
    COUNTERSIGN_LOGS_FORMAT=json \
    PATH=/opt/countersign/bin:$PATH
WORKDIR /var/lib/countersign
VOLUME /var/lib/countersign
USER 10001:10001
EXPOSE 9400
STOPSIGNAL SIGTERM
# A shell asks within 10 ms, where a JVM would take half a second of a processor each time; Docker adds 40 ms.
HEALTHCHECK --interval=5s --timeout=10s --start-period=120s --retries=6 CMD ["ready"]
ENTRYPOINT ["countersign"]

ARG VERSION=0.6.0-SNAPSHOT
ARG REVISION=unknown
ARG SERVICE
LABEL org.opencontainers.image.title="countersign/$SERVICE" \
      org.opencontainers.image.description="Countersign: one medical record per patient, countersigned by organizations" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$REVISION"
ENV SERVICE=$SERVICE
