# shellcheck shell=dash
# Asks the server whether a fleet matches the pods that Helm is about to create. COMMAND is a supervisor that is
# configured for the server's dry run, so the question has the pods' attributes, token and certificates.
# Usage: sh fleet-check.sh warn|fail WORKLOAD COMMAND...
policy=$1 workload=$2
shift 2
log=/tmp/supervisor.log
answered='dry run: |Failed to connect|invalid response from server'

# Sets answer to what the server says, or to the supervisor's last error.
ask() {
  local supervisor waited=0
  : >$log
  "$@" >>$log 2>&1 &
  supervisor=$!
  while [ $waited -lt 60 ] && kill -0 $supervisor 2>/dev/null && ! grep -qE "$answered" $log; do
    sleep 1
    waited=$((waited + 1))
  done
  answer=$(sed -n 's/.*"dry run: \([^"]*\)".*/\1/p' $log | head -n 1)
  [ -n "$answer" ] || answer="the server gave no response: $({ grep -E "$answered" $log || tail -n 1 $log; } |
    sed 's/^{.*"msg":"//; s/,"stacktrace":.*//; s/","error":"/: /; s/"}\{0,1\}$//; s/\\"/"/g; q')"
  kill -INT $supervisor 2>/dev/null
  wait $supervisor
}

# A fleet that was pushed a moment ago arrives with the server's next poll of Git.
deadline=$(($(date +%s) + 90))
while :; do
  ask "$@"
  case $answer in
    'a fleet matches'*)
      echo "$workload: a fleet matches its pods"
      exit 0
      ;;
    *'server: 404'*)
      echo "$workload: not checked, because the server has no dry run at this endpoint: it is older than the chart, or the endpoint is wrong"
      exit 0
      ;;
  esac
  if [ "$policy" = warn ] || [ "$(date +%s)" -ge $deadline ]; then break; fi
  sleep 5
done

case $answer in
  *fleet*)
    advice="Push one fleet whose selector matches some of: $(sed -n '/non_identifying_attributes:/,/^storage:/{
      /{env:/d; s/"//g; s/^      \([^ ]*\): /\1=/p
    }' /etc/collector/config/supervisor.yaml | awk '{ printf "%s%s", (NR > 1 ? ", " : ""), $0 }')"
    ;;
  *) advice="Check the values endpoint, token, ca and clientCertificate, and the server's Git source" ;;
esac
# One line, because Helm quotes the log.
echo "$workload: its pods cannot become ready, and --wait cannot succeed: $answer. $advice"
[ "$policy" = warn ]
