# What a company has before myriarch comes: an authority, PostgreSQL, a Git server and a proxy. All are real.

postgres_bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -1)

# Writes ca.crt, and tls.crt and tls.key for every name below example.com.
make_certificates() {
  local new=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90)
  "${new[@]}" -subj /CN=company -keyout ca.key -out ca.crt 2>openssl.log
  "${new[@]}" -subj /CN=example.com -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key \
    -addext 'subjectAltName=DNS:*.example.com' -addext basicConstraints=CA:FALSE 2>openssl.log
  export CURL_CA_BUNDLE=$work/ca.crt
}

sql() { "$postgres_bin/psql" -qAt -v ON_ERROR_STOP=1 -h /run/postgresql -U postgres "$@"; }

start_postgres() {
  install -d -o postgres postgres /run/postgresql
  runuser -u postgres -- "$postgres_bin/initdb" -D postgres --no-sync -E UTF8 --no-locale \
    --auth-local=trust --auth-host=scram-sha-256 >/dev/null
  install -o postgres -m 600 tls.key postgres/server.key
  install -o postgres tls.crt postgres/server.crt
  echo "hostssl all all all scram-sha-256" >>postgres/pg_hba.conf
  runuser -u postgres -- "$postgres_bin/pg_ctl" -D postgres -l postgres/log -o "-h '*' -l -F" start >/dev/null
}

create_database() { sql -c "CREATE USER myriarch PASSWORD 'PASSWORD'" -c "CREATE DATABASE myriarch OWNER myriarch"; }

# A pooler at port 6432, in the mode that the server cannot work with.
start_pooler() {
  cat >pgbouncer.ini <<END
[databases]
myriarch = host=/run/postgresql user=myriarch
[pgbouncer]
listen_addr = *
unix_socket_dir =
auth_type = any
pool_mode = transaction
ignore_startup_parameters = extra_float_digits
END
  daemon pgbouncer -u postgres pgbouncer.ini
}

# Serves folder $1 as platform/fleet.git, and passes myriarch.example.com on to the service of the chart as an ingress
# controller would.
start_web() {
  mkdir -p git/platform
  cp -R "$1" git/platform/fleet.git
  git -C git/platform/fleet.git init -qb main
  git -C git/platform/fleet.git add .
  git -C git/platform/fleet.git -c user.name=Ada -c user.email=ada@example.com commit -qm "the first fleet"
  daemon fcgiwrap -c 2 -s unix:/run/git.socket
  cp "$root/src/test/delivery/nginx.conf" .
  daemon nginx -p "$work" -c "$work/nginx.conf"
}
