# Stand-ins for the images of others, since the sandbox reaches no registry. The programs in them are real, and lie
# where the published images have them. Each function prints an archive that engines load.

# Folder $1 as the image $2 with the settings $3.
image_of() {
  local parts=$1.image
  mkdir "$parts"
  tar -C "$1" --numeric-owner -cf "$parts/layer.tar" .
  printf '{"architecture":"%s","os":"linux","config":%s,"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \
    "$machine" "$3" "$(openssl dgst -sha256 -r "$parts/layer.tar" | cut -d' ' -f1)" >"$parts/config.json"
  printf '[{"Config":"config.json","RepoTags":["%s"],"Layers":["layer.tar"]}]' "$2" >"$parts/manifest.json"
  tar -C "$parts" -b 1 -c manifest.json config.json layer.tar
}

libraries_of() { ldd "$@" | sed -n 's/^\t[^/]*\(\/[^ ]*\) (0x.*/\1/p' | sort -u; }

# Makes folder $1 look like Alpine: a BusyBox that needs its loader and libraries, all of which are in /lib.
like_alpine() {
  local busybox tool
  busybox=$(command -v busybox)
  mkdir -p "$1"/{bin,lib,etc,usr/local/bin}
  libraries_of "$busybox" | xargs cp -L -t "$1/lib"
  LC_ALL=C sed 's|/lib64/ld-linux|/lib///ld-linux|' "$busybox" >"$1/bin/busybox"
  chmod 755 "$1/bin/busybox"
  for tool in sh cp sleep awk cat date grep head sed tail; do ln -s /bin/busybox "$1/bin/$tool"; done
}

pause_image() {
  like_alpine images/pause
  image_of images/pause "$1" '{"User":"65535","Entrypoint":["/bin/sleep","86400"]}'
}

supervisor_image() {
  like_alpine images/supervisor
  cp "$peers/opampsupervisor-0.164.1" images/supervisor/usr/local/bin/opampsupervisor
  # The published one is static; one that was built beside a C compiler is not.
  ln -s lib images/supervisor/lib64
  echo 'opampsupervisor:x:10001:10001::/:/bin/false' >images/supervisor/etc/passwd
  image_of images/supervisor "$1" '{"User":"opampsupervisor","Env":["PATH=/usr/local/bin:/bin"],"Entrypoint":["opampsupervisor"]}'
}

# $2 is another collector of scripts/tools/peers than the smallest.
collector_image() {
  install -D "$peers/${2:-otelcol-0.164.0}" images/collector/otelcol-contrib
  install -D -m 644 {,images/collector}/etc/ssl/certs/ca-certificates.crt
  image_of images/collector "$1" '{"User":"10001:10001","Entrypoint":["/otelcol-contrib"]}'
}

postgres_image() {
  local system=images/postgres home=${postgres_bin%/bin}
  mkdir -p $system/{etc,lib}
  install -d -o 999 $system/{tmp,var/lib/postgresql,var/run/postgresql}
  cp -RL --parents /bin/sh "$postgres_bin"/{postgres,initdb,pg_isready} "$home"/lib/*.so "${home/lib/share}" /usr/share/zoneinfo/{UTC,Etc} $system
  rm -f "$system$home/lib/llvmjit.so"
  # The image has no ld.so.cache, so the loader finds a library only in a default directory.
  libraries_of /bin/sh "$system$postgres_bin"/* | xargs cp -L -t $system/lib
  ln -s lib $system/lib64
  echo 'postgres:x:999:999::/var/lib/postgresql:/bin/sh' >$system/etc/passwd
  cat >$system/start <<'END'
set -e
export PGDATA=/var/lib/postgresql/data
if [ ! -s $PGDATA/PG_VERSION ]; then
  echo "$POSTGRES_PASSWORD" >/tmp/password
  initdb -U "$POSTGRES_USER" -A scram-sha-256 --pwfile /tmp/password -E UTF8 --no-locale --no-sync
  echo "host all all all scram-sha-256" >>$PGDATA/pg_hba.conf
  echo "CREATE DATABASE $POSTGRES_DB" | postgres --single -j postgres
fi
exec postgres -h '*'
END
  image_of $system "$1" '{"User":"999","Env":["PATH='"$postgres_bin"':/bin"],"Entrypoint":["/bin/sh","/start"],"StopSignal":"SIGINT"}'
}
