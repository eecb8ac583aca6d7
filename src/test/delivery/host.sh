# The archive of the server on a new Debian with systemd, by the commands of docs/operate/own-server.md.

on_host() { nsenter -t "$init" -a env -i -C /root PATH=/usr/local/bin:/usr/sbin:/usr/bin "$@"; }
of_service() { on_host systemctl show myriarchd --value -p "$1"; }
await_ready() { await "the server is ready" curl -fsS https://myriarch.example.com:8443/readyz; }

boot() {
  mkdir upper overlay host
  mount -t overlay -o "lowerdir=$debian,upperdir=$work/upper,workdir=$work/overlay" overlay host
  : >host/etc/machine-id
  cp /etc/hosts host/etc
  cp "$packages/myriarch_${version}_linux_$machine.tar.gz" tls.crt tls.key host/root
  umount -R /sys/fs/cgroup
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
  daemon systemd-nspawn --keep-unit --register=no --machine=host --directory=host --console=pipe --boot
  await "systemd runs" pgrep -x systemd
  init=$(pgrep -ox systemd)
  await "the host is up" on_host systemctl is-active multi-user.target
}

check_host() {
  local token status
  make_certificates
  start_postgres
  mkdir repository
  cp -R "$root/examples/quickstart" repository/gitops
  start_web repository
  boot
  trap '[ $? = 0 ] || on_host journalctl -u myriarchd -n 20 --no-pager >&2' EXIT

  follow own-server.md 1 on_host
  printf 'PASSWORD\nPASSWORD\n' | PATH=$postgres_bin:$PATH follow own-server.md 2 setsid -w
  echo password-of-the-check | follow own-server.md 3 on_host
  cp ca.crt host/etc/myriarch
  block own-server.md yaml 1 |
    sed "s|allowedCidrs: \[\]|allowedCidrs: [$address/32]|; s|caFile: \"\"|caFile: /etc/myriarch/ca.crt|" >host/etc/myriarch/myriarch.yaml
  follow own-server.md 4 on_host
  await_ready
  sign_in https://myriarch.example.com:8443 '{"username": "admin", "password": "password-of-the-check"}'
  await "the repository is read" mentions "Linux hosts" api /fleets .
  mentions "Apache License" curl -fsS "$server/licenses"
  token=$(follow own-server.md 5 on_host)
  daemon on_host "MYRIARCH_ENROLLMENT_TOKEN=$token" /opt/myriarch/bin/myriarch-sim run --profile quickstart --agents 24 \
    --server wss://myriarch.example.com:8443/v1/opamp --ca-file /etc/myriarch/ca.crt
  await "all but the broken host have their configuration" prints 23 api '/agents?configSync=in_sync' .total
  ok "the service reads Git and serves people and agents"

  status=/proc/$(of_service MainPID)/status
  mentions '^Uid:.6[0-9]\{4\}' on_host cat "$status"
  mentions '^CapBnd:.0*$' on_host cat "$status"
  refused "Permission denied" on_host setpriv --reuid "$(of_service UID)" cat /etc/myriarch/secrets/dsn
  prints '' on_host sh -c 'systemd-analyze verify myriarchd.service 2>&1'
  on_host systemd-analyze security --threshold=20 myriarchd | tail -1
  ok "it has an account of its own, no capability, and its secrets from systemd alone"

  on_host systemctl kill --signal=KILL myriarchd
  await "systemd starts it again" prints 1 of_service NRestarts
  await_ready
  follow own-server.md 6 on_host
  await_ready
  await "the agents are back" prints 23 api '/agents?configSync=in_sync&status=online' .total
  on_host systemctl stop myriarchd
  prints success of_service Result
  ok "it comes back after a kill and after its archive was replaced, and stops in order"
  followed_all_of own-server.md
}
