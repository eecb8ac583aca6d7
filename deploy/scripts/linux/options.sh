# shellcheck shell=dash disable=SC2015,SC2034,SC2154 # fail never returns; variables are shared
# What the person who calls the installer wants. Sourced by install-linux.sh.

usage() {
  cat <<'HELP'
install-linux.sh --server URL --token-file FILE --site-type TYPE --site-id ID [OPTIONS]
install-linux.sh --opamp-endpoint URL --token-file FILE --site-type TYPE --site-id ID [OPTIONS]
install-linux.sh --uninstall [--purge]

With a server, which says what to install and has the files:
  --server URL               https://HOST[:PORT]
  --fleet NAME               fail if the host would join a different fleet
  --collector-version V      a version that the fleet allows
  --plan-wait SECONDS        how long the server may take to prepare the files (900)
  --opamp-endpoint URL       overrides the OpAMP endpoint that the server provides
  --insecure                 allow http, in a lab

Without one, from the releases of OpenTelemetry or a mirror:
  --opamp-endpoint URL       wss://HOST[:PORT]/v1/opamp
  --collector-version V      such as 0.161.0, or latest
  --supervisor-version V     defaults to the collector version
  --release-base-url URL     a mirror: https://…, or file:///FOLDER
  --verify-signatures HOW    require (default) or skip
  --with-updater             install the updater, which changes versions when the server asks

Rollouts of the supervisor and the updater (--allow supervisor,updater):
  --updater-key FILE         public key (PEM, or base64: and the encoded file) of updaters that you build
  --updater-repository URL   or whose release workflow signs them (default: that of this installer)
  --minimum-supervisor-version V, --minimum-updater-version V
  --replace-programs         also replace a newer supervisor or updater that a rollout installed

Another collector than otelcol-contrib:
  --distribution NAME        without --server: otelcol-k8s; with it: your own build, which
                             this host then accepts from the signer below
  --distribution-key FILE    its public key (PEM), or base64: and the encoded file
  --distribution-identity R  or the pattern of its Sigstore identity, with --distribution-issuer URL
  --distribution-binary NAME the collector's file name in the archive (the distribution's name)

The host:
  --token-file FILE          holds the enrollment token and nothing else
  --delete-token-file        delete that file once the host has its own credential, and never store the token
  --credential KIND          own (default): exchange the token for this host's credential, and keep it;
                             shared: store the token; new: exchange it although the host has a credential
  --ca-file FILE             CA of the server's certificate (PEM); other downloads also trust the system's CAs
  --client-cert FILE         this host's certificate (PEM), with --client-key FILE
  --proxy URL                http://HOST:PORT for downloads, supervisor and updater; none removes it
  --collector-no-proxy LIST  the collector uses that proxy too, except for these names and networks (*)
  --updater-allow-downgrade  accept a collector that is older than the active and the previous one
  --updater-minimum-version V
  --allow LIST               what the server may change here besides the collector: all, none, or some of
                             connection,secrets,supervisor,updater; installs the updater
  --fallback-config FILE     collector configuration to run until the first one arrives from the server
  --source-bytes             measure the bytes of each receiver; only for a fleet with selfTelemetry.bytes,
                             because in any other the collector's metrics on port 8888 then fail
  --site-type, --site-id     required; --site-name, --site-country, --site-region, --site-timezone,
                             --environment: what the collector reports about its site
  --trusted-root FILE        trusted_root.json of another Sigstore
  --verifier FOLDER          the myriarch-updater folder, if it is not next to this installer

  --connect-wait SECONDS     how long to wait until the server sees the host (120); 0 does not check
  --beside-collector         install although another collector runs here
  --reset-settings           do not keep the installed values of options that are left out, nor edits
  --dry-run                  show changes without making them
  --root FOLDER              install into a folder, for images; touches no accounts and no services
  --no-start                 install, but start nothing
  --uninstall                remove programs and services; --purge removes settings and data too
  --help
HELP
}

