# shellcheck shell=dash disable=SC2015,SC2034,SC2154 # fail never returns; variables are shared
# How the installer speaks, changes things and ends. Sourced by install-linux.sh.

work=
# A file that stays until the services run with what was changed.
unfinished=
changes=0
# The services that the current changes concern, and those that any change has concerned.
affected=
outdated=
explained=0

# Exit status of each error; docs/operate/install-a-host.md has the same table.
status_of() {
  case $1 in
    usage) echo 2 ;;
    privilege_required) echo 10 ;;
    tool_missing) echo 11 ;;
    option_missing) echo 12 ;;
    option_invalid) echo 13 ;;
    option_conflict) echo 14 ;;
    file_unreadable) echo 15 ;;
    directory_unsafe) echo 16 ;;
    conflicting_install) echo 17 ;;
    https_required) echo 20 ;;
    plan_failed) echo 21 ;;
    plan_rejected) echo 22 ;;
    plan_unavailable) echo 23 ;;
    plan_invalid) echo 24 ;;
    download_failed) echo 30 ;;
    checksum_mismatch) echo 31 ;;
    archive_invalid) echo 32 ;;
    sigstore_verifier_missing) echo 33 ;;
    signature_invalid) echo 34 ;;
    sigstore_verifier_failed) echo 35 ;;
    supervisor_missing) echo 40 ;;
    service_failed) echo 42 ;;
    installer_failed) echo 43 ;;
    not_connected) echo 44 ;;
    *) echo 1 ;;
  esac
}

say() {
  printf '%s\n' "$1"
}

warn() {
  printf 'WARNING: %s\n' "$1"
}

# $1: code, $2: what is wrong and what to do. Not from a subshell, which alone would end.
fail() {
  explained=1
  printf 'ERROR [%s] %s\n' "$1" "$2" >&2
  exit "$(status_of "$1")"
}

# Makes a change and says so; with --dry-run it only says it. $1: what it is, then the command.
change() {
  changes=$((changes + 1))
  outdated="$outdated $affected"
  if [ "$dry_run" = 1 ]; then
    say "would $1"
    return
  fi
  [ -z "$unfinished" ] || touch "$unfinished"
  say "$1"
  shift
  "$@" || fail installer_failed "this command failed: $*"
}

# Runs a command whose changes need a restart of the services $1: supervisor, updater, both or none.
affecting() {
  local affected="$1"
  shift
  "$@"
}

# Nothing ends without a word, also not by a command that nobody thought could fail.
clean_up() {
  status=$?
  [ -z "$work" ] || rm -rf "$work"
  # It is there for the work folder alone when nothing was installed.
  [ "$dry_run" = 1 ] || rmdir "$root/opt/myriarch" 2>/dev/null || :
  [ "$status" = 0 ] || [ "$explained" = 1 ] ||
    fail installer_failed "stopped partway through (status $status); run the same command again"
}
