#!/bin/sh
# The bootstrap script, which the command for a Linux host contains, or downloads and verifies.
# It can stand between single quotes, so it has none. The server leaves these
# comments out, and sets server_ca to the certificates of install.caFile. The arguments are:
#   $1 address of the server     $2 name of the bundle       $3 its SHA-256
#   $4 protocols for curl        $5 file with the token; empty: it comes from the standard input
#   $6 file with the CA of the server, or empty              the rest: options of the installer
# The token is in no argument and in no variable of the environment: read and printf are built in.
set -u
umask 077
LC_ALL=C
fail() {
  printf "ERROR [%s] %s\n" "$2" "$3" >&2
  exit "$1"
}
[ "$(id -u)" = 0 ] || fail 10 privilege_required "run this command as root"
for tool in curl tar gzip sha256sum mktemp bash; do
  command -v "$tool" >/dev/null || fail 11 tool_missing "$tool is missing: install it and run the command again"
done
server=$1 bundle=$2 sha256=$3 protocols=$4 file=$5 ca=$6
shift 6
# The download of the installer needs these options of the installer too.
before="" proxy="" cert="" key=""
for value in "$@"; do
  case $before in
    --proxy) proxy=$value ;;
    --client-cert) cert=$value ;;
    --client-key) key=$value ;;
  esac
  before=$value
done
dir=$(mktemp -d /root/myriarch-install.XXXXXXXXXX) || fail 16 directory_unsafe "cannot create a private directory under /root"
trap "rm -rf \"\$dir\"" EXIT
trap "exit 129" HUP
trap "exit 130" INT
trap "exit 143" TERM
if [ -z "$ca" ] && [ -n "${server_ca:-}" ]; then
  ca=$dir/ca.pem
  printf "%s" "$server_ca" >"$ca"
fi
token=
if [ -n "$file" ]; then
  [ -r "$file" ] || fail 15 file_unreadable "there is no file $file with the enrollment token"
  # Without a byte order mark, CR, and the zero bytes of UTF-16.
  token=$(head -c 65536 "$file" | tr -d "\000\r\357\273\277\376\377" | head -n 1)
else
  if [ -t 0 ]; then
    trap "stty echo; rm -rf \"\$dir\"" EXIT
    stty -echo
    printf "Enrollment token: "
    # A paste of the command can end with an empty line.
    while [ -z "$token" ]; do read -r token || break; done
    stty echo
    echo
  else
    IFS= read -r token || :
  fi
  file=$dir/token
  printf "%s\n" "$token" >"$file"
fi
case $token in
  "") fail 12 option_missing "the enrollment token is empty: run the command again with one" ;;
  @@*) fail 12 option_missing "the command has no enrollment token: replace the placeholder with one" ;;
  *[!A-Za-z0-9_.~+/=-]*) fail 13 option_invalid "the enrollment token contains an invalid character" ;;
esac
printf "Getting the installer from %s\n" "$server"
status=$(printf "header = \"Authorization: Bearer %s\"\n" "$token" |
  curl -fsSg --retry 3 --proto "$protocols" --tlsv1.2 ${ca:+--cacert "$ca"} -K - -o "$dir/$bundle" \
    ${proxy:+--proxy "$proxy" --noproxy ""} ${cert:+--cert "$cert"} ${key:+--key "$key"} \
    -w "%{http_code}" "$server/api/v1/install/bundles/$bundle")
[ "$?" != 60 ] ||
  fail 30 download_failed "the certificate of $server was not verified, so the token was not sent: check its names and install.caFile on the server"
case $status in
  200) ;;
  401) fail 30 download_failed "the server rejected the enrollment token: create a new one" ;;
  503) fail 30 download_failed "the server is unavailable (status 503), as it is until a restore has been reviewed: see its log" ;;
  *) fail 30 download_failed "the installer could not be downloaded from $server (status $status)" ;;
esac
printf "%s  %s\n" "$sha256" "$dir/$bundle" | sha256sum -c - >/dev/null 2>&1 ||
  fail 31 checksum_mismatch "the installer does not match the checksum in this command: copy the command again"
installer=$dir/bundle/deploy/scripts/install-linux.sh
mkdir "$dir/bundle"
tar -xzf "$dir/$bundle" -C "$dir/bundle" || fail 32 archive_invalid "the installer archive cannot be unpacked"
[ -f "$installer" ] || fail 32 archive_invalid "the archive has no installer for Linux"
bash "$installer" --server "$server" --token-file "$file" ${ca:+--ca-file "$ca"} "$@" </dev/null
exit "$?"
