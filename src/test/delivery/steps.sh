# What all parts of scripts/checks/delivery say and ask.

# Says what was checked; the check before it has to have failed the script otherwise.
ok() { echo "ok - $1 ($SECONDS s)"; }

# Starts a program that runs until the sandbox ends.
daemon() { "$@" >"$work/$(basename "$1").log" 2>&1 & }

# Repeats a command until it succeeds; $1 is what that means.
await() {
  local what=$1 deadline=$((SECONDS + 300))
  shift
  until "$@" >"$work/awaited" 2>&1; do
    [ $SECONDS -lt $deadline ] || fail "it did not happen that $what: $(tail -5 "$work/awaited")"
    sleep "${pause:-1}"
  done
}

# The command has to print exactly $1.
prints() {
  local said
  said=$("${@:2}") || return
  [ "$said" = "$1" ] || { echo "\"${*:2}\" printed \"$said\" and not \"$1\"" >&2; return 1; }
}

# The command has to print something that matches $1.
mentions() {
  local said
  said=$("${@:2}" 2>&1) && grep -q -- "$1" <<<"$said" && return
  echo "\"${*:2}\" failed or did not mention \"$1\": $(tail -20 <<<"$said")" >&2
  return 1
}

# The command has to fail with the sentence $1.
refused() {
  local said
  ! said=$("${@:2}" 2>&1) || fail "not refused: ${*:2}"
  grep -q -- "$1" <<<"$said" || fail "refused without \"$1\": $said"
}

# Prints block number $3 in the language $2 of the page $1 in docs/operate, with the version of this build.
block() {
  awk -v language="$2" -v wanted="$3" '
    inside && $1 == "```" { exit }
    inside { print substr($0, indent) }
    $1 == "```" language && ++seen == wanted { inside = 1; indent = index($0, "`") }
    END { exit !inside }' "$root/docs/operate/$1" |
    sed -E "/\.(tar\.gz|deb|rpm)/s/VERSION/$(build_version)/g; s/VERSION/$version/g; s/amd64/$machine/g"
}

# Runs the commands in block $2 of the page $1, by the shell that follows or by bash. A script of sed in $edit
# changes them first.
follow() {
  local commands
  commands=$(block "$1" sh "$2" | sed "${edit:-}") || fail "$1 has no block $2 of commands"
  echo "$2" >>"$work/followed-${1##*/}"
  "${@:3}" bash -euo pipefail -c "$commands"
}

followed_all_of() {
  [ "$(sort -u "$work/followed-${1##*/}" | wc -l)" = "$(grep -cE '^ *```(sh|console)$' "$root/docs/operate/$1")" ] ||
    fail "docs/operate/$1 has commands that no check runs"
  ok "every block of commands in $1 was run"
}

# Signs in at the server $1 as its first administrator, who says the JSON $2; $3 is another way to sign in.
sign_in() {
  server=$1
  curl -fsS -m 60 -c "$work/cookies" --json "$2" "$server/api/v1/auth/${3:-bootstrap-login}" >/dev/null
}

# Prints what the filter $2 of jq makes of the answer to path $1.
api() { curl -fsS -m 60 -b "$work/cookies" "$server/api/v1$1" | jq -r "$2"; }
