# Stand-ins for the official images, made of Debian's packages and this machine's .NET SDK and Node.js.
# They have the users, folders, variables and commands of the originals that deploy/ relies on.
FROM localhost/base AS tools
ADD tools.tar /
ARG TOOLS_PATH
ENV PATH=$TOOLS_PATH:$PATH DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_TieredPGO=0 \
    NUGET_CERT_REVOCATION_MODE=offline NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt

FROM localhost/base AS servers
RUN apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends caddy postgresql-15 redis-server

FROM servers AS proxy
ENV XDG_CONFIG_HOME=/config XDG_DATA_HOME=/data
CMD ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"]

FROM servers AS redis
RUN install -d -o redis -g redis /data
WORKDIR /data

FROM servers AS postgres
ENV PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=/var/lib/postgresql/data LANG=en_US.utf8
RUN localedef -i en_US -f UTF-8 en_US.UTF-8 && install -d -o postgres -g postgres -m 3777 $PGDATA /run/postgresql
COPY start-postgres /usr/local/bin/
STOPSIGNAL SIGINT
ENTRYPOINT ["start-postgres"]
