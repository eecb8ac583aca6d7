# shellcheck shell=dash disable=SC2015,SC2034,SC2153,SC2154 # fail never returns; variables are shared
# The directories of the supervisor and the updater, in the layout that rollouts upgrade. Sourced by
# install-linux.sh.
#
#   supervisor/versions/V/opampsupervisor    current -> versions/V    opampsupervisor -> current/opampsupervisor
#   updater/versions/V/{bin,lib}             current -> versions/V    bin -> versions/V/bin

# Checks the options, and gives those that were left out their installed values. Copies the key.
read_program_options() {
  local path
  : "${minimum_supervisor:=$(kept updater.yaml host.minimumSupervisorVersion)}"
  : "${minimum_updater:=$(kept updater.yaml host.minimumUpdaterVersion)}"
  if [ -z "$updater_key$updater_repository" ]; then
    path=$(kept updater.yaml host.updaterPublicKeyFile)
    updater_key=${path:+$root$path} updater_repository=$(kept updater.yaml host.updaterRepository)
  fi
  require --minimum-supervisor-version "$minimum_supervisor" "$VERSION" "a version such as 0.161.0"
  require --minimum-updater-version "$minimum_updater" "$VERSION" "a version such as 1.2.0"
  require --updater-repository "$updater_repository" 'https://[A-Za-z0-9._/-]+' "the https URL of a repository"
  [ -z "$updater_key" ] || [ -z "$updater_repository" ] ||
    fail option_conflict "give either --updater-key or --updater-repository"
  read_public_key --updater-key "$updater_key" "$work/updater.pub"
}

# Only a released updater knows a signer of its successors. A dry run has not verified the updater, so it does not ask.
warn_without_updater_key() {
  is_allowed updater && [ -z "$updater_key$updater_repository" ] && [ "$dry_run" = 0 ] || return 0
  [ "$("$updater_home/bin/myriarch-updater" default-signer 2>/dev/null)" = none ] || return 0
  warn "this host has no key to verify updaters, so the server cannot upgrade its updater: build the server's package with MYRIARCH_UPDATER_KEY and run a new command from Add a host, or pass --updater-key"
}

# The values of the section host in updater.yaml, which exists only if a package is allowed.
program_values() {
  [ -z "$allowed" ] || cat <<VALUES
MINIMUM_SUPERVISOR=$minimum_supervisor
MINIMUM_UPDATER=$minimum_updater
UPDATER_KEY=${updater_key:+/etc/myriarch/updater.pub}
UPDATER_REPOSITORY=$updater_repository
VALUES
}

# Where a rollout can change the supervisor, the file keeps the lines for other versions as comments.
render_supervisor_settings() {
  if is_allowed supervisor; then
    expand_template "$deploy/templates/supervisor.yaml" "$work/values" '' >"$work/all-versions.yaml"
    sh "$deploy/templates/supervisor-settings.sh" "$supervisor_version" "$work/all-versions.yaml" >"$work/supervisor.yaml"
    # After a rollout, the file differs only in which lines are comments. That needs no restart.
    if [ -f "$settings/supervisor.yaml" ] &&
      sh "$deploy/templates/supervisor-settings.sh" "$supervisor_version" "$settings/supervisor.yaml" |
      cmp -s - "$work/supervisor.yaml"; then
      cp "$settings/supervisor.yaml" "$work/supervisor.yaml"
    fi
    put_file "$work/supervisor.yaml" "$settings/supervisor.yaml" 644 0:0
  else
    render supervisor.yaml
  fi
  put_file "$deploy/templates/supervisor-settings.sh" "$settings/supervisor-settings.sh" 644 0:0
}

# Whether the version $1 has higher numbers than $2, or is a later build from source: 1.2.0-SNAPSHOT.TIME.
is_newer() {
  awk -v one="$1" -v other="$2" 'BEGIN {
    split(one, a, /[.-]/)
    split(other, b, /[.-]/)
    for (i = 1; i < 3; i++) if (a[i] + 0 != b[i] + 0) break
    if (a[i] + 0 == b[i] + 0 && b[4] == "SNAPSHOT") exit !(a[4] == "" || a[4] == b[4] && a[5] + 0 > b[5] + 0)
    exit !(a[i] + 0 > b[i] + 0)
  }'
}

