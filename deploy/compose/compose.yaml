# The whole of myriarch on one machine, to try it: the server, its database and a simulated fleet.
# "docker compose up --build", then look at the lines that begin with url, username and password.
# Nothing here is for production: the configuration comes from examples/quickstart of this checkout.
name: myriarch

services:
  myriarch:
    build: ../..
    # Without --build, a loaded image is used: docker load -i myriarch_VERSION_linux_amd64.oci.tar
    image: ${MYRIARCH_IMAGE:-localhost/myriarch:0.8.0-SNAPSHOT}
    command:
      - dev
      - --listen=0.0.0.0:8080
      - --allow-nonlocal
      - --dsn=postgres://myriarch:quickstart@database:5432/myriarch?sslmode=disable
      - --gitops=/srv/fleet
      - --state=/var/lib/myriarch
      - --agents=${MYRIARCH_AGENTS:-24}
    ports: ["127.0.0.1:${MYRIARCH_PORT:-8080}:8080"]
    volumes:
      - ../../examples/quickstart:/srv/fleet:ro
      - server:/var/lib/myriarch
    depends_on:
      database: {condition: service_healthy}
    healthcheck:
      test: [CMD, /usr/local/bin/myriarchd, healthcheck]
      interval: 10s
      timeout: 30s # longer than that of the check, which then says what is wrong
      retries: 3
      start_period: 3m # for a busy machine; the first success ends it
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped

  database:
    image: ${MYRIARCH_POSTGRES_IMAGE:-docker.io/library/postgres:18}
    environment:
      POSTGRES_USER: myriarch
      POSTGRES_PASSWORD: quickstart # no port is published, so only the server reaches it
      POSTGRES_DB: myriarch
    volumes:
      - database:/var/lib/postgresql
    healthcheck:
      test: [CMD-SHELL, pg_isready -U myriarch -d myriarch -h 127.0.0.1]
      interval: 2s
      timeout: 5s
      retries: 30
    restart: unless-stopped

volumes:
  server:
  database:
