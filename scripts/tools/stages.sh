# shellcheck shell=bash
# Runs the stages of scripts/test and scripts/check. The stage NAME is the function stage_NAME, and its output goes to
# $logs/NAME.log. A stage starts when the cores that it needs are free. The first failure stops all stages, unless
# keep_going is set. Source it after lib.sh, in the root of the checkout.

logs=target/${0##*/}-logs
reports=target/surefire-reports
stages=()
stage_pids=()
stage_cores=()

progress() {
  printf '%5s %s\n' "$(minutes "$SECONDS")" "$1" >&3
}

# Sets cores, removes the logs and reports of the last run, and makes sure that no stage outlives the script.
begin_run() {
  # At most four by default: each test JVM has a PostgreSQL and up to 1 GiB of heap.
  cores=${MYRIARCH_TEST_CORES:-$(node -p 'String(Math.min(4, os.availableParallelism()))')}
  [[ $cores =~ ^[1-9][0-9]?$ ]] || fail "MYRIARCH_TEST_CORES is \"$cores\"; set it to a number from 1 to 99"
  rm -rf "$logs" "$reports"
  mkdir -p "$logs" "$reports"
  exec 3>&1
  trap stop_stages EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
}

# True while the stage with the index $1 runs.
is_running() {
  [ ! -f "$logs/${stages[$1]}.passed" ] && kill -0 "${stage_pids[$1]}" 2>/dev/null
}

stop_stages() {
  local index stopped='' group deadline=$((SECONDS + 15))
  for ((index = 0; index < ${#stages[@]}; index++)); do
    # An interrupted apt-get leaves packages half installed.
    if is_running "$index" && [ "${stages[index]}" != "${uninterruptible:-}" ]; then
      kill -- "-${stage_pids[index]}" || true
      stopped+=" ${stage_pids[index]}"
    fi
  done
  wait
  # A test JVM stops its PostgreSQL and servers before it exits.
  for group in $stopped; do
    while [ "$SECONDS" -lt "$deadline" ] && kill -0 -- "-$group"; do sleep 0.2; done
  done
} 2>/dev/null

# Sets running and failed to the names of those stages, and busy_cores. A stage that was killed has failed.
read_stages() {
  local index
  running='' failed='' busy_cores=0
  for ((index = 0; index < ${#stages[@]}; index++)); do
    if is_running "$index"; then
      running+=" ${stages[index]}"
      busy_cores=$((busy_cores + stage_cores[index]))
    elif [ ! -f "$logs/${stages[index]}.passed" ]; then
      failed+=" ${stages[index]}"
    fi
  done
}

# Waits until the command $@ is true. Exits with the summary if a stage fails meanwhile.
wait_until() {
  while read_stages; do
    [ -z "$failed" ] || [ -n "${keep_going:-}" ] || exit_with_summary
    if "$@"; then return 0; fi
    # Each poll starts a process, which adds up over a long run.
    if [ "$SECONDS" -lt 60 ]; then sleep 0.2; else sleep 1; fi
  done
}

has_free_cores() {
  [ "$busy_cores" = 0 ] || [ $((busy_cores + $1)) -le "$cores" ]
}

has_ended() {
  [[ "$running " != *" $1 "* ]]
}

# Starts the stage $1 in a process group of its own, once $2 cores are free. It prints its result as soon as it ends.
start() {
  local started status
  wait_until has_free_cores "$2"
  started=$SECONDS
  progress "$1: started"
  : >"$logs/$1.log"
  set -m
  (
    set +m +e
    # Not "... || status=$?": inside of such a list, bash ignores "set -e".
    (
      set -e
      "stage_${1//-/_}"
    ) >"$logs/$1.log" 2>&1
    status=$?
    if [ "$status" = 0 ]; then
      progress "$1: passed in $(minutes $((SECONDS - started)))"
      touch "$logs/$1.passed"
    else
      tail -n 40 "$logs/$1.log" | cut -c 1-300 | sed 's/^/      | /'
      progress "$1: FAILED after $(minutes $((SECONDS - started))); the output is in $logs/$1.log"
    fi
  ) </dev/null &
  set +m
  stages+=("$1")
  stage_pids+=("$!")
  stage_cores+=("$2")
}

# Waits for the stage $1, whose result the next stages need. Its failure stops the run, also with keep_going.
require() {
  wait_until has_ended "$1"
  [[ "$failed " != *" $1 "* ]] || exit_with_summary
}

# Waits for all stages, and exits with the summary.
end_run() {
  wait_until has_free_cores "$cores"
  exit_with_summary
}

exit_with_summary() {
  [ -z "$running" ] || progress "stopping:$running"
  stop_stages
  [ -n "$failed" ] || progress "all stages passed"
  echo
  cat "$logs"/*.log >"$logs/all.txt"
  # shellcheck disable=SC2086,SC2154 # one argument for each stage; lib.sh sets root
  exec "$root/scripts/tools/check-report" "$logs/all.txt" "$reports" $failed
}

# Copies Maven's output for the group $1 of $2 classes. Reports each failed class at once, and the progress once a minute.
report_classes() {
  local line ended=0 reported=$SECONDS
  while IFS= read -r line; do
    printf '%s\n' "$line"
    [[ $line == *'Tests run: '*' -- in '* ]] || continue
    ended=$((ended + 1))
    if [[ $line == *'<<< '* ]]; then
      progress "$1: a test failed in ${line##* in }"
    elif [ $((SECONDS - reported)) -ge 60 ]; then
      reported=$SECONDS
      progress "$1: $ended of $2 classes"
    fi
  done
}

# Runs the group $1 of scripts/tools/list-tests in $2 JVMs; if tier_part is set, only that part's classes. A failed
# test is run up to $3 more times. $4 is an option for Maven.
run_java_tests() {
  local list=$PWD/$logs/$1.classes reruns=${3:-0} failure_limit=1 class missing=''
  # Surefire reruns after a JVM's last class, so a failure is not final before then.
  [ -z "${keep_going:-}" ] && [ "$reruns" = 0 ] || failure_limit=0
  scripts/tools/list-tests "$1" ${tier_part:+"$tier_part"} >"$list"
  # The time limit ends a JVM that hangs where JUnit's timeouts do not apply, such as in a static initializer.
  maven surefire:test "-DtempDir=surefire-$1" "-Dsurefire.includesFile=$list" "-DtestForks=$2" -Dsurefire.timeout=2700 \
    "-Dsurefire.rerunFailingTestsCount=$reruns" "-Dsurefire.skipAfterFailureCount=$failure_limit" ${4:+"$4"} 2>&1 |
    report_classes "$1" "$(grep -c . "$list")"
  while read -r class; do
    [ -f "$reports/TEST-$class.xml" ] || missing+=" $class"
  done <"$list"
  [ -z "$missing" ] || fail "these test classes did not run:$missing"
}
