# Both charts in a cluster, by the commands of docs/operate/kubernetes.md.

upstream=ghcr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector
examples=deploy/charts/examples

prepare_kubernetes() {
  local name
  make_certificates
  start_postgres
  create_database
  start_pooler
  start_web "$root/src/test/delivery/fleet"
  ln -s "$root/deploy" .
  for name in myriarch myriarch-updater; do
    images import "$packages/${name}_${version}_linux_$machine.oci.tar"
    images tag {localhost,registry.example.com}/"$name:$version"
  done
  # The programs of scripts/tools/peers, under the chart's default tags.
  supervisor_image "$upstream-opampsupervisor:0.164.0" | images import -
  collector_image "$upstream-contrib:0.164.0" | images import -
  [ -z "${MYRIARCH_TEST_CRDS:-}" ] || kubectl create -f "$MYRIARCH_TEST_CRDS"
  define_kind HTTPRoute gateway.networking.k8s.io
  define_kind ServiceMonitor monitoring.coreos.com
  define_kind PrometheusRule monitoring.coreos.com
  define_kind Route route.openshift.io
}

# Where the real definition of kind $1 in group $2 is missing, one that takes any fields stands in.
define_kind() {
  local plural=${1,,}s
  ! kubectl get crd "$plural.$2" &>/dev/null || return 0
  echo "SKIPPED: the fields of $1 are not checked; put its definition into the folder MYRIARCH_TEST_CRDS"
  kubectl create -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: $plural.$2
  annotations: {api-approved.kubernetes.io: "unapproved, a stand-in"}
spec:
  group: $2
  names: {kind: $1, plural: $plural}
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
END
}

upgrade_server() { helm -n myriarch upgrade myriarch deploy/charts/myriarch -f values.yaml --wait "$@"; }
server_pods() { kubectl -n myriarch get pods -l app.kubernetes.io/name=myriarch -o name; }
service_address() { kubectl -n "$1" get service "$2" -o jsonpath='{.spec.clusterIP}'; }
in_sync() { api '/agents?status=online&configSync=in_sync' "$1"; }

install_server() {
  local token
  follow kubernetes.md 1
  block kubernetes.md yaml 1 >values.yaml
  follow kubernetes.md 2 >installed
  token="{\"token\": \"$(tail -1 installed)\"}"
  sign_in https://myriarch.example.com "$token"
  # A used token is no longer a way to sign in at all.
  refused 404 curl -fsS --json "$token" "$server/api/v1/auth/bootstrap-login"
  sed -n 's/^  \(kubectl\|helm\) /&/p' installed >notes
  prints 3 grep -c . notes
  mentions '^myre_' bash -e notes
  ok "the server is installed in a restricted namespace; its test, its notes and one sign-in work"
}

install_collectors() {
  follow kubernetes.md 5
  await "both gateways have their configuration" prints 2 in_sync .total
  mentions '"k8s.node.name": "node-1"' api "/agents/$(in_sync '.items[0].id')" .
  curl -fsS --json '{"resourceLogs":[{"scopeLogs":[{"logRecords":[{"body":{"stringValue":"good morning"}}]}]}]}' \
    -o /dev/null "http://$(service_address telemetry gateway-collector):4318/v1/logs"
  await "the record is in the log of a pod" \
    mentions "good morning" kubectl -n telemetry logs -l app.kubernetes.io/instance=gateway --tail=100
  prints yes kubectl auth can-i watch pods -A --as system:serviceaccount:telemetry:gateway-collector
  ok "gateways get their configuration from Git, and take OTLP through their service"
  kubectl -n telemetry delete pod gateway-collector-0
  kubectl -n telemetry rollout status statefulset/gateway-collector --timeout=5m
  await "the gateway is back" prints 2 in_sync .total
  prints 2 api /agents .total
  ok "a new pod is the same collector"
}

