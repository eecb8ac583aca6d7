# shellcheck shell=dash disable=SC2015,SC2034,SC2154 # fail never returns; variables are shared
# The host: accounts, folders, settings and services. Sourced by install-linux.sh.

ACCOUNT=otelcol
UNITS='otelcol-supervisor.service myriarch-updater.service'
# SHA-256 of the nop configuration that older installers write to fallback.yaml.
PLACEHOLDER_FALLBACK=b5e74f1aa35dd683fc6969439cfd8b7102be5a8937798d1e365664f9a0d74121

set_paths() {
  case $root in
    '' | /*) ;;
    *) root=$(pwd)/$root ;;
  esac
  root=${root%/}
  home=$root/opt/myriarch settings=$root/etc/myriarch
  collector_home=$home/collector supervisor_home=$home/supervisor updater_home=$home/updater
  units=$root/etc/systemd/system
}

# Everything that can be known before a server is asked, so that no token leaves a host on which the
# installation must not go on.
check_host() {
  local tool
  [ -n "$root" ] || [ "$(id -u)" = 0 ] ||
    fail privilege_required "run this as root, for example with sudo; --root FOLDER installs into a folder without it"
  for tool in awk cmp curl gzip head sed sha256sum stat tar; do
    command -v "$tool" >/dev/null || fail tool_missing "install $tool first"
  done
  [ -n "$root" ] || [ -d /run/systemd/system ] || fail tool_missing "this host does not run systemd"
  case $(uname -m) in
    x86_64) architecture=amd64 ;;
    aarch64 | arm64) architecture=arm64 ;;
    *) fail option_invalid "there is no supervisor for the architecture $(uname -m)" ;;
  esac
  check_conflicts
  [ -n "$root" ] || check_folders / /opt /opt/myriarch /etc /etc/myriarch /var /var/lib
}

# Upstream packages start a collector of their own, beside that of the supervisor.
check_conflicts() {
  local package unit file
  [ "$uninstall" = 1 ] || [ -n "$root" ] || for package in otelcol otelcol-contrib opampsupervisor; do
    if dpkg-query -W -f '${db:Status-Status}\n' "$package" 2>/dev/null | grep -qx installed ||
      rpm -q "$package" >/dev/null 2>&1; then
      fail conflicting_install "the package $package is installed and starts a collector of its own: remove it first"
    fi
  done
  for unit in $UNITS; do
    for file in "$units/$unit" "$root/usr/lib/systemd/system/$unit" "$root/lib/systemd/system/$unit"; do
      [ ! -e "$file" ] || grep -q '^X-Myriarch=yes$' "$file" ||
        fail conflicting_install "$file was not created by this installer: remove that service first"
    done
  done
}

# Whoever can change a folder above a program of root can replace the program. Some systems have a
# link for /opt; the mode of a link means nothing.
check_folders() {
  local folder
  for folder in "$@"; do
    [ ! -e "$folder" ] ||
      [ -z "$(find -H "$folder" -maxdepth 0 \( ! -user 0 -o -perm -0002 -o -perm -0020 ! -group 0 \))" ] ||
      fail directory_unsafe "users other than root can change $folder: chown root and chmod go-w it"
  done
}

# Downloads are beside where they go to, so that they come there in one step, and so that a program
# can be tried where /tmp allows none.
make_work_folder() {
  resumed=0
  [ ! -e "$home/.unfinished" ] || resumed=1
  [ "$dry_run" = 1 ] || [ -n "$root" ] || unfinished=$home/.unfinished
  if [ "$dry_run" = 1 ]; then
    work=$(mktemp -d)
  else
    # What a run has left that was killed: hundreds of megabytes, and the token.
    [ ! -d "$home" ] || find "$home" -maxdepth 1 -name '.install.*' -mmin +2880 -exec rm -rf {} +
    mkdir -p "$home" && work=$(mktemp -d "$home/.install.XXXXXX")
  fi || fail directory_unsafe "cannot create a work folder in $home"
}

prepare_host() {
  local own
  if [ -z "$root" ] && ! id "$ACCOUNT" >/dev/null 2>&1; then
    change "create the account $ACCOUNT" useradd --system --user-group --no-create-home \
      --home-dir /var/lib/otelcol --shell /usr/sbin/nologin "$ACCOUNT"
  fi
  # Of the image, where one is being made; that of this machine has other numbers.
  group=$(number_in "$root/etc/group")
  own=$(number_in "$root/etc/passwd")
  put_folder "$settings" 755 0:0
  write_uninstaller
  put_folder "$root/var/lib/otelcol" 700 "${own:-0}:${group:-0}"
  put_folder "$root/var/lib/myriarch-updater" 700 0:0
}

number_in() {
  [ ! -r "$1" ] || sed -n "s/^$ACCOUNT:[^:]*:\\([0-9]*\\):.*/\\1/p" "$1"
}

# True when $1 has the mode $2 and the owner $3. Only root can give files away.
has() {
  if [ "$(id -u)" = 0 ]; then
    [ "$(stat -c '%a %u:%g' "$1" 2>/dev/null)" = "$2 $3" ]
  else
    [ "$(stat -c '%a' "$1" 2>/dev/null)" = "$2" ]
  fi
}

