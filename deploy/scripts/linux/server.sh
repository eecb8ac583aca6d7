# shellcheck shell=dash disable=SC2015,SC2034,SC2154 # fail never returns; variables are shared
# What comes over the network. Nothing that a server sends is run or pasted into code: a plan is data,
# and each of its values has to fit the pattern of its key. Sourced by install-linux.sh.

MOST_PLAN_BYTES=8192
MOST_DOWNLOAD_BYTES=1073741824

# Asks $2 and writes at most $4 bytes of the answer to the file $3; further arguments are options of
# curl. Sets answer to the HTTP status, or to 000 when there was none. The credential $1, which may be
# empty, reaches curl through a pipe: arguments and environment of a program can be read by others.
# So does $renewed, a host credential that the request is to replace.
fetch() {
  local credential=$1 url=$2 file=$3 limit=$4 protocols='=https' trusted="$ca_file"
  shift 4
  # A credential goes to the server only. Other requests go to GitHub or a mirror.
  if [ -z "$credential" ] && [ -n "$ca_file" ]; then
    trusted=$work/download-ca.pem
    download_cas >"$trusted"
  fi
  [ "$insecure" = 0 ] || protocols='=https,http'
  : >"$work/head"
  {
    {
      [ -z "$credential" ] || printf 'header = "Authorization: Bearer %s"\n' "$credential"
      [ -z "${renewed:-}" ] || printf 'header = "Myriarch-Host-Credential: %s"\n' "$renewed"
    } |
      curl -q -sS -g -K - --proto "$protocols,file" --proto-redir "$protocols" --tlsv1.2 \
        --connect-timeout 20 ${trusted:+--cacert "$trusted"} ${proxy:+--proxy "$proxy" --noproxy ""} \
        ${curl_cert:+--cert "$curl_cert" --key "$curl_key"} -D "$work/head" "$@" --url "$url" \
        2>"$work/curl.log" && echo 0 >"$work/curl" || echo 1 >"$work/curl"
  } | head -c "$((limit + 1))" >"$file"
  answer=$(sed -n 's/^HTTP\/[0-9.]* \([0-9][0-9][0-9]\).*/\1/p' "$work/head" | tail -n 1)
  # A folder has no status.
  case $url in file:*) answer=200 ;; esac
  [ "$(cat "$work/curl")" = 0 ] || answer=000
  [ "$(wc -c <"$file")" -le "$limit" ] || answer=too-long
}

# Prints --ca-file and the bundle that curl uses without --cacert, which replaces it.
download_cas() {
  local file
  awk 1 <"$ca_file"
  for file in "${CURL_CA_BUNDLE:-}" "${SSL_CERT_FILE:-}" $SYSTEM_CA_FILES; do
    [ -f "$file" ] && [ -r "$file" ] || continue
    cat -- "$file"
    return
  done
}

# The value of the header $1, in lower case, of the last answer.
header() {
  awk -v name="$1:" '
    /^HTTP\// { value = "" }
    tolower($1) == name { value = $0; sub(/^[^:]*:[ \t]*/, "", value); sub(/[ \t\r]*$/, "", value) }
    END { print value }' "$work/head"
}

# Why there was no answer, in the words of curl, without what a terminal would obey.
reason() {
  tr -cd '[:print:]' <"$work/curl.log" | sed 's/^curl: //' | cut -c1-200
}

# Prints scheme, host and port of a URL in one spelling, so that two can be compared.
origin_of() {
  printf '%s\n' "$1" | sed -n 's|^\([a-z]*://[^/]*\).*|\1|p' | tr '[:upper:]' '[:lower:]' |
    sed -e '/^\(https\|wss\):/{/:[0-9]*$/!s/$/:443/;}' -e '/^\(http\|ws\):/{/:[0-9]*$/!s/$/:80/;}'
}

# Sets plan, a file: what the server wants to have installed here. Waits while it prepares the files.
ask_for_plan() {
  local url="$server/api/v1/install/plan" redirects=0 tries=0 now start pause
  start=$(date +%s)
  plan=$work/plan
  say "asking $server what to install"
  write_request >"$work/request"
  while :; do
    fetch "$token" "$url" "$plan" 65536 --max-time "$(lesser 30 "$plan_wait")" --max-redirs 0 \
      -H 'Accept: text/plain' -H 'Content-Type: application/json' --data-binary "@$work/request"
    now=$(($(date +%s) - start))
    case $answer in
      200) break ;;
      301 | 302 | 307 | 308)
        redirects=$((redirects + 1))
        [ "$redirects" -le 3 ] || fail plan_invalid "$server redirects too many times"
        url=$(redirected "$(header location)")
        case $url in
          without-tls) fail https_required "$server redirects to an address without TLS, which would get the token" ;;
          '') fail plan_invalid "$server redirects to another server, which must not get the token; name that one in --server" ;;
        esac
        continue
        ;;
      000 | 408 | 500 | 502 | 504)
        tries=$((tries + 1))
        [ "$tries" -lt 3 ] || [ "$now" -lt "$(lesser 8 "$plan_wait")" ] ||
          fail plan_failed "$server is not responding: ${answer#000}$(reason). Is the address right, and can this host reach it?"
        pause=2
        ;;
      503)
        [ "$(problem_code)" = preparing ] ||
          fail plan_unavailable "$server is unavailable; try again in a minute"
        pause=$(header retry-after)
        matches "$pause" '[0-9]{1,4}' || pause=10
        pause=$(lesser 60 "$((pause > 0 ? pause : 1))")
        [ "$((now + pause))" -le "$plan_wait" ] ||
          fail plan_unavailable "$server is still preparing the files after $now seconds; run the same command again later"
        say "the server is preparing the files, retrying in $pause seconds"
        ;;
      429) fail plan_unavailable "$server is rate limiting this host; try again in a minute" ;;
      too-long) fail plan_invalid "$server sent a response that is too large for a plan" ;;
      *) refused ;;
    esac
    sleep "$pause"
  done
  read_plan
}

