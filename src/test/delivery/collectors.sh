# The steps of scripts/checks/kubernetes.
# shellcheck shell=bash disable=SC2154  # scripts/checks/kubernetes sets root, work, address, peers, version and machine.

upstream=ghcr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector
chart=$root/deploy/charts/myriarch-collector
server=https://myriarch.example.com:8443
endpoint=wss://myriarch.example.com:8443/v1/opamp
repository=git/platform/fleet.git
release=myriarch-collector
last_release=$(tail -n 1 "$root/.previous-release")

myrctl() { java -XX:TieredStopAtLevel=1 -cp "$root/target/myriarch.jar" dev.myriarch.myrctl.Myrctl "$@"; }
myriarchd() { java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$root/target/myriarch.jar" "$@" --config myriarch.yaml; }
agents() { curl -fsS -m 60 -H "Authorization: Bearer $(cat api-token)" "$server/api/v1/agents$1" | jq -r "$2"; }
pods() { kubectl -n telemetry "$@"; }
push() { git -C $repository add . && git -C $repository -c user.name=check -c user.email=check@example.com commit -qm "$1"; }
is_ready() { kubectl -n "${2:-telemetry}" get pod "$1" -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'; }
probe_events() { kubectl -n "${2:-telemetry}" events --for "pod/$1"; }
node_pod() { pods get pods -l app.kubernetes.io/component=node -o jsonpath='{.items[0].metadata.name}'; }

# The third of the three commands.
install_release() {
  helm upgrade --install $release "$chart" -n telemetry --create-namespace --wait -f $repository/kubernetes/values.yaml \
    --set-file token.value=enrollment-token --set-file ca.pem=ca.crt "$@"
}

# Installs one gateway as the release $1 into a namespace of that name, from the chart $2.
install_gateway() {
  kubectl create namespace "$1" >/dev/null
  kubectl label namespace "$1" pod-security.kubernetes.io/enforce=restricted >/dev/null
  kubectl -n "$1" create secret generic enrollment --from-literal=token="$(cat enrollment-token)" >/dev/null
  kubectl -n "$1" create secret tls client --cert=tls.crt --key=tls.key >/dev/null
  kubectl -n "$1" create configmap ca --from-file=ca.crt >/dev/null
  helm -n "$1" install "$1" "$2" --set "endpoint=$endpoint,token.secret=enrollment,ca.configMap=ca,replicaCount=1" \
    --set 'attributes.site\.type=single,collector.tag=0.164.0,supervisor.tag=0.164.0' "${@:3}"
}

start_server() {
  cat >myriarch.yaml <<END
server:
  listenAddr: ":8443"
  publicUrl: $server
  tls: {certFile: $work/tls.crt, keyFile: $work/tls.key, clientCaFile: $work/ca.crt}
database: {dsnFile: $work/dsn}
opamp: {requireClientCert: ${1:-false}}
gitops: {repoUrl: "https://git.example.com/platform/fleet.git", path: gitops, pollInterval: 10s}
auth: {bootstrapAdmin: {enabled: true, apiTokenFile: $work/api-token}}
outbound: {allowedCidrs: [$address/32], caFile: $work/ca.crt}
END
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "$root/target/myriarch.jar" serve --config myriarch.yaml >>myriarchd.log 2>&1 &
  server_process=$!
  await "the server is ready" curl -fsS $server/readyz
}

stop_server() {
  kill "$server_process"
  wait "$server_process" || true
}

# A collector that prints all that it receives.
start_backend() {
  cat >backend.yaml <<END
receivers: {otlp: {protocols: {http: {endpoint: "$address:14318"}}}}
exporters: {debug: {verbosity: detailed}}
service:
  telemetry: {metrics: {level: none}, logs: {sampling: {enabled: false}}}
  pipelines:
    logs: {receivers: [otlp], exporters: [debug]}
    metrics: {receivers: [otlp], exporters: [debug]}
    traces: {receivers: [otlp], exporters: [debug]}
END
  "$peers/otelcol-0.164.0" --config backend.yaml >backend.log 2>&1 &
}

# Prints "NAMESPACE POD CONTAINER DEPLOYMENT BODY" for each log record of a container that the backend has.
received_lines() {
  awk '/Resource(Log|Metrics) #/ { delete of }
    $1 == "->" && $2 ~ /^k8s\./ { of[$2] = substr($3, 5, length($3) - 5) }
    /^Body: Str/ && of["k8s.container.name:"] != "" {
      print of["k8s.namespace.name:"], of["k8s.pod.name:"], of["k8s.container.name:"], of["k8s.deployment.name:"], substr($0, 11, length($0) - 11)
    }' backend.log
}

prepare_collectors() {
  make_certificates
  start_postgres
  create_database
  echo 'postgres://myriarch:PASSWORD@127.0.0.1:5432/myriarch?sslmode=disable' >dsn
  echo "myra_$(openssl rand -hex 32)" >api-token
  # A repository whose only fleet matches none of the pods of "myrctl init".
  mkdir -p first/gitops
  sed 's/site.type: kubernetes/site.type: single/; s/name: cluster/name: single/' "$root"/src/test/delivery/fleet/*.yaml >first/gitops/single.yaml
  start_web first
  start_server
  myriarchd auth create-enrollment-token --name cluster >enrollment-token
  start_backend
  supervisor_image "$upstream-opampsupervisor:0.164.0" | images import -
  collector_image "$upstream-contrib:0.164.0" otelcol-kubernetes | images import -
  # The same programs stand in for the release that "myrctl init" names.
  local starter_tag=0.166.0
  images tag "$upstream-opampsupervisor:0.164.0" "$upstream-opampsupervisor:$starter_tag"
  images tag "$upstream-contrib:0.164.0" "$upstream-contrib:$starter_tag"
  images import "myriarch-updater_${version}_linux_$machine.oci.tar"
}

install_before_a_fleet_matches() {
  myrctl init --kubernetes --server $server --destination otlp-http --param endpoint=http://otlp.example.com:14318 generated >init.log
  cp -R generated/kubernetes $repository
  refused "cannot become ready.*no fleet matches this agent" install_release
  prints 0 agents '' .total
  prints '' pods get daemonsets,statefulsets -o name
  ok "before a fleet matches, the installation ends with that reason, and leaves no agent or workload"

  mentions "cannot become ready.*no fleet matches this agent" install_gateway unmatched "$chart" --set 'attributes.site\.type=other'
  await "the pod gives the reason" mentions "Readiness probe failed: the collector has no configuration" \
    probe_events unmatched-collector-0 unmatched
  prints False is_ready unmatched-collector-0 unmatched
  helm -n unmatched uninstall unmatched --wait >/dev/null
  ok "by default Helm prints the reason and goes on; the pod is unready, and its events say why"
}

# Nodes without a kubelet, on which no pod would become ready.
add_unusable_nodes() {
  local node
  for node in 'windows kubernetes.io/os: windows' 'virtual kubernetes.io/os: linux, type: virtual-kubelet' \
    'fargate kubernetes.io/os: linux, eks.amazonaws.com/compute-type: fargate'; do
    printf 'apiVersion: v1\nkind: Node\nmetadata: {name: %s, labels: {%s}}\n---\n' "${node%% *}" "${node#* }"
  done | kubectl create -f - >/dev/null
}

install_generated_files() {
  add_unusable_nodes
  cp -R generated/gitops $repository
  push "collect from Kubernetes"
  install_release --timeout 10m >installed 2>&1 || fail "the installation failed: $(cat installed)"
  prints 3 grep -c 'a fleet matches its pods' installed
  await "four collectors run their configuration" prints 4 agents '?status=online&configSync=in_sync' .total
  prints 1 pods get daemonset $release-node -o jsonpath='{.status.desiredNumberScheduled}'
  kubectl delete nodes windows virtual fargate >/dev/null
  ok "init, push, install: a node agent, a cluster collector and two gateways are ready, beside Windows and virtual nodes"
}

# Argo CD compares these fields as a whole, so a default that the API server adds to one is a permanent difference.
compare_with_manifest() {
  local atomic='[.. | objects | (.volumeClaimTemplates[]? | del(.status, .metadata.creationTimestamp)), .fieldRef // empty]'
  helm -n telemetry get manifest $release >manifest.yaml
  pods create --dry-run=client -f manifest.yaml -o json | jq -sS "$atomic" >wanted.json
  grep -q ReadWriteOnce wanted.json
  pods get -f manifest.yaml -o json | jq -S "$atomic" | diff wanted.json -
  pods diff --server-side --force-conflicts -f manifest.yaml
  ok "a server-side apply of the manifests changes nothing"
}

# Docker's files and links, without Docker.
read_docker_log() {
  local file=/var/lib/docker/containers/abc/abc-json.log link=/var/log/pods/shop_cart_0f0f0f0f-0f0f-0f0f-0f0f-0f0f0f0f0f0f/cart/0.log
  mkdir -p "${file%/*}" "${link%/*}"
  printf '{"log":"written by Docker\\n","stream":"stdout","time":"%s"}\n' "$(date -u +%Y-%m-%dT%H:%M:%S.000000001Z)" >>$file
  ln -sf $file $link
  grep -q 'Body: Str(written by Docker' backend.log
}

kubelet_scrapes() { grep -c 'Name: k8s.pod.cpu.time$' backend.log; }

# The cluster has IPv4, so the node agent gets an IPv6 address of the node in place of its own.
use_ipv6_addresses() {
  local started=$SECONDS round scrapes
  ip address add "$ipv6_address/64" dev lo
  install_release --set workloads.node.hostNetwork=true --set-json \
    "workloads.node.env=$(jq -nc --arg value "$ipv6_address" '[{name: ("POD_IP", "K8S_NODE_IP"), $value}]')" >/dev/null
  wait_for_workloads
  round=$((SECONDS - started)) scrapes=$(kubelet_scrapes)
  curl -fsS -o /dev/null --json '{"resourceLogs":[{"scopeLogs":[{"logRecords":[{"body":{"stringValue":"sent over IPv6"}}]}]}]}' \
    "http://[$ipv6_address]:4318/v1/logs"
  await "the record arrives" grep -q 'sent over IPv6' backend.log
  await "the kubelet is scraped" eval "[ \$(kubelet_scrapes) -gt $scrapes ]"
  helm -n telemetry rollback $release --wait >/dev/null
  ok "the node agent receives and scrapes its kubelet at an IPv6 address; one round of an upgrade took $round s"
}

# The application's names resemble the chart's on purpose.
start_application() {
  pods create deployment myriarch-collector-payment --image localhost/pause:1 --dry-run=client -o json |
    jq '.spec.template.spec.containers[0] |= (.name = "payment-collector" | .command = ["/bin/sh", "-c",
      "trap stop=1 USR1; n=0; while [ -z \"$stop\" ]; do n=$((n + 1)); echo line $n; sleep 0.1; done; echo total $n; exec sleep 86400"])' |
    pods create -f - >/dev/null
  pods rollout status deployment/myriarch-collector-payment --timeout=5m >/dev/null
  application=$(pods get pods -l app=myriarch-collector-payment -o jsonpath='{.items[0].metadata.name}')
}

receive_data() {
  local metric
  start_application
  await "the first line arrives with its pod's names" \
    mentions "^telemetry $application payment-collector myriarch-collector-payment line 1\$" received_lines
  ok "container logs reach the backend through a gateway, with namespace, pod, container and deployment"
  for metric in system.memory.usage system.filesystem.usage k8s.pod.cpu.time k8s.deployment.available; do
    await "the metric $metric arrives" grep -q "Name: $metric\$" backend.log
  done
  await "an event arrives" grep -q 'events.k8s.io/v1.*ScalingReplicaSet' backend.log
  curl -fsS -o /dev/null --json '{"resourceLogs":[{"scopeLogs":[{"logRecords":[{"body":{"stringValue":"sent locally"}}]}]}]}' \
    "http://$(pods get service $release-node -o jsonpath='{.spec.clusterIP}'):4318/v1/logs"
  await "the node-local record arrives" grep -q 'sent locally' backend.log
  prints 0 awk '/is forbidden|403 Forbidden/ { n++ } END { print n + 0 }' /var/log/pods/telemetry_*/myriarch-collector/*.log
  ok "host, kubelet and cluster metrics, events and node-local OTLP arrive, and no request is forbidden"
}

# Sends a metric from pod $1 that names only its service, and expects the pod's own instance ID at the backend.
has_instance_id() {
  pods exec "$1" -- /bin/busybox wget -qO /dev/null --header 'Content-Type: application/json' --post-data \
    '{"resourceMetrics":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"checkout"}}]},
      "scopeMetrics":[{"metrics":[{"name":"orders","gauge":{"dataPoints":[{"asInt":"1"}]}}]}]}]}' \
    "http://$(pods get service $release-node -o jsonpath='{.spec.clusterIP}'):4318/v1/metrics" &&
    grep -qF "service.instance.id: Str(telemetry.$1)" backend.log
}

keep_series_distinct() {
  local senders pod
  pods create deployment checkout --image localhost/pause:1 --replicas 2 >/dev/null
  pods rollout status deployment/checkout --timeout=5m >/dev/null
  senders=$(pods get pods -l app=checkout -o jsonpath='{.items[*].metadata.name}')
  prints 2 wc -w <<<"$senders"
  for pod in $senders; do await "the metric of $pod has an instance ID" has_instance_id "$pod"; done
  pods delete deployment checkout >/dev/null
  ok "two pods of an application send the same metric, and each has its own service.instance.id"
}

# Whether the account of workload $1 may do what follows.
may() { kubectl auth can-i -A --as "system:serviceaccount:telemetry:$release-$1" "${@:2}" 2>/dev/null || true; }

check_permissions() {
  local workload
  prints yes may node get nodes --subresource=stats
  prints no may node get nodes --subresource=proxy
  prints no may node list events
  prints no may node list deployments
  prints yes may cluster watch events.events.k8s.io
  prints no may cluster get nodes --subresource=stats
  prints no may gateway list nodes
  for workload in node cluster gateway; do
    prints no may $workload list secrets
    prints no may $workload list configmaps
    prints no may $workload delete pods
  done
  prints '' pods get statefulsets -o jsonpath='{..hostPath}'
  ok "the API server denies each workload what its presets do not need"
}

wait_for_workloads() {
  local workload
  for workload in daemonset/$release-node statefulset/$release-{cluster,gateway}; do
    pods rollout status "$workload" --timeout=5m >/dev/null
  done
}

replace_pods() {
  local before pod
  before=$(agents '?status=online' '[.items[].id] | sort')
  for pod in "$(node_pod)" $release-gateway-{0,1} $release-cluster-0; do
    pods delete pod "$pod" >/dev/null
    wait_for_workloads
  done
  await "the new pods are the same agents" prints "$before" agents '?status=online' '[.items[].id] | sort'
  ok "a pod that replaces another is the same agent"
}

survive_server_outage() {
  local pod
  stop_server
  pods get pod $release-gateway-0 $release-cluster-0 -o jsonpath='{..conditions[?(@.type=="Ready")]}' >ready-before
  for pod in "$(node_pod)" $release-gateway-1; do pods delete pod "$pod" >/dev/null; done
  wait_for_workloads
  sleep 30
  prints "$(cat ready-before)" pods get pod $release-gateway-0 $release-cluster-0 -o jsonpath='{..conditions[?(@.type=="Ready")]}'
  start_server
  ok "without the server, running pods stay ready, and replaced pods become ready"
}

# The configuration is valid, but the collector cannot create this directory, and exits at each start.
crash_a_gateway() {
  local crashing=$release-gateway-1 other
  other=$(pods get pod $release-gateway-0 -o jsonpath='{.metadata.uid} {.status.podIP}')
  install_release --wait=hookOnly \
    --set-json 'workloads.gateway.env=[{"name": "MYRIARCH_STATE_DIRECTORY", "value": "/read-only"}]' >/dev/null
  await "the collector has crashed three times" eval "[ \$(pods logs $crashing | grep -c 'Error: .*mkdir /read-only') -ge 3 ]"
  mentions "Readiness probe failed: the collector is not running" probe_events $crashing
  curl -fsS "http://$(pods get pod $crashing -o jsonpath='{.status.podIP}'):13134/health"
  for _ in {1..20}; do
    prints False is_ready $crashing
    sleep 1
  done
  prints "${other#* }" pods get endpointslices -l kubernetes.io/service-name=$release-gateway \
    -o jsonpath='{..endpoints[?(@.conditions.ready==true)].addresses[0]}'
  prints "$other" pods get pod $release-gateway-0 -o jsonpath='{.metadata.uid} {.status.podIP}'
  helm -n telemetry rollback $release --wait >/dev/null
  ok "a crashing gateway is unready although its supervisor answers; it gets no data, and the update stops at it"
}

has_each_line_once() { received_lines | awk '$5 == "line" { print $6 }' | sort -n | diff <(seq "$1") -; }

count_lines() {
  local total
  pods exec "$application" -- /bin/sh -c 'kill -USR1 1'
  await "the last line arrives" mentions " total [0-9]*\$" received_lines
  total=$(received_lines | awk '$5 == "total" { print $6 }')
  await "every line arrives exactly once" has_each_line_once "$total"
  prints payment-collector eval "received_lines | cut -d ' ' -f 3 | sort -u"
  ok "all $total lines arrived exactly once through all of that, and none of the collectors' own"
}

ready_gateways() { pods get statefulset $release-gateway -o jsonpath='{.status.readyReplicas}'; }

upgrade_beside_a_broken_gateway() {
  local change=(--set workloads.gateway.podAnnotations.changed=again) watcher
  # That image has no supervisor.
  pods set image pod/$release-gateway-0 myriarch-collector=localhost/pause:1 >/dev/null
  await "one gateway is ready" prints 1 ready_gateways
  pods get statefulset $release-gateway --watch -o jsonpath='{.status.readyReplicas}.{"\n"}' >ready-counts &
  watcher=$!
  refused "$release-gateway-1 is the only ready gateway" install_release "${change[@]}"
  install_release --wait=hookOnly >/dev/null
  # Helm 4 stops waiting as soon as it sees the crashing pod.
  install_release "${change[@]}" --set workloads.gateway.replicaCount=3 --wait=hookOnly >/dev/null
  await "the broken gateway is replaced" prints 3 ready_gateways
  prints "again again again" pods get pods -l app.kubernetes.io/component=gateway -o jsonpath='{..annotations.changed}'
  kill $watcher
  prints 1. eval "sort ready-counts | head -n 1"
  ok "an upgrade that would replace the only ready gateway is rejected; with one more replica, one is always ready"
}

upgrade_last_release() {
  local before
  mkdir released
  git -C "$root" archive "$last_release" deploy/charts/myriarch-collector | tar -C released -x
  install_gateway released released/deploy/charts/myriarch-collector --wait >/dev/null
  await "the released gateway has its configuration" mentions released-collector-0 agents '?configSync=in_sync' '.items[].hostname'
  before=$(agents '' .total)
  helm -n released upgrade released "$chart" --reuse-values --wait >/dev/null
  mentions readiness.sh kubectl -n released get pod released-collector-0 -o yaml
  prints "$before" agents '' .total
  kubectl -n released exec released-collector-0 -c collector -- /bin/sh -c 'echo kept >/var/lib/otelcol/state && cat /data/otelcol/state' >/dev/null
  ok "an installation of release $last_release upgrades with its values, and is the same agent"
}

# Sends a record to the node's address, and expects it in the log of the release "further".
receive_at_node() {
  curl -fsS -o /dev/null --json '{"resourceLogs":[{"scopeLogs":[{"logRecords":[{"body":{"stringValue":"'"$1"'"}}]}]}]}' \
    "http://$address:4318/v1/logs"
  await "the record arrives" mentions "$1" pods logs daemonset/further-collector
}

use_further_values() {
  cat >further.yaml <<END
mode: node
endpoint: $endpoint
attributes: {site.type: single}
nodeLocal: {hostPort: true}
clusterRole: {rules: [{apiGroups: [""], resources: [configmaps], verbs: [list]}]}
extraVolumes: [{name: root-ca, configMap: {name: kube-root-ca.crt}}]
extraVolumeMounts: [{name: root-ca, mountPath: /etc/root-ca}]
env: [{name: MY_POD_IP, value: own}]
secretEnv: {API_KEY: "key\n"}
END
  helm -n telemetry install further "$chart" -f further.yaml --set-file token.value=enrollment-token,ca.pem=ca.crt --wait &>installed ||
    fail "the installation failed: $(cat installed)"
  receive_at_node "sent to the host port"
  prints yes kubectl auth can-i list configmaps -A --as system:serviceaccount:telemetry:further-collector
  # shellcheck disable=SC2016  # The pod's shell expands them.
  prints "own key node-1 $address telemetry" pods exec daemonset/further-collector -c collector -- \
    /bin/sh -c 'test -s /etc/root-ca/ca.crt && echo "$MY_POD_IP $API_KEY $OTEL_K8S_NODE_NAME $OTEL_K8S_NODE_IP $OTEL_K8S_NAMESPACE"'
  helm -n telemetry upgrade further "$chart" --reuse-values --set nodeLocal.hostPort=false,hostNetwork=true --wait >/dev/null
  receive_at_node "sent to the host network"
  helm -n telemetry uninstall further --wait >/dev/null
  ok "host ports, the host's network, further rules and volumes, and variables work"
}

listen_on_another_port() {
  sed 's/site.type: single/site.type: closed/; s/name: single/name: closed/; s/printing/closed/; s/:4318/:4319/' \
    first/gitops/single.yaml >$repository/gitops/closed.yaml
  push "listen on a port that the Service lacks"
  install_gateway closed "$chart" --set 'attributes.site\.type=closed,preflight.fleet=skip' >/dev/null
  await "the gateway runs its configuration" mentions closed-collector-0 agents '?configSync=in_sync' '.items[].hostname'
  await "the pod gives the reason" mentions "no receiver listens on port 4317/TCP or 4318/TCP" probe_events closed-collector-0 closed
  sleep 10
  prints False is_ready closed-collector-0 closed
  helm -n closed uninstall closed --wait >/dev/null
  ok "a running gateway that opens none of its Service's ports is unready"
}

use_updater_and_client_certificate() {
  stop_server
  start_server true
  mentions "cannot become ready.*401" install_gateway updated "$chart" \
    --set updater.enabled=true,updater.repository=localhost/myriarch-updater
  await "the updater gives the reason" mentions "not ready: the collector has no configuration" \
    kubectl -n updated logs updated-collector-0
  prints False is_ready updated-collector-0 updated
  helm -n updated upgrade updated "$chart" --reuse-values --set clientCertificate.secret=client --wait >/dev/null
  helm -n released upgrade released "$chart" --reuse-values --set clientCertificate.secret=client --wait >/dev/null
  await "both gateways and the updater are connected" prints 3 agents '?status=online' .total
  ok "a server that requires client certificates admits supervisor and updater; the updater's probe waits for a configuration"
}

check_collectors() {
  start_cluster
  trap '[ $? = 0 ] || { kubectl get pods -A; kubectl events -A --types=Warning | tail -20; } >&2' EXIT
  prepare_collectors >/dev/null
  install_before_a_fleet_matches
  install_generated_files
  compare_with_manifest
  receive_data
  keep_series_distinct
  check_permissions
  replace_pods
  survive_server_outage
  crash_a_gateway
  count_lines
  await "a line in Docker's directory arrives" read_docker_log
  ok "a pod's log that links to Docker's directory is read"
  use_ipv6_addresses
  upgrade_beside_a_broken_gateway
  helm -n telemetry uninstall $release --wait >/dev/null
  use_further_values
  listen_on_another_port
  upgrade_last_release
  use_updater_and_client_certificate
}
