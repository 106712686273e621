# A cluster on one machine (docs/operate/containers.md). Set ACTORS_NAME and ACTORS_PASSWORD in a .env file in this
# folder.
name: actors

x-service: &service
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  stop_grace_period: 45s
  logging:
    driver: json-file
    options: { max-size: 20m, max-file: "5" }

x-build: &build
  context: ..
  dockerfile: deploy/Dockerfile
  args: [BASE_IMAGE, SDK_IMAGE, NODE_IMAGE, DEBIAN_IMAGE]

x-program: &program
  <<: *service
  init: true
  pull_policy: never
  env_file: .env
  environment:
    ConnectionStrings__Actors: Host=postgres;Database=actors;Username=actors
    # The password is separate from the connection string so that it can contain any character.
    PGPASSWORD: &password ${ACTORS_PASSWORD:?write a password for the database into deploy/.env}
    ConnectionStrings__Redis: "!/redis/redis.sock"
    Public__Url: https://${ACTORS_NAME:?write the host name of this server into deploy/.env}
    Print__Converter: /converter/socket
    Backup__Folder: /backups
    # A backup or restore works on a copy of the whole database, for which /data is too small.
    Backup__WorkFolder: /backup-work
    # The container engine assigns the proxy's address. The proxy discards X-Forwarded headers from clients.
    Proxy__Known: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16
  volumes:
    - redis:/redis:ro
    - &backups ${ACTORS_BACKUPS:-backups}:/backups
    - &backup-work backup-work:/backup-work
  # Uploads are buffered in /data before they are stored in the database.
  tmpfs: ["/data:size=2g,mode=1777", "/tmp:size=512m,mode=1777"]

services:
  proxy:
    <<: *service
    image: ${PROXY_IMAGE:-docker.io/library/caddy:2}
    cap_add: [NET_BIND_SERVICE]
    environment:
      ACTORS_NAME: ${ACTORS_NAME:-}
    ports: ["80:80", "443:443"]
    networks: [front]
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro,z", "certificates:/data"]
    tmpfs: [/config]
    depends_on:
      api: { condition: service_healthy }

  api:
    <<: *program
    image: actors-api
    build: { <<: *build, target: api }
    deploy: { replicas: 2 }
    networks: [front, back]
    volumes: ["redis:/redis:ro", "converter:/converter:ro", *backups, *backup-work]
    depends_on:
      converter: { condition: service_started }
      silo: { condition: service_healthy }

  silo:
    <<: *program
    image: actors-silo
    build: { <<: *build, target: silo }
    deploy: { replicas: 3 }
    networks: [back]
    depends_on:
      postgres: { condition: service_healthy }
      redis: { condition: service_healthy }

  # Converts photos and office files to PDF. It has no network and no settings. API processes connect through a socket
  # in its volume.
  converter:
    <<: *service
    image: actors-converter
    pull_policy: never
    build: { <<: *build, target: converter }
    network_mode: none
    mem_limit: 2g
    pids_limit: 128
    volumes: ["converter:/converter"]
    tmpfs: ["/tmp:size=512m,mode=1777"]

  postgres:
    <<: *service
    image: ${POSTGRES_IMAGE:-docker.io/library/postgres:17}
    user: postgres
    # Each silo opens up to 22 connections, and each API process up to 11.
    command: [postgres, -c, max_connections=200]
    environment:
      POSTGRES_USER: actors
      POSTGRES_PASSWORD: *password
    networks: [back]
    volumes: ["postgres:/var/lib/postgresql/data", "postgres-socket:/run/postgresql"]
    tmpfs: ["/tmp:mode=1777"]
    shm_size: 256m
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=actors]
      interval: 5s
      start_period: 3m

  # Stores cluster membership, which must survive a restart. It is reachable only through a socket in its volume, so it
  # needs no password.
  redis:
    <<: *service
    image: ${REDIS_IMAGE:-docker.io/library/redis:7}
    user: redis
    command: redis-server --port 0 --unixsocket /data/redis.sock --unixsocketperm 666 --appendonly yes --appendfsync always
    network_mode: none
    volumes: ["redis:/data"]
    healthcheck:
      test: [CMD, redis-cli, -s, /data/redis.sock, ping]
      interval: 5s
      start_period: 3m

networks:
  front:
  back:

volumes:
  backup-work:
  backups:
  certificates:
  converter:
  postgres:
  postgres-socket:
  redis:
