# Builds the silo, API and document converter images (docs/operate/containers.md). Run from the repository root:
#   docker build -f deploy/Dockerfile --target silo -t actors-silo .
#   docker build -f deploy/Dockerfile --target api -t actors-api .
#   docker build -f deploy/Dockerfile --target converter -t actors-converter .

# The base image can be any Linux with glibc, libstdc++, OpenSSL, CA certificates, tzdata and bash.
ARG BASE_IMAGE=mcr.microsoft.com/dotnet/runtime-deps:11.0
ARG SDK_IMAGE=mcr.microsoft.com/dotnet/sdk:11.0
ARG NODE_IMAGE=docker.io/library/node:26-slim
ARG DEBIAN_IMAGE=docker.io/library/debian:13-slim

# The converter opens untrusted files, so run it without a network. Its argument is a socket path or a port.
FROM $DEBIAN_IMAGE AS converter
# Liberation, Carlito and Caladea have the same metrics as Microsoft's fonts, which preserves page breaks. Noto and
# Symbola have the other scripts and emoji. Without LibreOffice Math, formulas are left out of every kind of document.
# The HDR photos of iOS 18 need libheif 1.18. Debian 12 has that only in its backports, without security updates.
RUN mkdir -p /usr/share/man/man1 && apt-get update -qq \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends \
        tini socat python3-seccomp libvips-tools img2pdf poppler-utils ghostscript cups-filters-core-drivers \
        libreoffice-writer-nogui libreoffice-calc-nogui libreoffice-impress-nogui libreoffice-math-nogui \
        fonts-dejavu-core fonts-liberation2 fonts-crosextra-carlito fonts-crosextra-caladea \
        fonts-noto-core fonts-noto-cjk fonts-symbola libheif-plugin-libde265 libheif-examples >/dev/null \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt && install -d -o 1655 -g 1655 /converter
COPY api/Printing/convert.sh /
RUN chmod a+r /convert.sh
USER 1655:1655
# tini is PID 1. Otherwise, socat would count the orphans of a killed conversion as its own connections and start the
# next conversion too early.
ENTRYPOINT ["tini", "--", "bash", "/convert.sh", "--listen"]
CMD ["/converter/socket"]

# Badges and PDF tickets take Chinese, Japanese and Korean from the system. The package's serif fonts are not needed.
FROM $DEBIAN_IMAGE AS fonts
RUN apt-get update -qq && cd /tmp && apt-get download -qq fonts-noto-cjk && dpkg-deb -x fonts-noto-cjk_*.deb package \
    && install -D -m 644 -t /fonts package/usr/share/fonts/opentype/noto/NotoSansCJK-*.ttc \
        package/usr/share/doc/fonts-noto-cjk/copyright \
    && rm -rf /tmp/* /var/lib/apt/lists/*

FROM $NODE_IMAGE AS pages
WORKDIR /src/web
COPY web .
COPY locales ../locales
# The console's sprite holds only the icons that its pages name.
COPY api ../api
RUN npm ci --no-progress --loglevel=error && npm run build --silent && node build/console-icons.mjs \
    && rm -rf node_modules ~/.npm

FROM $SDK_IMAGE AS build
WORKDIR /src
COPY . .
COPY --from=pages /src/api/wwwroot api/wwwroot
# The API project references the silo project, so this publishes both programs.
RUN --mount=type=cache,target=/root/.nuget/packages \
    dotnet publish api --use-current-runtime --self-contained --disable-build-servers -o /out \
        -p:BuildWeb=false -p:RunAnalyzers=false \
    && rm -rf artifacts \
    && install LICENSE deploy/healthcheck /out \
    && ln -s Actors.Api /out/actors && ln -s Actors.Silo /out/silo \
    && chmod -R a+rX /out

# Both images share the same layers, so a machine pulls and stores them only once.
FROM $BASE_IMAGE AS programs
# A tmpfs that is mounted here is owned by root and inherits this mode.
RUN install -d -m 1777 -o 1654 -g 1654 /data
# A new volume that is mounted on one of these gets its owner and mode.
RUN install -d -m 700 -o 1654 -g 1654 /backups /backup-work
COPY --from=build /out /opt/actors
WORKDIR /opt/actors
USER 1654:1654
# Without PGGSSENCMODE, Npgsql looks for Kerberos, which the base image lacks, and prints an error.
ENV PATH=/opt/actors:$PATH HOME=/tmp Data__Path=/data PGGSSENCMODE=disable
# By default, glibc keeps freed memory in up to eight arenas per core (docs/reference/performance.md).
ENV MALLOC_ARENA_MAX=2

FROM programs AS silo
ENV Cluster__Endpoint=:11111 Cluster__Gateway=30000 Cluster__HealthPort=8080
EXPOSE 8080 11111 30000
HEALTHCHECK --interval=5s --timeout=5s --start-period=3m CMD ["healthcheck"]
ENTRYPOINT ["silo"]

FROM programs AS api
COPY --from=fonts /fonts /usr/share/fonts/opentype/noto
ENV ASPNETCORE_HTTP_PORTS=8080
EXPOSE 8080
HEALTHCHECK --interval=5s --timeout=5s --start-period=3m CMD ["healthcheck"]
ENTRYPOINT ["actors"]