give() {
  [ "$(id -u)" != 0 ] || chown "$3" "$1" || return
  chmod "$2" "$1"
}

put_folder() {
  has "$@" || change "create the folder $1" make_folder "$@"
}

make_folder() {
  mkdir -p "$1" && give "$@"
}

# Puts the content of the file $1 to $2 with mode $3 and owner $4, unless it is there already.
put_file() {
  { cmp -s "$1" "$2" && has "$2" "$3" "$4"; } || change "write $2" write_file "$@"
}

write_file() {
  # Never readable by more than in the end.
  (umask 077 && cp "$1" "$2.new") && give "$2.new" "$3" "$4" || return
  case $2 in
    */supervisor.yaml | */updater.yaml) cmp -s "$1" "$2" || [ ! -f "$2" ] || cp -p "$2" "$2.old" || return ;;
  esac
  cmp -s "$1" "$2" || record_written "$2" || return
  mv "$2.new" "$2"
}

# Gives a service the lines $2 in its drop-in $1; without any, removes the drop-in.
put_drop_in() {
  if [ -n "$2" ]; then
    printf '# Written by the installer.\n[Service]\n%s\n' "$2" >"$work/drop-in"
    put_folder "$units/${1%/*}" 755 0:0
    put_file "$work/drop-in" "$units/$1" 644 0:0
  elif [ -e "$units/$1" ]; then
    change "remove $units/$1" remove_drop_in "$units/$1"
  fi
}

remove_drop_in() {
  rm -f "$1" && rmdir --ignore-fail-on-non-empty "${1%/*}"
}

write_settings() {
  local ca
  affecting 'supervisor updater' write_connection
  affecting 'supervisor updater' write_client_certificate
  write_credential_mode
  write_override_marker
  write_secrets
  write_values
  put_folder "$units" 755 0:0
  affecting supervisor write_supervisor_settings
  [ "$with_updater" = 0 ] || affecting updater write_updater_settings
  remove_unmanaged_connection
}

# The values of the templates that are the same on every host.
fixed_values() {
  cat <<'VALUES'
COLLECTOR=/opt/myriarch/collector/current/otelcol-contrib
INSTALL_DIR=/opt/myriarch/collector
HEALTH_CONFIG=/etc/myriarch/health.yaml
SUPERVISOR_STATE=/var/lib/otelcol/supervisor
UPDATER_STATE=/var/lib/myriarch-updater
ACTIVATION=symlink
VALUES
}

write_values() {
  local fallback=''
  ! has_fallback || fallback=/etc/myriarch/fallback.yaml
  cat >"$work/values" <<VALUES
$(endpoint_values supervisor)
CA_FILE=$ca
TLS=$(supervisor_tls)
CLIENT_CERT=$updater_tls_cert
CLIENT_KEY=$updater_tls_key
PROXY=$proxy
COLLECTOR_ENV=$(collector_environment)
$(fixed_values)
FALLBACK_BASE=/etc/myriarch/fallback-base.yaml
FALLBACK_CONFIG=$fallback
TOKEN_FILE=/etc/myriarch/enrollment-token
ALLOW_DOWNGRADE=$allow_downgrade
MINIMUM_VERSION=$minimum_version
TRUSTED_ROOT=${trusted_root:+/etc/myriarch/trusted_root.json}
ALLOW=$allowed
$(program_values)
DISTRIBUTION=$own_distribution
DISTRIBUTION_BINARY=$distribution_binary
DISTRIBUTION_KEY=${distribution_key:+/etc/myriarch/distribution.pub}
DISTRIBUTION_IDENTITY=$distribution_identity
DISTRIBUTION_ISSUER=$distribution_issuer
SITE_TYPE=$site_type
SITE_ID=$site_id
SITE_NAME=$(printf '%s' "$site_name" | sed "s/'/''/g")
SITE_COUNTRY=$site_country
SITE_REGION=$(printf '%s' "$site_region" | sed "s/'/''/g")
SITE_TIMEZONE=$site_timezone
ENVIRONMENT=$environment
VALUES
}

# The operator's lines stay. Of two lines for one variable, systemd takes the last.
write_variables() {
  local file="$settings/myriarch.env" line=MYRIARCH_SOURCE_BYTES=true
  if [ ! -f "$file" ]; then
    echo '# Further secrets of the collector, as NAME=value; they stay when the installer runs again.' >"$work/env"
  elif [ "$source_bytes" = 0 ] || [ "$(grep -s "^${line%=*}=" "$file" | tail -n 1)" = "$line" ]; then
    return 0
  else
    (umask 077 && awk 1 "$file" >"$work/env") || fail file_unreadable "$file cannot be read"
  fi
  [ "$source_bytes" = 0 ] || echo "$line" >>"$work/env"
  put_file "$work/env" "$file" 600 0:0
}