# Sets new_supervisor. Only the updater records the hash of a download in the marker.
choose_supervisor() {
  local folder=$supervisor_home/current installed
  [ -L "$supervisor_home/opampsupervisor" ] || folder=$supervisor_home
  new_supervisor=1
  is_installed "$folder/opampsupervisor" || return 0
  installed=$(installed_version "$folder")
  if [ "$replace_programs" = 0 ] && is_newer "$installed" "$supervisor_version" &&
    grep -q '"archiveSha256" *: *"[0-9a-f]' "$folder/install.json"; then
    say "keeping supervisor $installed, which a rollout installed; --replace-programs installs $supervisor_version"
    supervisor_version=$installed
  fi
  [ "$installed" != "$supervisor_version" ] || new_supervisor=0
}

install_supervisor() {
  if [ "$new_supervisor" = 1 ]; then
    affecting supervisor change "install supervisor $supervisor_version" place_supervisor
  elif [ ! -L "$supervisor_home/opampsupervisor" ]; then
    change "move supervisor $supervisor_version to $supervisor_home/versions" move_supervisor
  fi
}

# From the layout of earlier releases. The running supervisor keeps its file.
move_supervisor() {
  ln "$supervisor_home/opampsupervisor" "$work/supervisor" && place_supervisor
}

place_supervisor() {
  local folder=$work/supervisor-folder
  mkdir "$folder" && chmod 755 "$work/supervisor" &&
    write_marker "$folder" "$work/supervisor" "$supervisor_version" '' '' &&
    mv "$work/supervisor" "$folder/opampsupervisor" &&
    activate_program supervisor "$folder" "$supervisor_version" opampsupervisor current/opampsupervisor &&
    rm -f "$supervisor_home/install.json"
}

install_updater() {
  local link folder installed
  [ "$with_updater" = 1 ] || return 0
  if link=$(readlink "$updater_home/bin"); then
    folder=$updater_home/${link%/bin}
    installed=${folder##*/}
    ! cmp -s "$work/manifest" "$folder/MANIFEST.sha256" || return 0
    # Only a rollout writes a marker here.
    if [ "$replace_programs" = 0 ] && [ -f "$folder/install.json" ] && ! is_newer "$(bundled_version)" "$installed"; then
      say "keeping updater $installed, which a rollout installed; --replace-programs installs that of this installer"
      return
    fi
  fi
  affecting updater change "install the updater" place_updater
}

# A dry run has not verified the updater, so it does not run it.
bundled_version() {
  local version=''
  [ "$dry_run" = 1 ] || version=$("$work/myriarch-updater/bin/myriarch-updater" version 2>/dev/null | sed -n 's/^myriarch-updater //p')
  if matches "$version" "$VERSION"; then echo "$version"; else echo 0.0.0; fi
}

place_updater() {
  local version
  version=$(bundled_version)
  cp "$work/manifest" "$work/myriarch-updater/MANIFEST.sha256" &&
    activate_program updater "$work/myriarch-updater" "$version" bin "versions/$version/bin" &&
    rm -rf "${updater_home:?}/lib" "$updater_home/MANIFEST.sha256" "$updater_home.old"
}

# Makes the directory $2 the only version of the program $1, as version $3, and points the link $4 to $5.
activate_program() {
  local target="$home/$1" other
  mkdir -p "$target/versions" || return
  [ ! -e "$target/versions/$3" ] || mv "$target/versions/$3" "$work/replaced-$1" || return
  mv "$2" "$target/versions/$3" || return
  # The updater must not resume an interrupted upgrade over this version.
  rm -f "$root/var/lib/myriarch-updater/packages/$1/journal.json" "$target/current.previous"
  put_link "versions/$3" "$target/current" && put_link "$5" "$target/$4" || return
  for other in "$target"/versions/*; do
    [ "${other##*/}" = "$3" ] || rm -rf "$other"
  done
}

# Replaces $2, which may be a file or a directory, by a link to $1.
put_link() {
  [ -L "$2" ] || [ ! -d "$2" ] || rm -rf "$2" || return
  ln -sfn "$1" "$work/link" && mv -T "$work/link" "$2"
}
