# shellcheck shell=dash disable=SC2015,SC2034,SC2154 # fail never returns; variables are shared
# The host's uninstaller, and the record of what it may delete. Sourced by install-linux.sh.

# Lists those of SHARED_FILES that the installer wrote.
WRITTEN_RECORD=installed-files
# The uninstaller is last, so that an interrupted purge can run again.
OWN_FILES="collector-secrets connection enrollment-token fallback-base.yaml health.yaml myriarch.env
  collector-watch.sh supervisor-environment.sh supervisor-settings.sh supervisor.yaml supervisor.yaml.old
  updater.yaml updater.yaml.old use-shared-token has-host-credential endpoint-override $WRITTEN_RECORD uninstall.sh"
# The operator can have put a file of such a name there, also for a server or a relay on the same machine.
SHARED_FILES='ca.pem client.crt client.key distribution.pub fallback.yaml trusted_root.json updater.pub'

# The uninstaller is this installer in one file. It is beside the settings, which stay until a purge.
write_uninstaller() {
  if [ ! -f "$settings/$WRITTEN_RECORD" ]; then
    { echo '# The installer wrote these files, so uninstall.sh --purge deletes them.' && written_files; } >"$work/record"
    put_file "$work/record" "$settings/$WRITTEN_RECORD" 644 0:0
  fi
  cat >"$work/uninstall.sh" <<'HEADER'
#!/bin/sh
# Uninstalls this host: sh uninstall.sh [--purge] [--dry-run]. Written by the installer, whose code follows.
directory=$(CDPATH='' cd "$(dirname "$0")" && pwd)
case $directory in ?*/etc/myriarch) set -- --root "${directory%/etc/myriarch}" "$@" ;; esac
set -- --uninstall "$@"
HEADER
  (cd "$scripts" && awk '
    /^\. "\$scripts\// {
      part = substr($2, 11, length($2) - 11)
      while ((status = (getline line <part)) > 0) print line
      if (status < 0) exit 1
      next
    }
    { print }' install-linux.sh) >>"$work/uninstall.sh"
  put_file "$work/uninstall.sh" "$settings/uninstall.sh" 755 0:0
}

# Earlier installers kept no record, but named each such file in the host's settings.
written_files() {
  local name
  for name in $SHARED_FILES; do
    if [ -f "$settings/$WRITTEN_RECORD" ]; then
      grep -Fqx "$name" "$settings/$WRITTEN_RECORD" || continue
    elif [ "$name" != fallback.yaml ] || has_fallback; then
      grep -Fqs "/etc/myriarch/$name" "$settings/supervisor.yaml" "$settings/updater.yaml" || continue
    fi
    echo "$name"
  done
}

# Called before the installer puts its own content at the path $1.
record_written() {
  local name
  for name in $SHARED_FILES; do
    [ "$1" != "$settings/$name" ] || grep -Fqx "$name" "$settings/$WRITTEN_RECORD" ||
      echo "$name" >>"$settings/$WRITTEN_RECORD" || return
  done
}

# Prints the first settings file or unit of a server or relay that names the file $1.
other_user_of() {
  grep -Els "^[^#]*(/etc/myriarch/|[ =\"'])$1([^A-Za-z0-9._-]|\$)" "$settings/myriarch.yaml" "$settings/relay.yaml" \
    "$units"/myriarchd.service "$units"/myriarchd.service.d/* \
    "$units"/myriarch-relay.service "$units"/myriarch-relay.service.d/* | head -n 1
}

purge_shared_files() {
  local name file user written
  written=$(written_files)
  for name in $SHARED_FILES; do
    file=$settings/$name
    [ ! -e "$file.new" ] || ! echo "$written" | grep -Fqx "$name" || change "remove $file.new" rm -f "$file.new"
    [ -e "$file" ] || [ -L "$file" ] || continue
    user=$(other_user_of "$name")
    if ! echo "$written" | grep -Fqx "$name"; then
      say "$file stays, because the installer did not write it"
    elif [ -z "$user" ]; then
      change "remove $file" rm -f "$file"
    else
      say "$file stays, because $user names it"
      # The link leads into the directory connection, which is removed.
      [ ! -L "$file" ] || change "replace the link $file by a copy" write_copy "$file"
    fi
  done
}

write_copy() {
  cp -pL "$1" "$1.new" && mv "$1.new" "$1"
}

remove_everything() {
  local unit path name
  for unit in myriarch-updater otelcol-supervisor; do
    [ -e "$units/$unit.service" ] || continue
    [ -n "$root" ] || change "stop the service $unit" systemctl disable -q --now "$unit"
    change "remove $units/$unit.service" rm -f "$units/$unit.service"
  done
  put_drop_in "$ALLOW_DROP_IN" ''
  put_drop_in "$PROXY_DROP_IN" ''
  [ -n "$root" ] || [ "$changes" = 0 ] || [ "$dry_run" = 1 ] || systemctl daemon-reload
  # One by one: a server on the same machine has its program, settings and keys in the same folders.
  set -- "$collector_home" "$supervisor_home" "$updater_home.old" "$home/.unfinished" "$home"/.install.*
  if [ -e "$units/myriarch-relay.service" ]; then
    say "$updater_home stays, because the service myriarch-relay runs it"
  else
    set -- "$@" "$updater_home"
  fi
  if [ "$purge" = 1 ]; then
    set -- "$@" "$root/var/lib/otelcol" "$root/var/lib/myriarch-updater"
    purge_shared_files
    for name in $OWN_FILES; do
      set -- "$@" "$settings/$name" "$settings/$name.new"
    done
  fi
  for path in "$@"; do
    [ ! -e "$path" ] && [ ! -L "$path" ] || change "remove $path" rm -rf "$path"
  done
  [ "$purge$dry_run" != 10 ] || rmdir "$settings" 2>/dev/null || :
  [ "$purge" = 0 ] || [ -n "$root" ] || remove_account
  [ "$changes" != 0 ] || say "there is nothing to remove"
  [ "$purge" = 1 ] || say "settings and data stay in $settings and $root/var/lib; --purge removes them too"
}

# One of the same name that was here before has another home.
remove_account() {
  [ "$(getent passwd "$ACCOUNT" | cut -d: -f6)" != /var/lib/otelcol ] ||
    change "remove the account $ACCOUNT" userdel "$ACCOUNT"
}
