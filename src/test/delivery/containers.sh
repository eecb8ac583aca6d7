# The images with Docker, by the commands of docs/operate/containers.md.

image=localhost/myriarch:$version
# As in a pod with restricted security.
strict=(--read-only --user 65532:65532 --cap-drop ALL --security-opt no-new-privileges)
run() { docker run --rm -i "${strict[@]}" -v "$work/config:/etc/myriarch:ro" -v "$work/secrets:/run/secrets:ro" "$@"; }
myriarchd() { run "$image" "$@" --config /etc/myriarch/myriarch.yaml; }
await_ready() { pause=0.1 await "the server is ready" curl -fsS http://127.0.0.1:8080/readyz; }

start_docker() {
  export DOCKER_CONFIG=$work/docker-client
  mkdir -p "$DOCKER_CONFIG/cli-plugins"
  ln -s "$(command -v docker-compose)" "$DOCKER_CONFIG/cli-plugins"
  daemon dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --local=/#/
  daemon dockerd --data-root "$work/docker" --exec-opt native.cgroupdriver=cgroupfs
  await "Docker answers" docker version
}

load_images() {
  local name
  ln -s "$packages"/*.oci.tar .
  follow containers.md 1
  for name in myriarch myriarch-updater; do
    prints "65532:65532 $version" docker inspect "localhost/$name:$version" \
      -f '{{.Config.User}} {{index .Config.Labels "org.opencontainers.image.version"}}'
    refused "no such file" run --entrypoint /bin/sh "localhost/$name:$version"
  done
  mentions "$version" run "localhost/myriarch-updater:$version" version
  mentions Usage run --entrypoint myrctl "$image" --help
  mentions 'Using AOT-linked classes: true' run -e _JAVA_OPTIONS=-Xlog:aot "$image" --version
  ok "both images are small, run without rights and have no shell; Java takes its cache"
}

configure() {
  echo "postgres://myriarch:PASSWORD@postgres.example.com/myriarch?sslmode=verify-full&sslrootcert=/etc/myriarch/ca.crt" >secrets/dsn
  cp ca.crt config
  cat >config/myriarch.yaml <<END
server: {publicUrl: "https://myriarch.example.com", tls: {terminatedUpstream: true}}
database: {dsnFile: /run/secrets/dsn}
gitops: {repoUrl: "https://git.example.com/platform/fleet.git", cloneDir: /var/lib/myriarch/gitops, pollInterval: 10s}
artifacts: {dir: /var/lib/myriarch/artifacts}
outbound: {allowedCidrs: [$address/32], caFile: /etc/myriarch/ca.crt}
auth: {bootstrapAdmin: {enabled: true, passwordHashFile: /run/secrets/admin-hash}}
END
  refused passwordHashFile myriarchd config validate
  refused passwordHashFile myriarchd serve
  echo password-of-the-check | run "$image" auth hash-password >secrets/admin-hash
  myriarchd config validate
  mentions "schema version before: 0" myriarchd migrate
  ok "a missing secret is named; config validate and migrate work"
}

serve_and_stop() {
  local token before began
  mkdir disk
  mount -t tmpfs -o size=8m,uid=65532 tmpfs disk
  docker volume create -o type=none -o o=bind -o "device=$work/disk" myriarch
  follow containers.md 4
  await_ready
  docker exec myriarch /usr/local/bin/myriarchd healthcheck
  [[ $(docker logs myriarch 2>&1) != *"an agent at"* ]] || fail "the health check is logged as an agent"
  sign_in http://127.0.0.1:8080 '{"username": "admin", "password": "password-of-the-check"}'
  token=$(myriarchd auth create-enrollment-token --name fleet)
  run -d --name fleet --no-healthcheck --network host -e "MYRIARCH_ENROLLMENT_TOKEN=$token" --entrypoint myriarch-sim "$image" \
    run --server ws://127.0.0.1:8080/v1/opamp --profile quickstart --agents 24
  await "all but the broken host have their configuration" prints 23 api '/agents?configSync=in_sync' .total
  before=$(api '/agents?configSync=in_sync' '.items[] | .id + .firstSeenAt')
  docker stop myriarch
  prints 0 docker inspect -f '{{.State.ExitCode}}' myriarch
  # What the next server knows cannot come from the agents.
  docker kill fleet
  docker start myriarch
  began=$(date +%s%3N)
  await_ready
  echo "ready after $(($(date +%s%3N) - began)) ms, at a load of $(cut -d' ' -f1 /proc/loadavg)"
  prints "$before" api '/agents?configSync=in_sync&status=offline' '.items[] | .id + .firstSeenAt'
  ok "serve and healthcheck; after a stop the session, the agents and that they left are known"
}

fill_the_volume() {
  local fleet=git/platform/fleet.git
  refused "No space left" cp /dev/zero disk/filler
  sed -i 's/Linux hosts/Penguins/' $fleet/fleets/fleets.yaml
  git -C $fleet -c user.name=Ada -c user.email=ada@example.com commit -qam "another name"
  docker restart myriarch
  await_ready
  await "the server says that the volume is full" mentions "space" api /gitops/status .
  mentions "Linux hosts" api /fleets .
  rm disk/filler
  await "the new revision is read" mentions Penguins api /fleets .
  docker rm -f myriarch
  ok "on a full volume it starts, keeps the last revision, says why, and catches up when there is space"
}

compose_up() {
  local began password
  postgres_image docker.io/library/postgres:18 | docker load -q
  mkdir deploy examples
  cp -R "$root/deploy/compose" deploy
  cp -R "$root/examples/quickstart" examples
  began=$SECONDS
  # The sandbox reaches no registry, so Compose uses the loaded image.
  edit='s/ --build//' follow containers.md 2 >compose.log 2>&1 || fail "$(tail compose.log)"
  echo "healthy after $((SECONDS - began)) s, at a load of $(cut -d' ' -f1 /proc/loadavg)"
  # It answers a moment before it prints how to sign in.
  await "the server has said all" mentions "ready in" docker compose -p myriarch logs myriarch
  docker compose -p myriarch logs myriarch >composed
  password=$(sed -n 's/.*password: //p' composed)
  sign_in "$(sed -n 's/.*| url: //p' composed)" "{\"username\": \"admin\", \"password\": \"$password\"}" dev-login
  await "the fleet is there" prints 23 api '/agents?configSync=in_sync' .total
  prints '127.0.0.1:8080->8080/tcp' eval "docker ps --format '{{.Ports}}' | grep -e '->'"
  sed -i 's/Linux hosts/Penguins/' examples/quickstart/fleets/fleets.yaml
  await "a change of the folder is read" mentions Penguins api /fleets .
  follow containers.md 3 2>>compose.log
  prints '' docker ps -aq
  ok "Compose gives a healthy server with its fleet, on the loopback interface only"
}

check_containers() {
  mkdir config secrets
  make_certificates
  start_postgres
  create_database
  start_web "$root/examples/quickstart"
  start_docker
  trap '[ $? = 0 ] || docker ps -aq | xargs -rn 1 docker logs --tail 15 >&2' EXIT
  load_images
  configure
  serve_and_stop
  fill_the_volume
  compose_up
  followed_all_of containers.md
}