read_options() {
  server='' token_file='' ca_file='' fleet='' collector_version='' plan_wait='' opamp_endpoint=''
  trusted_root='' verifier='' insecure=0 supervisor_version='' release_base_url=''
  verify_signatures='' with_updater=0 allow_downgrade=false minimum_version=''
  site_type='' site_id='' site_name='' site_country='' site_region='' site_timezone=''
  environment='' dry_run=0 root='' no_start=0 uninstall=0 purge=0 version_source='' fallback_config=''
  distribution='' distribution_key='' distribution_identity='' distribution_issuer='' distribution_binary=''
  updater_key='' updater_repository='' minimum_supervisor='' minimum_updater='' replace_programs=0
  allow='' credential_mode='' client_cert='' client_key='' proxy='' collector_no_proxy='' connect_wait=120
  beside_collector=0 reset_settings=0 source_bytes=0 delete_token_file=0
  while [ $# -gt 0 ]; do
    case $1 in
      --help | -h)
        usage
        exit 0
        ;;
      --insecure) insecure=1 ;;
      --with-updater) with_updater=1 ;;
      --updater-allow-downgrade) allow_downgrade=true ;;
      --delete-token-file) delete_token_file=1 ;;
      --replace-programs) replace_programs=1 ;;
      --beside-collector) beside_collector=1 ;;
      --source-bytes) source_bytes=1 ;;
      --reset-settings) reset_settings=1 ;;
      --dry-run) dry_run=1 ;;
      --no-start) no_start=1 ;;
      --uninstall) uninstall=1 ;;
      --purge) purge=1 ;;
      --server | --token-file | --ca-file | --fleet | --collector-version | --plan-wait | \
        --opamp-endpoint | --trusted-root | --verifier | --supervisor-version | \
        --release-base-url | --verify-signatures | --updater-minimum-version | --root | \
        --updater-key | --updater-repository | --minimum-supervisor-version | --minimum-updater-version | \
        --site-type | --site-id | --site-name | --site-country | --site-region | \
        --distribution | --distribution-key | --distribution-identity | --distribution-issuer | --distribution-binary | \
        --credential | --client-cert | --client-key | --proxy | --collector-no-proxy | --connect-wait | \
        --site-timezone | --environment | --fallback-config | --allow)
        [ $# -gt 1 ] && [ -n "$2" ] || fail option_invalid "$1 needs a value"
        set_option "$1" "$2"
        shift
        ;;
      *) fail usage "unknown option ${1%%=*}; see --help" ;;
    esac
    shift
  done
}

set_option() {
  case $1 in
    --server) server=${2%/} ;;
    --token-file) token_file=$2 ;;
    --ca-file) ca_file=$2 ;;
    --fallback-config) fallback_config=$2 ;;
    --allow) allow=$2 ;;
    --credential) credential_mode=$2 ;;
    --client-cert) client_cert=$2 ;;
    --client-key) client_key=$2 ;;
    --proxy) proxy=${2%/} ;;
    --collector-no-proxy) collector_no_proxy=$2 ;;
    --connect-wait) connect_wait=$2 ;;
    --fleet) fleet=$2 ;;
    --distribution) distribution=$2 ;;
    --distribution-key) distribution_key=$2 ;;
    --distribution-identity) distribution_identity=$2 ;;
    --distribution-issuer) distribution_issuer=$2 ;;
    --distribution-binary) distribution_binary=$2 ;;
    --collector-version) collector_version=${2#v} ;;
    --plan-wait) plan_wait=$2 ;;
    --opamp-endpoint) opamp_endpoint=$2 ;;
    --trusted-root) trusted_root=$2 ;;
    --verifier) verifier=$2 ;;
    --supervisor-version) supervisor_version=${2#v} ;;
    --release-base-url) release_base_url=${2%/} ;;
    --verify-signatures) verify_signatures=$2 ;;
    --updater-minimum-version) minimum_version=${2#v} ;;
    --updater-key) updater_key=$2 ;;
    --updater-repository) updater_repository=${2%/} ;;
    --minimum-supervisor-version) minimum_supervisor=${2#v} ;;
    --minimum-updater-version) minimum_updater=${2#v} ;;
    --root) root=$2 ;;
    --site-type) site_type=$2 ;;
    --site-id) site_id=$2 ;;
    --site-name) site_name=$2 ;;
    --site-country) site_country=$2 ;;
    --site-region) site_region=$2 ;;
    --site-timezone) site_timezone=$2 ;;
    --environment) environment=$2 ;;
  esac
}

# Whether all of $1 fits the extended regular expression $2. grep would look at each line alone.
matches() {
  case $1 in *"
"*) return 1 ;; esac
  # A path segment has at most 255 characters. With that bound inside URL_PATH, each grep takes about a second.
  case $2 in *"$URL_PATH"*)
    if printf '%s\n' "${1#*://}" | grep -Eq '/[^/]{255}[^/]'; then return 1; fi
    ;;
  esac
  printf '%s\n' "$1" | grep -Eqx -e "$2"
}

VERSION='[0-9]{1,9}\.[0-9]{1,9}\.[0-9]{1,9}(-[0-9A-Za-z.-]{1,64})?'
DISTRIBUTION='[a-z][a-z0-9-]{0,62}'
BUILT_IN='otelcol(-contrib|-k8s|-otlp)?'
WITHOUT_OPAMP='otelcol(-otlp)?'
LACKS_OPAMP='has no opamp extension, so no supervisor can run it: use otelcol-contrib, otelcol-k8s or your own build'
AUTHORITY='([A-Za-z0-9.-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\])(:[0-9]{1,5})?'
URL_PATH='(/[A-Za-z0-9._:@+=-]+){1,16}'

# $1: option, $2: its value, $3: pattern, $4: what is accepted. An empty value was not given.
require() {
  [ -z "$2" ] || matches "$2" "$3" || fail option_invalid "$1 takes $4"
}

check_options() {
  if [ "$uninstall" = 1 ]; then
    [ -z "$server$token_file$opamp_endpoint" ] ||
      fail option_conflict "--uninstall can only be combined with --purge, --root and --dry-run"
    return
  fi
  [ "$purge" = 0 ] || fail option_conflict "--purge requires --uninstall"
  check_token_deletion
  [ -n "$token_file" ] || [ ! -e "$settings/enrollment-token" ] || token_file=$settings/enrollment-token
  [ -n "$token_file" ] || fail option_missing "--token-file is required: the file with the enrollment token"
  [ -n "$site_type" ] || fail option_missing "--site-type is required: the kind of site, such as store"
  [ -n "$site_id" ] || fail option_missing "--site-id is required: the ID of this site, such as 0042"
  if [ -n "$server" ]; then check_server_options; else check_manual_options; fi
  check_values
  check_distribution
  check_allow
  check_network_options
}

# Sets own_distribution, which is empty unless the options declare a build with its own signer.
check_distribution() {
  own_distribution=''
  require --distribution "$distribution" "$DISTRIBUTION" "lower-case letters, digits and dashes"
  ! matches "$distribution" "$WITHOUT_OPAMP" || fail option_invalid "the distribution $distribution $LACKS_OPAMP"
  if matches "${distribution:-otelcol}" "$BUILT_IN"; then
    [ -z "$distribution_key$distribution_identity$distribution_issuer$distribution_binary" ] ||
      fail option_conflict "a key, identity or binary needs --distribution with the name of your own build"
    return
  fi
  [ -n "$server$kept_distribution" ] || fail option_conflict "--distribution $distribution needs --server, which has its files"
  case ${distribution_key:+k}${distribution_identity:+i}${distribution_issuer:+u} in
    k | iu) ;;
    *) fail option_missing "--distribution $distribution needs either --distribution-key, or --distribution-identity and --distribution-issuer" ;;
  esac
  require --distribution-binary "$distribution_binary" '[A-Za-z0-9_][A-Za-z0-9_.+-]{0,95}' "a file name"
  require --distribution-identity "$distribution_identity" '\^[!-&(-~]+\$' "a pattern from ^ to \$, without spaces and quotes"
  require --distribution-issuer "$distribution_issuer" "https?://$AUTHORITY($URL_PATH)?/?" "a URL"
  own_distribution=$distribution
  : "${distribution_binary:=$distribution}"
}

# Copies the key $2 of the option $1 to $3, so that the key that verifies is the key that is installed.
read_public_key() {
  case $2 in
    '') ;;
    base64:*)
      printf '%s' "${2#base64:}" | base64 -d >"$3" 2>/dev/null ||
        fail option_invalid "$1 is not valid base64"
      ;;
    *) cp -- "$2" "$3" 2>/dev/null || fail file_unreadable "$2 cannot be read" ;;
  esac
  ! grep -qs 'PRIVATE KEY' "$3" || fail option_invalid "$1 takes the public key, not the private one"
}

check_server_options() {
  [ "$with_updater" = 0 ] || fail option_conflict "--with-updater is decided by the fleet: leave it out with --server"
  [ -z "$release_base_url$supervisor_version" ] ||
    fail option_conflict "--release-base-url and --supervisor-version cannot be used with --server, which provides the files"
  [ "$verify_signatures" != skip ] ||
    fail option_conflict "--verify-signatures skip cannot be used with --server: its files are always verified"
  [ "$collector_version" != latest ] ||
    fail option_conflict "--collector-version latest cannot be used with --server: the fleet sets the version"
  case $server in
    http://*)
      [ "$insecure" = 1 ] ||
        fail https_required "--server must start with https://, because the enrollment token is sent there"
      ;;
  esac
  require --server "$server" "https?://$AUTHORITY" "https://HOST[:PORT] without a path"
  require --plan-wait "${plan_wait:=900}" '[1-9][0-9]{0,4}' "seconds, 1 to 99999"
}

check_manual_options() {
  [ -n "$opamp_endpoint" ] ||
    fail option_missing "specify --server URL, or --opamp-endpoint URL for a manual install"
  [ -z "$fleet$plan_wait" ] || fail option_conflict "--fleet and --plan-wait need --server"
  plan_wait=900
  : "${release_base_url:=$RELEASES/download}"
  case $release_base_url in
    http://*) [ "$insecure" = 1 ] || fail https_required "--release-base-url must start with https:// or file://" ;;
  esac
  require --release-base-url "$release_base_url" "(https?://$AUTHORITY($URL_PATH)?|file://$URL_PATH)" "a URL"
  require --verify-signatures "$verify_signatures" 'require|skip' "require or skip"
}

check_values() {
  local name='[A-Za-z0-9][A-Za-z0-9._-]'
  local letter words
  # In UTF-8, two or three bytes; without the blocks of control characters and punctuation (C2, E2).
  letter=$(printf '[A-Za-z0-9]|[\303-\337][\200-\277]|[\340\341\343-\357][\200-\277]{2}')
  words="($letter)(($letter|[ '.,:/@+()#%=~-]){0,98}($letter|['.,:/@+()#%=~-]))?"
  case $opamp_endpoint in
    ws://* | http://*)
      [ "$insecure" = 1 ] ||
        fail https_required "--opamp-endpoint must start with wss://, because the enrollment token is sent there"
      ;;
  esac
  require --opamp-endpoint "$opamp_endpoint" "wss?://$AUTHORITY$URL_PATH" "wss://HOST[:PORT]/v1/opamp"
  require --collector-version "$collector_version" "latest|$VERSION" "a version such as 0.161.0"
  require --supervisor-version "$supervisor_version" "$VERSION" "a version such as 0.161.0"
  require --updater-minimum-version "$minimum_version" "$VERSION" "a version such as 0.161.0"
  require --credential "$credential_mode" 'own|shared|new' "own, shared or new"
  require --connect-wait "$connect_wait" '0|[1-9][0-9]{0,4}' "seconds, 0 to 99999"
  require --fleet "$fleet" '[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?' "the name of a fleet"
  require --site-type "$site_type" "$name{0,62}" "letters, digits and . _ -"
  require --site-id "$site_id" '[A-Za-z0-9][A-Za-z0-9._:-]{0,62}' "letters, digits and . _ : -"
  require --site-country "$site_country" "$name{0,15}" "letters, digits and . _ -"
  require --environment "$environment" "$name{0,62}" "letters, digits and . _ -"
  require --site-timezone "$site_timezone" '[A-Za-z][A-Za-z0-9._+/-]{0,63}' "such as Europe/Berlin"
  require --site-name "$site_name" "$words" "at most 100 letters, digits, spaces and ' . , : / @ + ( ) # % = ~ -"
  require --site-region "$site_region" "$words" "at most 100 letters, digits, spaces and ' . , : / @ + ( ) # % = ~ -"
}

# Sets token. It is in no argument and no environment of any program that runs from here.
read_token() {
  [ -f "$token_file" ] && [ -r "$token_file" ] ||
    fail file_unreadable "--token-file $token_file cannot be read"
  for file in "$ca_file" "$trusted_root" "$fallback_config" "$curl_cert" "$curl_key"; do
    [ -z "$file" ] || { [ -f "$file" ] && [ -r "$file" ]; } || fail file_unreadable "$file cannot be read"
  done
  # Without what Notepad and PowerShell add: a byte order mark, CR, and the zero bytes of UTF-16.
  token=$(head -c 65536 "$token_file" | tr -d "\000\r\357\273\277\376\377" | head -n 1)
  case $token in
    '' | *@@*) fail option_missing "$token_file has no enrollment token in its first line" ;;
    *[!A-Za-z0-9_.~+/=-]*) fail option_invalid "the first line of $token_file is not an enrollment token" ;;
  esac
}