lesser() {
  echo "$(($1 < $2 ? $1 : $2))"
}

# Prints where a redirect to $1 leads: a URL on this server, or without-tls, or nothing when it leads
# anywhere else.
redirected() {
  local target=$1
  case $target in /*) target=$server$target ;; esac
  if matches "$target" "https?://$AUTHORITY$URL_PATH" &&
    [ "$(origin_of "$target")" = "$(origin_of "$server")" ]; then
    printf '%s\n' "$target"
  else
    case $target in http://*) echo without-tls ;; esac
  fi
}

# Nothing for a name that would need an escape.
host_name() {
  { hostname 2>/dev/null || uname -n; } | head -n 1 | grep -Ex '[A-Za-z0-9]([A-Za-z0-9.-]{0,251}[A-Za-z0-9])?' || :
}

# What the host would report, as JSON: check_values has let no character through that needs an escape.
write_request() {
  local name machine separator=''
  name=$(host_name)
  printf '{"os":"linux","arch":"%s","attributes":{' "$architecture"
  set -- host.name "$name" site.type "$site_type" site.id "$site_id" site.name "$site_name" \
    site.country "$site_country" site.region "$site_region" site.timezone "$site_timezone" \
    deployment.environment.name "$environment"
  while [ $# -gt 0 ]; do
    if [ -n "$2" ]; then
      printf '%s"%s":"%s"' "$separator" "$1" "$2"
      separator=,
    fi
    shift 2
  done
  printf '}%s%s}' "${fleet:+,\"fleet\":\"$fleet\"}" \
    "${collector_version:+,\"collectorVersion\":\"$collector_version\"}"
}

# The code of the first issue of a problem document, or of the document, when it looks like one.
problem_code() {
  tr -d '\n\000' <"$plan" | head -c 65536 | sed -n \
    -e 's/.*"issues" *: *\[ *{[^}]*"code" *: *"\([a-z][a-z0-9_]\{1,62\}\)".*/\1/p;t' \
    -e 's/.*"code" *: *"\([a-z][a-z0-9_]\{1,62\}\)".*/\1/p'
}

# The message of the issue with the code $1, without what a terminal would obey.
issue_message() {
  tr -cd '[:print:]' <"$plan" | head -c 65536 |
    sed -nE 's/.*"code" *: *"'"$1"'" *,[^}]*"message" *: *"(([^"\\]|\\.)*)".*/\1/p' |
    sed 's/\\\(["\\/]\)/\1/g' | cut -c1-600
}

refused() {
  local code cause next='check the server log'
  code=$(problem_code)
  case $code in
    unauthorized) next='the token is unknown, revoked or expired: create a new one. A server that requires client certificates also needs --client-cert' ;;
    not_found) next='installation from this server is turned off, or it is not a myriarch server' ;;
    no_fleet) next='no fleet matches a host with these site options: correct them, or the fleet selector' ;;
    fleet_ambiguous) next='several fleets with the same priority match this host: correct their selectors' ;;
    fleet_mismatch) next='the site options match a fleet other than --fleet' ;;
    rollout_blocking) next='a rollout in the fleet is stopped or rolling back: resolve it first' ;;
    no_target_version) next='the fleet has no collector version: set spec.collector.version in Git, or choose a version in the UI' ;;
    version_not_allowed) next='the fleet does not allow this --collector-version' ;;
    platform_not_supported) next="the server has no files for linux/$architecture" ;;
    unknown_version | unknown_supervisor_version)
      cause=$(issue_message release_list_unavailable)
      next="the server does not know this release${cause:+, because $cause}; see its Releases page"
      ;;
    unsupported_distribution) next='the server settings do not declare the distribution of this fleet' ;;
    distribution_without_opamp) next="the distribution of this fleet $LACKS_OPAMP" ;;
    server_settings) next='the server settings do not allow it: see the server log' ;;
  esac
  fail plan_rejected "${code:-http_$answer}: $next"
}

