# shellcheck shell=dash
# Runs beside the supervisor, with its account. It limits the collector's log, and restarts the service
# when the collector exits on a damaged queue file, because the files are checked at each start.
# Usage: sh collector-watch.sh SUPERVISOR_PID STORAGE_DIRECTORY SECONDS

log=$2/agent.log
restarted=$2/restarted-for-storage
limit_kib=10240

# The collector keeps the file open. Under older supervisors it goes on at its old offset, which
# leaves a hole, so the limit is on disk usage. On a full disk the copy fails, and the log is emptied.
rotate_log() {
  usage=$(du -k "$log")
  [ "${usage%%[!0-9]*}" -gt "$limit_kib" ] || return 0
  tail -c "$((limit_kib * 1024))" "$log" >"$log.1"
  true >"$log"
}

has_storage_crash() {
  tail -c 65536 "$log" |
    grep -Eaq '^go\.etcd\.io/bbolt[./]|^Error: .*: (invalid database|checksum error|file size too small|incompatible value)'
}

# The log can contain any sender's text, so it never stops a collector that runs. The supervisor's
# only children are the collector and this script.
collector_runs() {
  grep -ls "^PPid:[[:space:]]*$1\$" /proc/[0-9]*/status | grep -qv "^/proc/$$/"
}

while sleep "$3" && kill -0 "$1" 2>/dev/null; do
  [ -f "$log" ] || continue
  # At most every ten minutes, so that a fault which the check cannot repair stays visible.
  if has_storage_crash && ! collector_runs "$1" &&
    [ -z "$(find "$restarted" -mmin -10 2>/dev/null)" ] && touch "$restarted"; then
    echo 'the collector has exited on a damaged file of file_storage; restarting the service to check the files'
    kill -INT "$1"
    exit
  fi
  rotate_log
done
