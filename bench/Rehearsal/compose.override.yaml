# What the rehearsal adds to deploy/compose.yaml.
x-settings: &settings
  environment:
    Public__Url: http://localhost
    # The push service of the rehearsal runs on this machine.
    Push__AllowPrivateEndpoints: "true"

services:
  # The three browser engines would each need the proxy's root certificate. They treat plain HTTP on the loopback
  # address as secure. The deployment tests cover TLS.
  proxy:
    environment:
      ACTORS_NAME: ":80"

  api: *settings
  silo: *settings

  standby:
    image: ${POSTGRES_IMAGE}
    user: postgres
    entrypoint: [bash, -ec]
    command:
      - |
        pg_basebackup --host=/primary --username=actors --pgdata=$$PGDATA --checkpoint=fast --write-recovery-conf
        chmod 700 $$PGDATA
        exec postgres -c max_connections=200
    networks: [back]
    volumes: ["standby:/var/lib/postgresql/data", "postgres-socket:/primary"]
    shm_size: 256m
    depends_on:
      postgres: { condition: service_healthy }

volumes:
  standby:
