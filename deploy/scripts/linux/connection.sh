# shellcheck shell=dash disable=SC2015,SC2034,SC2154 # fail never returns; variables are shared
# The files with which supervisor and updater reach the server. Sourced by install-linux.sh.
#
# With --allow connection, they are in connection/versions/V, the link connection/current names the active
# version, and ca.pem and enrollment-token are links into it.

# supervisor-environment.sh reads the variable from the active version.
# shellcheck disable=SC2016 # the supervisor expands it
ENDPOINT_REFERENCE='${env:MYRIARCH_OPAMP_ENDPOINT}'
SYSTEM_CA_FILES='/etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/ca-bundle.pem'

installed_endpoint() {
  local endpoint
  endpoint=$(installed_setting supervisor.yaml server.endpoint)
  [ "$endpoint" != "$ENDPOINT_REFERENCE" ] || endpoint=$(head -n 1 "$settings/connection/current/endpoint" 2>/dev/null || :)
  printf '%s' "$endpoint"
}

# True when a rollout has replaced the connection that the installer wrote.
has_rolled_out_connection() {
  [ -d "$settings/connection/current" ] && [ "$(readlink "$settings/connection/current")" != versions/installed ]
}

# Automation repeats the options of the first installation, which must not undo a rollout.
keep_connection() {
  local endpoint journal="$root/var/lib/myriarch-updater/packages/connection/journal.json"
  # A link to the system's CAs is not a CA file of the operator's.
  [ "$ca_file" != "$settings/ca.pem" ] || [ ! -L "$ca_file" ] || [ ! -L "$settings/connection/current/ca.pem" ] || ca_file=''
  if [ "$reset_settings" = 1 ]; then
    [ ! -e "$journal" ] || affecting updater change "remove $journal" rm -f "$journal"
    return
  fi
  [ ! -e "$journal" ] ||
    fail option_conflict "a connection change is in progress: run this again afterwards, or pass --reset-settings with all options"
  endpoint=$(installed_endpoint)
  if ! has_rolled_out_connection; then
    [ "${endpoint:-$opamp_endpoint}" = "$opamp_endpoint" ] || say "the OpAMP endpoint changes to $opamp_endpoint; it was $endpoint"
    return
  fi
  [ "$endpoint" = "$opamp_endpoint" ] ||
    warn "keeping the URL $endpoint, because a rollout manages this host's connection; --reset-settings replaces it"
  opamp_endpoint=$endpoint
  [ -z "$ca_file" ] || cmp -s "$ca_file" "$settings/ca.pem" ||
    warn "keeping $settings/ca.pem, because a rollout manages this host's connection; --reset-settings replaces it"
  ca_file=''
  [ ! -f "$settings/ca.pem" ] || { [ -L "$settings/ca.pem" ] && [ -L "$settings/connection/current/ca.pem" ]; } ||
    ca_file=$settings/ca.pem
}

# Stores $opamp_endpoint, $ca_file and $credential. Sets ca to the path that the settings name, or to nothing.
write_connection() {
  ca=${ca_file:+/etc/myriarch/ca.pem}
  # The account may read the credential and not change it, as the updater, which runs as root, uses it too.
  (umask 077 && printf '%s\n' "$credential" >"$work/token")
  if is_allowed connection; then
    write_managed_connection
    return
  fi
  [ -z "$ca_file" ] || put_file "$ca_file" "$settings/ca.pem" 644 0:0
  put_file "$work/token" "$settings/enrollment-token" 640 "0:${group:-0}"
}

# The directories pass their group on, because the updater cannot change a file's group.
write_managed_connection() {
  local top="$settings/connection" version=versions/installed owner="0:${group:-0}"
  [ "$reset_settings" = 1 ] || ! has_rolled_out_connection || version=$(readlink "$top/current")
  put_folder "$top" 2755 "$owner"
  put_folder "$top/versions" 2755 "$owner"
  put_folder "$top/$version" 2755 "$owner"
  printf '%s\n' "$opamp_endpoint" >"$work/endpoint"
  put_file "$work/endpoint" "$top/$version/endpoint" 644 "$owner"
  if [ -e "$top/$version/unconfirmed" ] && ! cmp -s "$work/token" "$top/$version/credential"; then
    change "remove $top/$version/unconfirmed" rm -f "$top/$version/unconfirmed"
  fi
  put_file "$work/token" "$top/$version/credential" 640 "$owner"
  if [ -n "$ca_file" ]; then
    put_file "$ca_file" "$top/$version/ca.pem" 644 "$owner"
  else
    link_system_cas "$top/$version/ca.pem"
  fi
  put_connection_link "$version" "$top/current"
  put_connection_link connection/current/credential "$settings/enrollment-token"
  [ -z "$ca" ] || put_connection_link connection/current/ca.pem "$settings/ca.pem"
}

# A host that trusts the system's CAs needs a CA file too, so that a rollout can replace it.
link_system_cas() {
  local file
  case $opamp_endpoint in wss://*) ;; *) return 0 ;; esac
  for file in $SYSTEM_CA_FILES; do
    [ -f "$root$file" ] || continue
    [ -L "$1" ] || put_connection_link "$file" "$1"
    ca=/etc/myriarch/ca.pem
    return
  done
}

put_connection_link() {
  [ "$(readlink "$2")" = "$1" ] || change "link $2 to $1" replace_connection_link "$1" "$2"
}

replace_connection_link() {
  record_written "$2" && ln -sfn "$1" "$2.new" && mv -T "$2.new" "$2"
}

# The lines for the templates' values; $1 is supervisor or updater.
endpoint_values() {
  if ! is_allowed connection; then
    printf '%s\n' "ENDPOINT=$opamp_endpoint"
  elif [ "$1" = supervisor ]; then
    printf '%s\n' "ENDPOINT=$ENDPOINT_REFERENCE"
  else
    printf '%s\n' ENDPOINT= ENDPOINT_FILE=/etc/myriarch/connection/current/endpoint
  fi
}

# Last, when no setting refers to the directory any more.
remove_unmanaged_connection() {
  ! is_allowed connection && [ -d "$settings/connection" ] || return 0
  change "remove $settings/connection" rm -rf "$settings/connection"
  [ ! -L "$settings/ca.pem" ] || [ "$dry_run" = 1 ] || rm -f "$settings/ca.pem"
}
