#!/bin/sh
# LoadCredential= accepts a directory since systemd 251. For older versions, this script writes a drop-in with one line
# for each file. The credentials get the same names, and links and hidden files are skipped too.
set -eu
secrets=/etc/myriarch/secrets
drop_in=/run/systemd/system/myriarchd.service.d/00-credentials.conf

if [ ! -d "$secrets" ] && [ ! -e /etc/myriarch/myriarch.yaml ]; then
  # systemd's own error names no file. The last field shows the message in "journalctl -u myriarchd".
  printf '%s\n' 'MESSAGE=the server is not set up; run: myriarchd init' PRIORITY=3 SYSLOG_IDENTIFIER=myriarchd \
    OBJECT_SYSTEMD_UNIT=myriarchd.service | logger --journald
fi

version=$(systemctl --version | sed -n '1s/^systemd \([0-9]*\).*/\1/p')
if [ "$version" -ge 247 ] && [ "$version" -le 250 ] && [ -d "$secrets" ]; then
  wanted=$(
    printf '%s\n' '[Service]' 'LoadCredential='
    cd "$secrets"
    # A unit file gives a meaning to the other characters.
    LC_ALL=C find . -type f ! -path '*/.*' ! -path '*[!A-Za-z0-9._@+=,/-]*' | LC_ALL=C sort | while IFS= read -r file; do
      echo "LoadCredential=secrets$(echo "${file#.}" | tr / _):$secrets${file#.}"
    done
  )
  [ "$wanted" != "$(cat "$drop_in" 2>/dev/null)" ] || exit 0
  mkdir -p "${drop_in%/*}"
  echo "$wanted" >"$drop_in"
else
  [ -e "$drop_in" ] || exit 0
  rm "$drop_in"
fi
systemctl daemon-reload
