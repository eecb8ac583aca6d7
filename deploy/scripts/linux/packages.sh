# shellcheck shell=dash disable=SC2015,SC2034,SC2154 # fail never returns; variables are shared
# Collector, supervisor and updater: where they come from, and whether they are what they should be.
# A program comes to its place only after its hash and its signature are right. Sourced by
# install-linux.sh.

# The manual path: versions by options, files from the releases or a mirror of them.
plan_by_options() {
  : "${collector_version:=$DEFAULT_COLLECTOR_VERSION}"
  if [ "$collector_version" = latest ]; then
    fetch '' "$RELEASES/latest" "$work/latest" 65536 --max-time 30
    collector_version=$(header location | sed -n 's|.*/releases/tag/v\([0-9.]*\)$|\1|p')
    matches "$collector_version" "$VERSION" ||
      fail download_failed "$RELEASES/latest names no version: $(reason). Name one with --collector-version"
  fi
  : "${supervisor_version:=$collector_version}"
  collector_grant='' supervisor_grant=''
  collector_distribution=${kept_distribution:-${distribution:-otelcol-contrib}}
  collector_url=$release_base_url/v$collector_version/${collector_distribution}_${collector_version}_linux_$architecture.tar.gz
  supervisor_url=$release_base_url/cmd/opampsupervisor/v$supervisor_version/opampsupervisor_${supervisor_version}_linux_$architecture
}

# Leaves what is new in the work folder: collector, supervisor and the folder myriarch-updater.
get_packages() {
  new_collector=0
  # The name of the version's directory, as the updater forms it.
  collector_build=$collector_version
  [ "$collector_distribution" = otelcol-contrib ] || collector_build=$collector_version+dist.$collector_distribution
  # While a rollout is under way the plan has the version before it, for new hosts. One that has a
  # collector gets its version by the rollout, and would lose it here.
  if [ "$version_source" = rollout ] && is_installed "$collector_home/current/otelcol-contrib"; then
    collector_build=$(installed_version "$collector_home/current")
    collector_version=${collector_build%+dist.*}
  fi
  is_installed "$collector_home/versions/$collector_build/otelcol-contrib" &&
    [ "$(readlink "$collector_home/current")" = "versions/$collector_build" ] || new_collector=1
  [ "$new_collector" = 0 ] || [ -n "$server" ] || matches "$collector_distribution" "$BUILT_IN" ||
    fail option_conflict "the installed collector is damaged, and the distribution $collector_distribution needs --server, which has its files"
  choose_supervisor
  if [ "$dry_run" = 1 ]; then
    [ "$new_collector$new_supervisor" = 00 ] || say "would download and verify what is new"
    return
  fi
  if [ "$with_updater" = 1 ] || { [ "$verify_signatures" != skip ] && [ "$new_collector$new_supervisor" != 00 ]; }; then
    take_updater
  fi
  if [ "$new_collector" = 1 ]; then
    if [ "$collector_distribution" = "$own_distribution" ]; then
      download "$collector_grant" "$collector_url" "$work/collector.tar.gz" "$collector_version" own
      unpack_collector "$distribution_binary"
    else
      download "$collector_grant" "$collector_url" "$work/collector.tar.gz" "$collector_version" base-release
      unpack_collector "$collector_distribution"
    fi
  fi
  if [ "$new_supervisor" = 1 ]; then
    download "$supervisor_grant" "$supervisor_url" "$work/supervisor" "$supervisor_version" base-binary-release
  fi
}

hash_of() {
  sha256sum <"$1" | cut -c1-64
}

# Whether the program $1 is the one that was installed, by the marker beside it.
is_installed() {
  [ -f "$1" ] && grep -q "\"binarySha256\" *: *\"$(hash_of "$1")\"" "$(dirname "$1")/install.json" 2>/dev/null
}

installed_version() {
  sed -n 's/.*"version" *: *"\([^"]*\)".*/\1/p' "$1/install.json" 2>/dev/null
}

# Copies the updater of the bundle, so that nobody changes it between its check and its use. Its
# program also verifies signatures.
take_updater() {
  local source=${verifier:-$bundle/myriarch-updater} manifest
  manifest=$(dirname "$source")/MANIFEST.sha256
  # By its mode: test -x is false on a noexec mount such as /tmp, and only the copy runs.
  [ -d "$source" ] && [ ! -L "$source" ] && [ -f "$source/bin/myriarch-updater" ] &&
    [ -n "$(find "$source/bin/myriarch-updater" -perm -0100)" ] || fail sigstore_verifier_missing \
    "there is no program $source/bin/myriarch-updater, which verifies signatures: unpack the whole archive, or name its folder with --verifier"
  [ -f "$manifest" ] || fail sigstore_verifier_missing "$manifest is missing: unpack the whole archive"
  [ -z "$(find "$source" ! -type f ! -type d | head -n 1)" ] ||
    fail archive_invalid "$source contains links or special files: unpack the archive again"
  [ -n "$root" ] || [ -z "$(find "$(dirname "$source")" "$source" -maxdepth 0 -perm -0002)" ] ||
    fail directory_unsafe "$source is world-writable: chmod -R o-w it, or unpack the archive elsewhere"
  # With their times, which Java compares, and not with their owner: he could change what root runs.
  cp -R --preserve=timestamps "$source" "$work/myriarch-updater"
  sed -n 's|^\([0-9a-f]\{64\}\)  myriarch-updater/|\1  myriarch-updater/|p' "$manifest" >"$work/manifest"
  (cd "$work" && sha256sum -c manifest >/dev/null 2>&1) &&
    [ "$(find "$work/myriarch-updater" -type f | wc -l)" = "$(wc -l <"$work/manifest")" ] ||
    fail checksum_mismatch "$source does not match $manifest: unpack the archive again"
}

# $1: credential, $2: URL, $3: file, $4: version, $5: workflow that signed it, or "own".
download() {
  local name=${2##*/} expected actual
  say "downloading $name"
  transfer "$1" "$2" "$3" "$MOST_DOWNLOAD_BYTES"
  transfer "$1" "$2.sha256" "$3.sha256" 4096
  expected=$(sed -n '1s/^\([0-9a-fA-F]\{64\}\)\([[:space:]].*\)\{0,1\}$/\1/p' "$3.sha256" | tr A-F a-f)
  actual=$(hash_of "$3")
  [ "$expected" = "$actual" ] ||
    fail checksum_mismatch "$name has the SHA-256 $actual and not ${expected:-one that its .sha256 file names}; it was deleted"
  [ "$verify_signatures" != skip ] || return 0
  transfer "$1" "$2.sigstore.json" "$3.sigstore.json" 1048576
  verify "$3" "$4" "$5" "$name"
}

# Tries again what may be better the next time. A server that has a plan redirects to nobody.
transfer() {
  local tries=0 idle
  idle=$(lesser 60 "$plan_wait")
  while :; do
    tries=$((tries + 1))
    if [ -n "$server" ]; then
      fetch "$1" "$2" "$3" "$4" --max-redirs 0 --speed-limit 1 --speed-time "$idle"
    else
      fetch "$1" "$2" "$3" "$4" --location --max-redirs 5 --speed-limit 1 --speed-time "$idle"
    fi
    case $answer in
      200) return ;;
      000 | 408 | 429 | 5??) [ "$tries" -lt 3 ] || break ;;
      *) break ;;
    esac
    sleep "$((tries * 2))"
  done
  fail download_failed "${2##*/} could not be downloaded: ${answer#000} $(reason)"
}

# The identity is put together here: no server says who has to have signed.
verify() {
  local file=$1 release=$2 signer=$3 name=$4 mirror='' code=0 refusal whom="the release workflow for v$2"
  # The server mirrors Sigstore's keys. A verifier from another bundle may not know that.
  [ -n "$trusted_root$verifier" ] || mirror=$server
  set -- ${mirror:+--tuf-cache "$work/tuf" --server "$mirror" ${ca_file:+--ca-file "$ca_file"} ${proxy:+--proxy "$proxy"}} \
    ${trusted_root:+--trusted-root "$trusted_root"}
  if [ "$signer" != own ]; then
    set -- "$@" --issuer https://token.actions.githubusercontent.com --identity-regexp \
      "^https://github\\.com/open-telemetry/opentelemetry-collector-releases/\\.github/workflows/$signer\\.yaml@refs/tags/v$(
        printf '%s' "$release" | sed 's/\./\\./g'
      )\$"
  elif [ -n "$distribution_key" ]; then
    whom="the key of $own_distribution"
    set -- --public-key "$work/distribution.pub"
  else
    whom="the identity of $own_distribution"
    set -- "$@" --any-tag --issuer "$distribution_issuer" --identity-regexp "$distribution_identity"
  fi
  # The braces also capture what the shell says about a killed program.
  {
    "$work/myriarch-updater/bin/myriarch-updater" verify-bundle --artifact "$file" \
      --bundle "$file.sigstore.json" --version "$release" "$@" || code=$?
  } >"$work/verdict" 2>&1
  # The exit code is not enough: the dynamic linker and Java also exit with 1.
  refusal=$(sed -n '/^refused: /{p;q;}' "$work/verdict" | cut -c1-300)
  [ -z "$refusal" ] || fail signature_invalid "$name was not signed by $whom: $refusal"
  [ "$code" = 0 ] && grep -q '^verified: ' "$work/verdict" || fail sigstore_verifier_failed \
    "the signature of $name was not checked, so nothing was installed: $(verifier_advice "$code"). The verifier exited with $code: $(head -n 4 "$work/verdict" | tr '\n' ' ' | cut -c1-600)"
  say "verified $name"
}

