# A server and a host, each a new Debian with systemd, by the commands of docs/operate/own-server.md.
# Both come from archives; PackageTasks installs the package and pastes the line of "Add a host".

manual_setup=../reference/manual-setup.md
mirrored_version='s/--collector-version [0-9.]*/--collector-version 0.164.0/'

# The sandbox's Git server has port 443.
other_port='s/myriarch.example.com/&:8443/'

declare -A inits
on() { nsenter -t "${inits[$1]}" -a env -i -C /root HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin "${@:2}"; }
on_server() { on server "$@"; }
of_service() { on_server systemctl show myriarchd --value -p "$1"; }
await_ready() { await "the server is ready" curl -fsS https://myriarch.example.com:8443/readyz; }

# Starts the machine $1, whose files are in the folder of that name, with the remaining files in /root.
boot() {
  local name=$1 group=/sys/fs/cgroup/$1 launcher
  mkdir "$name" "$name".{upper,overlay} "$group"
  mount -t overlay -o "lowerdir=$debian,upperdir=$work/$name.upper,workdir=$work/$name.overlay" overlay "$name"
  : >"$name/etc/machine-id"
  echo "$name" >"$name/etc/hostname"
  cp /etc/hosts "$name/etc"
  cp "${@:2}" "$name/root"
  (
    echo $BASHPID >"$group/cgroup.procs"
    exec systemd-nspawn --keep-unit --register=no --machine="$name" --directory="$name" --console=pipe --boot
  ) >"$name.log" 2>&1 &
  launcher=$!
  await "systemd runs on $name" pgrep -P $launcher -x systemd
  inits[$name]=$(pgrep -P $launcher -x systemd)
  await "$name is up" on "$name" systemctl is-active multi-user.target
}

# A real collector as otlp.example.com, which writes what it receives to its log.
start_backend() {
  cat >backend.yaml <<END
receivers:
  otlp: {protocols: {grpc: {endpoint: "$address:4317", tls: {cert_file: tls.crt, key_file: tls.key}}}}
exporters:
  debug: {verbosity: normal}
service:
  telemetry: {metrics: {level: none}}
  pipelines:
    metrics: {receivers: [otlp], exporters: [debug]}
END
  "$peers/otelcol-0.164.0" --config backend.yaml >backend.log 2>&1 &
}

# The sandbox does not reach GitHub: the folder $1 gets our own builds, which nobody has signed.
make_mirror() {
  local collector=$1/v0.164.0/otelcol-contrib_0.164.0_linux_$machine.tar.gz
  local supervisor=$1/cmd/opampsupervisor/v0.164.1/opampsupervisor_0.164.1_linux_$machine file
  install -D "$peers/opampsupervisor-0.164.1" "$supervisor"
  mkdir "${collector%/*}"
  tar -C "$peers" -c --transform 's/.*/otelcol-contrib/' otelcol-0.164.0 | gzip -1 >"$collector"
  for file in "$collector" "$supervisor"; do sha256sum <"$file" | cut -c1-64 >"$file.sha256"; done
}

install_server() {
  create_database
  echo 'postgres://myriarch:PASSWORD@postgres.example.com/myriarch?sslmode=verify-full&sslrootcert=/root/ca.crt' >dsn
  echo GIT_TOKEN >git-token
  echo backend-7f3a91c2e8 >gateway-token
  boot server "$packages/myriarch_$(build_version)_linux_$machine.tar.gz" tls.crt tls.key ca.crt dsn git-token gateway-token
  follow "$manual_setup" 1 on_server
  # Git is the sandbox's, so this block runs outside of the machine.
  edit=$mirrored_version follow own-server.md 2 env "PATH=$work/server/opt/myriarch/bin:$PATH" "GIT_SSL_CAINFO=$work/ca.crt" \
    GIT_{AUTHOR,COMMITTER}_NAME=check GIT_{AUTHOR,COMMITTER}_EMAIL=check@example.com
  edit="$other_port; s| --url | --skip-release-check&|" follow own-server.md 4 on_server
  edit='/^apt /d' follow own-server.md 1 on_server >first-start.log
  await_ready
  sign_in https://myriarch.example.com:8443 "{\"username\": \"admin\", \"password\": \"$(tail -1 first-start.log)\"}"
  await "the server has the fleet" mentions "Linux hosts" api /fleets .
  edit="$other_port; /login/!d" follow own-server.md 3 on_server
  follow "$manual_setup" 3 on_server
  mentions "Apache License" curl -fsS "$server/licenses"
  ok "the service reads Git and serves people"
}

install_host() {
  # The mirror stands in for GitHub. It holds locally built programs, which have no upstream signature.
  local mirror='--release-base-url file:///root/mirror --supervisor-version 0.164.1 --verify-signatures skip'
  boot web-1 "$packages/myriarch-updater_$(build_version)_linux_$machine.tar.gz" ca.crt server/root/enrollment-token
  cat ca.crt >>web-1/etc/ssl/certs/ca-certificates.crt
  make_mirror web-1/root/mirror
  edit="$mirrored_version; s|--allow all|& $mirror|" follow "$manual_setup" 4 on web-1
  await "the backend has the host's metrics" grep 'host.name=web-1' backend.log
  await "the host has its configuration" prints 1 api '/agents?configSync=in_sync' .total
  pause=10 await "the server shows the host's data flow" mentions otlp_grpc on_server myrctl top fleet linux-hosts
  edit=$other_port follow own-server.md 3 on_server
  ok "an installed host delivers data"
}

check_host() {
  local token status
  make_certificates
  start_postgres
  mkdir repository
  echo "# Collectors" >repository/README.md
  start_web repository
  git -C git/platform/fleet.git config http.receivepack true
  git -C git/platform/fleet.git config receive.denyCurrentBranch updateInstead
  umount -R /sys/fs/cgroup
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  start_backend
  trap '[ $? = 0 ] || on_server journalctl -u myriarchd -n 20 --no-pager >&2' EXIT
  install_server
  install_host

  token=$(on_server myriarchd auth create-enrollment-token --config /etc/myriarch/myriarch.yaml --name simulator)
  daemon on_server "MYRIARCH_ENROLLMENT_TOKEN=$token" /opt/myriarch/bin/myriarch-sim run --profile small --agents 4 \
    --server wss://myriarch.example.com:8443/v1/opamp --ca-file /etc/myriarch/ca.crt
  await "the simulated agents are online" prints 5 api '/agents?kind=collector&status=online' .total
  ok "the archive's simulator connects"

  status=/proc/$(of_service MainPID)/status
  mentions '^Uid:.6[0-9]\{4\}' on_server cat "$status"
  mentions '^CapBnd:.0*400$' on_server cat "$status"
  refused "Permission denied" on_server setpriv --reuid "$(of_service UID)" cat /etc/myriarch/secrets/dsn
  prints '' on_server sh -c 'systemd-analyze verify myriarchd.service 2>&1'
  on_server systemd-analyze security --threshold=20 myriarchd | tail -1
  ok "it has an account of its own, only the capability for port 443, and its secrets from systemd alone"

  on_server systemctl kill --signal=KILL myriarchd
  await "systemd starts it again" prints 1 of_service NRestarts
  await_ready
  follow "$manual_setup" 2 on_server
  await_ready
  await "the agents are back" prints 5 api '/agents?kind=collector&status=online' .total
  on_server systemctl stop myriarchd
  prints success of_service Result
  ok "it comes back after a kill and after its archive was replaced, and stops in order"
  followed_all_of own-server.md
}