refuse_mistakes() {
  local before
  before=$(kubectl -n myriarch get deployment/myriarch configmap/myriarch -o yaml)
  refused "no Secret nobody with the key dsn" upgrade_server --set 'files.database\.dsnFile.secret=nobody'
  refused "no Secret myriarch with the key url" upgrade_server --set 'files.database\.dsnFile.key=url'
  refused "no Secret nobody with the key token" \
    helm -n telemetry upgrade gateway deploy/charts/myriarch-collector --reuse-values --set token.secret=nobody
  refused "gitops.brunch" upgrade_server --set config.gitops.brunch=main
  kubectl -n myriarch create secret generic pooler \
    --from-literal=dsn='postgres://myriarch:PASSWORD@postgres.example.com:6432/myriarch?sslmode=disable'
  refused "pool_mode = session" upgrade_server --set 'files.database\.dsnFile.secret=pooler'
  prints "$before" kubectl -n myriarch get deployment/myriarch configmap/myriarch -o yaml
  ok "missing secrets, a misspelt setting and a pooler per transaction are refused, and nothing has changed"
}

upgrade_and_go_back() {
  local asker
  while sleep 0.5; do
    curl -s -m 30 -o /dev/null -w '%{http_code}\n' -b cookies "$server/api/v1/agents" || true
  done >answers &
  asker=$!
  echo 'javaOptions: -XX:MaxRAMPercentage=50 -Xlog:gc+init' >>values.yaml
  follow kubernetes.md 3
  await "the old pods are gone" prints 2 eval 'server_pods | wc -l'
  mentions 'Heap Max Capacity: 512M' kubectl -n myriarch logs deploy/myriarch
  follow kubernetes.md 4
  await "the new pods are gone" prints 2 eval 'server_pods | wc -l'
  prints '' kubectl -n myriarch get pods -o jsonpath='{..env}'
  kill $asker
  prints 200 sort -u answers
  await "the gateways are connected" prints 2 in_sync .total
  ok "upgrade and rollback: all $(wc -l <answers) requests meanwhile were answered"
}

refuse_rollback() {
  local level
  level=$(sql myriarch -c 'SELECT min_binary_schema FROM schema_compat')
  sql myriarch -c "INSERT INTO schema_migrations (version, checksum, applied_at)
      SELECT max(version) + 1, 'future', now() FROM schema_migrations" \
    -c 'UPDATE schema_compat SET min_binary_schema = (SELECT max(version) FROM schema_migrations)'
  refused "schema is incompatible" helm -n myriarch rollback myriarch 1 --wait
  sql myriarch -c "DELETE FROM schema_migrations WHERE checksum = 'future'" \
    -c "UPDATE schema_compat SET min_binary_schema = $level"
  ok "a rollback to a version that cannot work with the schema is refused"
}

drain() {
  refused "disruption budget" \
    kubectl drain node-1 --pod-selector app.kubernetes.io/name=myriarch --delete-emptydir-data --timeout=15s
  prints 1 kubectl -n myriarch get deployment myriarch -o jsonpath='{.status.readyReplicas}'
  prints 2 api /agents .total
  kubectl uncordon node-1
  ok "a drain takes one replica, and the budget keeps the other"
}

# OpenShift refuses pods that name a user, and gives them one like this.
assigned=1000650000
names_no_user() { prints 0 awk '/runAsUser|runAsGroup|fsGroup/ { n++ } END { print n + 0 }' <<<"$(helm template "$@")"; }

install_collector_examples() {
  local values name namespace more
  kubectl create namespace nodes
  kubectl -n telemetry get secret/myriarch-enrollment configmap/company-ca -o json |
    jq '.items[].metadata |= {name}' | kubectl -n nodes create -f -
  for values in "$examples"/myriarch-collector/*.yaml; do
    name=example-$(basename "$values" .yaml) namespace=telemetry more=()
    case $name in
      *-node | *-whole-cluster) namespace=nodes ;;
      *-openshift)
        names_no_user deploy/charts/myriarch-collector -f "$values"
        more=(--set-json "runAsUser=$assigned")
        ;;
    esac
    helm -n $namespace install "$name" deploy/charts/myriarch-collector -f "$values" --wait \
      --set replicaCount=1,ca.configMap=company-ca "${more[@]}" >/dev/null
  done
  for values in "$examples"/myriarch-collector/*.yaml; do
    await "the collector of $values has its configuration" \
      mentions "^example-$(basename "$values" .yaml)-collector" in_sync '.items[].hostname'
    ok "$values"
  done
  helm list -A --filter '^example-' --no-headers | while read -r name namespace _; do
    helm -n "$namespace" uninstall "$name" --wait
  done
}

uninstall() {
  follow kubernetes.md 6
  await "nothing of the releases is left" prints '' kubectl get -A -o name -l app.kubernetes.io/managed-by=Helm \
    all,configmaps,ingresses,networkpolicies,poddisruptionbudgets,serviceaccounts,clusterroles,clusterrolebindings
  followed_all_of kubernetes.md
}

add_secrets_of_examples() {
  local hash
  hash=$(echo password-of-the-check | kubectl -n myriarch exec -i deploy/myriarch -- myriarchd auth hash-password)
  kubectl -n myriarch patch secret myriarch -p "{\"stringData\": {\"admin-hash\": \"$hash\", \"oidc\": \"client-secret\",
    \"enrollment\": \"myre_$(openssl rand -hex 22)\"}}"
  ssh-keygen -q -t ed25519 -N '' -f ssh-key
  kubectl -n myriarch create secret generic myriarch-git --from-file=ssh-key --from-literal=webhook="$(openssl rand -hex 32)"
  kubectl -n myriarch create configmap git-server --from-literal=known_hosts="git.example.com $(cat ssh-key.pub)"
}

install_server_examples() {
  local values more digest
  digest=$(images list "name==localhost/myriarch:$version" | awk 'NR == 2 { print $3 }')
  images tag "localhost/myriarch:$version" "registry.example.com/myriarch@$digest"
  for values in "$examples"/myriarch/*.yaml; do
    more=()
    case $values in
      */production.yaml) more=(--set "image.digest=$digest") ;;
      */openshift.yaml)
        names_no_user deploy/charts/myriarch -f "$values"
        more=(--set "podSecurityContext.runAsUser=$assigned,podSecurityContext.fsGroup=$assigned")
        ;;
    esac
    helm -n myriarch install myriarch deploy/charts/myriarch -f "$values" --wait "${more[@]}" \
      --set replicaCount=1,preStopSleepSeconds=0 \
      --set-json 'files.outbound\.caFile={"configMap": "company-ca", "key": "ca.crt"}' >/dev/null
    await "metrics are served" mentions myriarch_leader curl -fsS "http://$(service_address myriarch myriarch-metrics):9090/metrics"
    if [[ $values = */production.yaml ]]; then
      # Its own load balancer has the public address.
      kubectl -n myriarch patch service myriarch -p "{\"spec\": {\"externalIPs\": [\"$address\"]}}"
      await "it answers there" curl -fsS https://myriarch.example.com/readyz
      mentions clusters kubectl -n myriarch exec deploy/myriarch -- \
        myriarchd auth list-enrollment-tokens --config /etc/myriarch/config/myriarch.yaml
    fi
    helm -n myriarch test myriarch >/dev/null
    # With --wait, Helm 4.2 now and then gives up at once on a pod that is still stopping.
    helm -n myriarch uninstall myriarch
    await "its pods are gone" prints '' server_pods
    ok "$values"
  done
}

check_kubernetes() {
  start_cluster
  trap '[ $? = 0 ] || { kubectl get pods -A; kubectl events -A --types=Warning | tail -20; } >&2' EXIT
  prepare_kubernetes >/dev/null
  install_server
  install_collectors
  upgrade_and_go_back
  refuse_mistakes
  refuse_rollback
  drain
  install_collector_examples
  add_secrets_of_examples
  uninstall
  install_server_examples
}