# What to do about a verifier that exited with $1 and gave no result.
verifier_advice() {
  local needs host
  needs=$(head -n 1 "$(dirname "${verifier:-$bundle/myriarch-updater}")/REQUIREMENTS" 2>/dev/null || :)
  host="$(uname -m), $(getconf GNU_LIBC_VERSION 2>/dev/null || echo unknown C library)${needs:+; $needs}"
  case $1:$(head -n 20 "$work/verdict") in
    '1:myriarch-updater: '*) echo "correct what the verifier reports, and run the installer again" ;;
    *GLIBC* | *'cannot open shared object'*)
      echo "the verifier needs other system libraries than this host has ($host); use an archive that was built with Temurin 25" ;;
    126:*'Permission denied'* | 126:*'not permitted'* | *'failed to map segment'*)
      echo "allow programs to run in $home; check for a noexec mount, SELinux and fapolicyd" ;;
    12[67]:* | *'Syntax error'*) echo "use the archive for the architecture and C library of this host ($host)" ;;
    137:* | 143:*) echo "the verifier was killed; check free memory and the kernel log, and run the installer again" ;;
    *) echo "check free memory, ulimit and JAVA_TOOL_OPTIONS, and that the archive is for this host ($host)" ;;
  esac
}

# Only the program, as a stream: an archive decides neither where a file goes nor what it is. The
# signature does not say which file of a release it is for, so the program has to tell its version.
# $1: its name in the archive; on the host it is otelcol-contrib in every distribution.
unpack_collector() {
  tar -xzOf "$work/collector.tar.gz" "$1" 2>"$work/tar.log" |
    head -c "$MOST_DOWNLOAD_BYTES" >"$work/collector" || :
  [ -s "$work/collector" ] || fail archive_invalid "the collector archive does not contain $1"
  chmod 755 "$work/collector"
  "$work/collector" --version >"$work/version" 2>&1 ||
    fail archive_invalid "the collector does not run on this host: $(head -n 1 "$work/version" | cut -c1-200)"
  tr ' ' '\n' <"$work/version" | grep -Fqx -e "$collector_version" -e "v$collector_version" ||
    fail archive_invalid "the collector identifies as $(head -n 1 "$work/version" | cut -c1-100), not $collector_version"
  check_extensions
}

# The supervisor adds opamp to every configuration, and health.yaml adds health_check.
check_extensions() {
  local need
  if ! "$work/collector" components >"$work/components" 2>/dev/null || ! grep -q '^extensions:' "$work/components"; then
    say "the collector does not list its components, so its extensions were not checked"
    return
  fi
  awk '/^[^ -]/ { section = $1 } section == "extensions:" && $2 == "name:" { print $3 }' "$work/components" >"$work/extensions"
  for need in 'opamp, which the supervisor needs' 'health_check, which installed hosts need'; do
    grep -qx "${need%%,*}" "$work/extensions" ||
      fail archive_invalid "the collector contains no extension $need: add it to the build"
  done
}

# The marker that the updater reads, too. $1: folder, $2: program, $3: version, $4: hash of the
# archive, $5: the version before.
write_marker() {
  printf '{"format":1,"version":"%s","archiveSha256":"%s","binarySha256":"%s","previousVersion":"%s","installedAt":"%s","source":"package"}\n' \
    "$3" "$4" "$(hash_of "$2")" "$5" "$(date -u +%Y-%m-%dT%H:%M:%SZ)" >"$1/install.json"
}

install_packages() {
  [ "$new_collector" = 0 ] ||
    affecting supervisor change "install collector $collector_version" activate_collector
  install_supervisor
  install_updater
  [ "$dry_run" = 1 ] || [ -x "$supervisor_home/opampsupervisor" ] ||
    fail supervisor_missing "$supervisor_home/opampsupervisor is missing"
}

activate_collector() {
  local versions=$collector_home/versions before folder
  before=$(readlink "$collector_home/current" 2>/dev/null | sed 's|^versions/||')
  folder=$work/version-folder
  mkdir -p "$folder" "$versions" &&
    mv "$work/collector" "$folder/otelcol-contrib" &&
    write_marker "$folder" "$folder/otelcol-contrib" "$collector_build" \
      "$(hash_of "$work/collector.tar.gz")" "$before" &&
    rm -rf "${versions:?}/$collector_build" &&
    mv "$folder" "$versions/$collector_build" &&
    ln -s "versions/$collector_build" "$work/current" &&
    mv -T "$work/current" "$collector_home/current" || return
  # The updater keeps two versions as well.
  for folder in "$versions"/*; do
    case ${folder##*/} in "$collector_build" | "$before") ;; *) rm -rf "$folder" ;; esac
  done
}
