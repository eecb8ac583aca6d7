# shellcheck shell=bash
# Runs the stages of scripts/test and scripts/check. The stage NAME is the function stage_NAME, and its output goes to
# $logs/NAME.log. Source it after lib.sh, in the root of the checkout.

logs=target/${0##*/}-logs
stages=()
stage_pids=()

progress() {
  printf '%2d:%02d %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$1"
}

# Removes the logs and reports of the last run, and makes sure that no stage outlives the script.
begin_run() {
  rm -rf "$logs" target/surefire-reports
  mkdir -p "$logs"
  trap stop_stages EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
}

stop_stages() {
  local job
  for job in $(jobs -pr); do
    # An interrupted apt-get leaves packages half installed.
    [ "$job" = "${uninterruptible:-}" ] || kill -- "-$job" 2>/dev/null || true
  done
  wait
}

# Starts the stage $1 in a process group of its own. It prints its result as soon as it ends.
start() {
  progress "$1: started"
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
      touch "$logs/$1.passed"
      progress "$1: passed"
    else
      tail -n 40 "$logs/$1.log" | cut -c 1-300 | sed 's/^/      /'
      progress "$1: FAILED; the output is in $logs/$1.log"
    fi
  ) </dev/null &
  set +m
  stages+=("$1")
  stage_pids+=("$!")
}

# Waits for the stages $@, which have been started. A failed stage does not stop the others.
await() {
  local index
  for index in "${!stages[@]}"; do
    [[ " $* " != *" ${stages[index]} "* ]] || wait "${stage_pids[index]}" || true
  done
}

run() {
  start "$1"
  await "$1"
}

# Waits for all stages, prints the summary, and fails unless each of them passed.
end_run() {
  local stage failed=''
  await "${stages[@]}"
  for stage in "${stages[@]}"; do
    [ -f "$logs/$stage.passed" ] || failed+=" $stage"
  done
  echo
  cat "$logs"/*.log >"$logs/all.txt"
  scripts/tools/check-report "$logs/all.txt" target/surefire-reports || failed+=" skips"
  [ -z "$failed" ] || fail "failed:$failed; the output is in $logs"
  progress "passed: ${stages[*]}"
}

# Runs the group $1 of scripts/tools/list-tests in $2 JVMs, with the Maven options $3...
run_java_tests() {
  local list=$PWD/$logs/$1.classes class missing=''
  scripts/tools/list-tests "$1" >"$list"
  # The time limit ends a JVM that hangs where JUnit's timeouts do not apply, such as in a static initializer.
  maven surefire:test "-DtempDir=surefire-$1" "-Dsurefire.includesFile=$list" "-DtestForks=$2" \
    -Dsurefire.timeout=2700 "${@:3}"
  while read -r class; do
    [ -f "target/surefire-reports/TEST-$class.xml" ] || missing+=" $class"
  done <"$list"
  [ -z "$missing" ] || fail "these test classes did not run:$missing"
}