bad_plan() {
  fail plan_invalid "the plan from $server $1; nothing was installed"
}

# Reads the file plan by the rules of the server's own reader (PlanText).
read_plan() {
  local line key value seen=' ' lines=0
  [ "$(wc -c <"$plan")" -le "$MOST_PLAN_BYTES" ] || bad_plan "is too long"
  [ "$(tr -d 'A-Za-z0-9._:/@+=\n\133\135-' <"$plan" | wc -c)" = 0 ] ||
    bad_plan "contains invalid characters"
  [ "$(tail -c 1 "$plan" | tr '\n' x)" = x ] || bad_plan "ends in the middle of a line"
  while IFS= read -r line; do
    lines=$((lines + 1))
    [ "$lines" -le 64 ] || bad_plan "has too many lines"
    [ "$lines" -gt 1 ] || [ "$line" = format=1 ] ||
      bad_plan "has a format that this installer does not support: use the installer from the server's release"
    case $line in *=*) ;; *) bad_plan "has a line without a value" ;; esac
    key=${line%%=*} value=${line#*=}
    case $seen in *" $key "*) bad_plan "has a duplicate key" ;; esac
    seen="$seen$key "
    take_value "$key" "$value"
  done <"$plan"
  [ "$lines" = 11 ] || bad_plan "lacks a value"
  check_plan
}

take_value() {
  local pattern grant='myrd_[A-Za-z0-9_-]{32,400}'
  case $1 in
    format) pattern=1 ;;
    fleet) pattern='[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?' plan_fleet=$2 ;;
    version.source) pattern='git|ui|rollout|request' version_source=$2 ;;
    opamp.endpoint) pattern="wss?://$AUTHORITY$URL_PATH" plan_endpoint=$2 ;;
    collector.version) pattern=$VERSION plan_version=$2 ;;
    collector.url) pattern="https?://$AUTHORITY$URL_PATH" collector_url=$2 ;;
    collector.grant) pattern=$grant collector_grant=$2 ;;
    supervisor.version) pattern=$VERSION supervisor_version=$2 ;;
    supervisor.url) pattern="https?://$AUTHORITY$URL_PATH" supervisor_url=$2 ;;
    supervisor.grant) pattern=$grant supervisor_grant=$2 ;;
    updater.install) pattern='true|false' with_updater=$2 ;;
    *) bad_plan "has a line with an unknown key" ;;
  esac
  matches "$2" "$pattern" || bad_plan "has an invalid value for $1"
}

# What only the host can know: everything comes from the server that was named, and is what was asked
# for.
check_plan() {
  local own
  own=$(origin_of "$server")
  collector_distribution=${collector_url##*/}
  collector_distribution=${collector_distribution%%_*}
  matches "$collector_distribution" "$DISTRIBUTION" || bad_plan "names a file that is no collector"
  check_url "$collector_url" "${collector_distribution}_${plan_version}_linux_$architecture.tar.gz"
  check_url "$supervisor_url" "opampsupervisor_${supervisor_version}_linux_$architecture"
  [ -n "$opamp_endpoint" ] || [ "$(origin_of "$plan_endpoint")" = "$(printf '%s\n' "$own" | sed 's/^http/ws/')" ] ||
    bad_plan "points the agents on this host to another server; if you trust it, pass it in --opamp-endpoint"
  ! matches "$collector_distribution" "$WITHOUT_OPAMP" ||
    bad_plan "has the distribution $collector_distribution, which $LACKS_OPAMP"
  matches "$collector_distribution" "$BUILT_IN" || [ "$collector_distribution" = "${own_distribution:-}" ] ||
    bad_plan "has the distribution $collector_distribution, whose signer this host does not know: pass --distribution $collector_distribution and --distribution-key"
  [ -z "$fleet" ] || [ "$plan_fleet" = "$fleet" ] || bad_plan "is for the fleet $plan_fleet, not for $fleet"
  [ -z "$collector_version" ] || [ "$plan_version" = "$collector_version" ] ||
    bad_plan "has collector $plan_version, not $collector_version"
  collector_version=$plan_version
  overrides_endpoint=0
  [ "${opamp_endpoint:=$plan_endpoint}" = "$plan_endpoint" ] || overrides_endpoint=1
  if [ "$with_updater" = true ]; then with_updater=1; else with_updater=0; fi
  say "the plan: fleet $plan_fleet, collector $collector_version ($version_source), supervisor $supervisor_version"
}

check_url() {
  [ "$(origin_of "$1")" = "$(origin_of "$server")" ] ||
    bad_plan "names a file on another server; if server.publicUrl has changed, pass the new URL in --server"
  case $1 in
    */../* | */./*) bad_plan "has a file path with dot segments" ;;
    */"$2") ;;
    *) bad_plan "names a file other than $2" ;;
  esac
}
