#!/bin/sh
# Installs an OpenTelemetry Collector with its supervisor, and where it is wanted the updater, on a
# Linux host with systemd, and connects it to a myriarch server. docs/operate/install-a-host.md
# explains it; --help lists the options. Works in dash and bash.
#
# Its parts are in the folder linux.
set -eu
# Who traces this script, or exports all its variables, must not see or hand on secrets. A variable
# that the environment has already would stay exported when it gets another value. CDPATH could lead to
# scripts in another folder.
set +x +a
unset token credential installed renewed bearer collector_grant supervisor_grant CDPATH
umask 022
export LC_ALL=C

# Without a server or --collector-version this version is installed.
DEFAULT_COLLECTOR_VERSION=0.164.0
RELEASES=https://github.com/open-telemetry/opentelemetry-collector-releases/releases

scripts=$(cd "$(dirname "$0")" && pwd)
deploy=$(dirname "$scripts")
bundle=$(dirname "$deploy")

# shellcheck source=linux/common.sh
. "$scripts/linux/common.sh"
# shellcheck source=linux/options.sh
. "$scripts/linux/options.sh"
# shellcheck source=linux/server.sh
. "$scripts/linux/server.sh"
# shellcheck source=linux/packages.sh
. "$scripts/linux/packages.sh"
# shellcheck source=linux/programs.sh
. "$scripts/linux/programs.sh"
# shellcheck source=linux/host.sh
. "$scripts/linux/host.sh"
# shellcheck source=linux/settings.sh
. "$scripts/linux/settings.sh"
# shellcheck source=linux/allow.sh
. "$scripts/linux/allow.sh"
# shellcheck source=linux/connection.sh
. "$scripts/linux/connection.sh"
# shellcheck source=linux/network.sh
. "$scripts/linux/network.sh"
# shellcheck source=linux/enroll.sh
. "$scripts/linux/enroll.sh"
# shellcheck source=linux/token.sh
. "$scripts/linux/token.sh"
# shellcheck source=linux/conflicts.sh
. "$scripts/linux/conflicts.sh"
# shellcheck source=linux/secrets.sh
. "$scripts/linux/secrets.sh"
# shellcheck source=linux/uninstall.sh
. "$scripts/linux/uninstall.sh"

main() {
  read_options "$@"
  trap clean_up EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  set_paths
  keep_settings
  check_options
  check_host
  check_other_collectors
  if [ "$uninstall" = 1 ]; then
    remove_everything
    return
  fi
  read_token
  make_work_folder
  read_public_key --distribution-key "$distribution_key" "$work/distribution.pub"
  read_program_options
  check_edited_settings
  if [ -n "$server" ]; then
    ask_for_plan
  else
    plan_by_options
  fi
  choose_allowed
  get_packages
  keep_connection
  choose_credential
  prepare_host
  install_packages
  write_settings
  remove_token_file
  start_services
  confirm_credential
  report_connection
  warn_without_updater_key
  if [ "$changes" = 0 ]; then
    say "nothing to change: collector $collector_version is already installed"
  elif [ "$dry_run" = 1 ]; then
    say "changed nothing, because of --dry-run"
  else
    say "installed collector $collector_version"
  fi
}

main "$@"
