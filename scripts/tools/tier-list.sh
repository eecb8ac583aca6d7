# shellcheck shell=bash disable=SC2154 # lib.sh sets root
# Reads .ci/tiers. Source it after lib.sh.

# Prints "PART KEYWORD VALUE" for each line of the list. Fails on a line that it does not know.
tier_lines() {
  awk '
    /^ *(#|$)/ { next }
    /^\[[a-z0-9-]+\]$/ && !seen[$0]++ { part = substr($0, 2, length($0) - 2); next }
    part != "" && /^(check|integration|scenarios|changed|tools|run) [^ ]/ { print part, $0; next }
    { printf "%s:%d: expected a new [part], or a keyword from the header with a value: %s\n", FILENAME, FNR, $0 >"/dev/stderr"; exit 1 }
  ' "$root/.ci/tiers"
}

# Prints the names of the parts, in the order of the list.
tier_parts() {
  tier_lines | cut -d' ' -f1 | uniq
}

# Prints the values of the keyword $2 in the part $1, one line for each.
tier_values() {
  tier_lines | sed -n "s/^$1 $2 //p"
}

need_part() {
  local parts
  parts=$(tier_parts) || exit
  grep -qxF -- "$1" <<<"$parts" || fail "there is no part \"$1\"; .ci/tiers has: $(xargs <<<"$parts")"
}
