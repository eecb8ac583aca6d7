# shellcheck shell=bash
# The supported systems and versions of the build tools. Each check fails with one line that says what to install.
# lib.sh sources this file.

# Prints how to install $1 on this system. Not apt-get for the JDK and Node: many distributions have older ones.
install_advice() {
  case $(uname -s):$1 in
    Darwin:jdk) echo "brew install openjdk@25" ;;
    Darwin:postgresql) echo "brew install postgresql@18" ;;
    Darwin:*) echo "brew install $1" ;;
    *:jdk) echo "https://adoptium.net/installation" ;;
    *:node) echo "https://nodejs.org/en/download" ;;
    *:maven) echo "https://maven.apache.org/install.html" ;;
    *) if command -v apt-get >/dev/null; then echo "apt-get install $1"; else echo "your system's package of $1"; fi ;;
  esac
}

# Fails when the command $1 is missing. $2 says how to install it, if the package has another name.
need() {
  command -v "$1" >/dev/null || fail "$1 is missing; install it: ${2:-$(install_advice "$1")}"
}

is_windows() {
  case $(uname -s) in MINGW* | MSYS* | CYGWIN*) return 0 ;; esac
  return 1
}

need_supported_system() {
  local found
  found=$(uname -s)
  case $found in
    Linux) return ;;
    Darwin)
      # "readlink -f" exists since 12.3.
      found="macOS $(sw_vers -productVersion)"
      case ${found#* }. in 1[01].* | 12.[0-2].*) ;; *) return 0 ;; esac
      ;;
  esac
  fail "$found is not supported; use Linux, macOS 12.3 or newer, or WSL 2 on Windows"
}

# Prints the major version of the JDK in directory $1, or 0. The release file has it without a start of the JVM.
jdk_major() {
  local pattern='JAVA_VERSION="(1\.)?([0-9]+)'
  if [ -x "$1/bin/javac" ] && [ -r "$1/release" ] && [[ $(<"$1/release") =~ $pattern ]]; then
    echo "${BASH_REMATCH[2]}"
  else
    echo 0
  fi
}

# Prints the directories where packages put a JDK.
system_jdks() {
  printf '%s\n' /usr/lib{,64}/jvm/* /opt/java/openjdk /opt/*jdk* \
    /Library/Java/JavaVirtualMachines/*/Contents/Home \
    {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home
}

# Prints the directories where version managers and IDEs put a JDK, and the one on PATH.
user_jdks() {
  local javac
  printf '%s\n' ~/{.sdkman/candidates/java,.jdks,.asdf/installs/java,.local/share/{mise,rtx}/installs/java}/* \
    ~/Library/Java/JavaVirtualMachines/*/Contents/Home
  javac=$(command -v javac) && javac=$(readlink -f "$javac") || return 0
  echo "${javac%/bin/*}"
}

# Exports JAVA_HOME and puts it on PATH. Unless it names a JDK 25 or newer, the choice is an installed JDK 25, which
# releases are built with, or else the newest.
use_jdk() {
  local chosen=${JAVA_HOME:-} major candidate version advice
  major=$(jdk_major "$chosen")
  if [ "$major" -lt 25 ]; then
    while [ "$major" != 25 ] && IFS= read -r candidate; do
      version=$(jdk_major "$candidate")
      if [ "$version" = 25 ] || [ "$version" -gt "$major" ]; then chosen=$candidate major=$version; fi
    done <<<"$(system_jdks && user_jdks)"
  fi
  if [ "$major" -lt 25 ]; then
    advice="set JAVA_HOME to a JDK 25 or newer, or install one: $(install_advice jdk)"
    [ "$major" != 0 ] || fail "no JDK was found; $advice"
    fail "JDK $major is not supported; $advice"
  fi
  export JAVA_HOME=$chosen PATH="$chosen/bin:$PATH"
}

# Call use_jdk first.
need_maven() {
  local advice output maven_pattern='Apache Maven (([0-9]+)\.([0-9]+)[0-9.]*)'
  local java_pattern='Java version: (1\.)?([0-9]+)'
  advice="install Maven 3.10 or newer: $(install_advice maven)"
  command -v mvn >/dev/null || fail "Maven is missing; $advice"
  output=$(mvn -B --version 2>&1) || true
  [[ $output =~ $maven_pattern ]] || fail "\"mvn --version\" failed (${output%%$'\n'*}); $advice"
  ((BASH_REMATCH[2] > 3 || (BASH_REMATCH[2] == 3 && BASH_REMATCH[3] >= 10))) ||
    fail "Maven ${BASH_REMATCH[1]} is not supported; $advice"
  if [[ $output =~ $java_pattern ]] && ((BASH_REMATCH[2] < 25)); then
    fail "Maven uses JDK ${BASH_REMATCH[2]} instead of $JAVA_HOME; remove JAVA_HOME from ~/.mavenrc or /etc/mavenrc"
  fi
}

# The version is that of "engines" in web/package.json.
need_node() {
  local advice output pattern='v(([0-9]+)\.[0-9]+\.[0-9]+)'
  advice="install Node 26 or newer, with npm: $(install_advice node)"
  command -v node >/dev/null || fail "Node is missing; $advice"
  if ! output=$(node --version 2>&1) || ! [[ $output =~ $pattern ]]; then
    fail "\"node --version\" failed (${output%%$'\n'*}); $advice"
  fi
  ((BASH_REMATCH[2] >= 26)) || fail "Node ${BASH_REMATCH[1]} is not supported; $advice"
  command -v npm >/dev/null || fail "npm is missing; $advice"
}

need_build_tools() {
  # The updater for Windows is built on Windows, without the UI.
  if ! is_windows; then
    need_supported_system
    need_node
  fi
  need git
  use_jdk
  need_maven
}