write_supervisor_settings() {
  [ -z "$fallback_config" ] || put_file "$fallback_config" "$settings/fallback.yaml" 640 "0:${group:-0}"
  ! has_fallback || put_file "$deploy/templates/fallback-base.yaml" "$settings/fallback-base.yaml" 644 0:0
  write_variables
  put_file "$deploy/templates/health.yaml" "$settings/health.yaml" 644 0:0
  put_file "$deploy/templates/supervisor-environment.sh" "$settings/supervisor-environment.sh" 644 0:0
  put_file "$deploy/templates/collector-watch.sh" "$settings/collector-watch.sh" 644 0:0
  render_supervisor_settings
  put_file "$deploy/systemd/otelcol-supervisor.service" "$units/otelcol-supervisor.service" 644 0:0
  write_proxy_drop_in
}

write_updater_settings() {
  [ -z "$trusted_root" ] || put_file "$trusted_root" "$settings/trusted_root.json" 644 0:0
  [ -z "$distribution_key" ] || put_file "$work/distribution.pub" "$settings/distribution.pub" 644 0:0
  [ -z "$updater_key" ] || put_file "$work/updater.pub" "$settings/updater.pub" 644 0:0
  endpoint_values updater >>"$work/values"
  render updater.yaml
  put_file "$deploy/systemd/myriarch-updater.service" "$units/myriarch-updater.service" 644 0:0
  write_allow_drop_in
}

# True when the operator gave a fallback. A supervisor that has one reports its configuration as failed
# after any collector exit in the first 30 s of a start, so other hosts get none.
has_fallback() {
  [ -n "$fallback_config" ] || {
    [ -f "$settings/fallback.yaml" ] && [ "$(sha256sum <"$settings/fallback.yaml")" != "$PLACEHOLDER_FALLBACK  -" ]
  }
}

# Installs the template $1 with the values of this host.
render() {
  expand_template "$deploy/templates/$1" "$work/values" "$supervisor_version" >"$work/$1"
  put_file "$work/$1" "$settings/$1" 644 0:0
}

# Prints the template $1 with the NAME=value lines of the file $2, for the supervisor version $3. A line
# whose value is empty is left out, and so is one that ends in "# @@SINCE V@@" or "# @@BEFORE V@@" when
# the supervisor is older, or is not. Without a version, such lines stay with their marks.
expand_template() {
  awk -v supervisor="$3" '
    function older(one, other,   a, b, i) {
      split(one, a, /[.-]/)
      split(other, b, /[.-]/)
      for (i = 1; i < 3; i++) if (a[i] + 0 != b[i] + 0) break
      return a[i] + 0 < b[i] + 0
    }
    NR == FNR { at = index($0, "="); values[substr($0, 1, at - 1)] = substr($0, at + 1); next }
    supervisor != "" && match($0, / # @@(SINCE|BEFORE) [0-9.]+@@$/) {
      split(substr($0, RSTART + 5, RLENGTH - 7), rule, " ")
      $0 = substr($0, 1, RSTART - 1)
      if (older(supervisor, rule[2]) != (rule[1] == "BEFORE")) next
    }
    {
      line = ""
      while (match($0, /@@[A-Z_]+@@/)) {
        value = values[substr($0, RSTART + 2, RLENGTH - 4)]
        if (value == "") next
        line = line substr($0, 1, RSTART - 1) value
        $0 = substr($0, RSTART + RLENGTH)
      }
      print line $0
    }' "$2" "$1"
}

start_services() {
  if [ -n "$root" ]; then
    [ -n "$group" ] || say "next, in the image: useradd --system --user-group --home-dir /var/lib/otelcol $ACCOUNT; chgrp $ACCOUNT /etc/myriarch/enrollment-token"
    say "next, in the image: systemctl enable otelcol-supervisor$([ "$with_updater" = 0 ] || echo ' myriarch-updater')"
    return
  fi
  # A run that was interrupted may have changed what the services do not know yet.
  [ "$changes$resumed" = 00 ] || [ "$dry_run" = 1 ] || systemctl daemon-reload
  start_service otelcol-supervisor supervisor
  [ "$no_start$dry_run" != 00 ] || await_health
  [ "$with_updater" = 0 ] || start_service myriarch-updater updater
  [ "$no_start$dry_run" != 00 ] || rm -f "$unfinished"
}

# $1: service, $2: its name for affecting.
start_service() {
  systemctl is-enabled -q "$1" 2>/dev/null || change "enable the service $1" systemctl enable -q "$1"
  [ "$no_start" = 0 ] || return 0
  if ! systemctl is-active -q "$1"; then
    change "start the service $1" begin "$1" start
  elif [ "$resumed" = 1 ] || [ "${outdated#*"$2"}" != "$outdated" ]; then
    change "restart the service $1" begin "$1" restart
  fi
}

begin() {
  systemctl "$2" "$1" || fail service_failed "$1 failed to start; see journalctl -u $1"
}

# The supervisor says that it is well once it has started the collector.
await_health() {
  local second=0
  until curl -q -fsS --noproxy '*' -m 2 -o "$work/health" http://127.0.0.1:13134/health 2>/dev/null; do
    second=$((second + 1))
    [ "$second" -lt 60 ] ||
      fail service_failed "otelcol-supervisor is not healthy after a minute; see journalctl -u otelcol-supervisor"
    sleep 1
  done
  say "the supervisor is running"
}
