# shellcheck shell=bash
# Shared by the scripts `nocturne` of the examples, which start Nocturne with their programs.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../../.." && pwd)
adapters=$root/Sources/Adapters
[ "$here/.." -ef "$root/Sources/Servers" ] || root=$(dirname "$here") adapters=$root

fail() {
  echo "error: $*" >&2
  exit 69
}

find_program() {
  local program
  for program in "$root/.build/release/nocturne" "$root/.build/debug/nocturne" "$(command -v nocturne)"; do
    if [ -x "$program" ] && ! [ "$program" -ef "$0" ]; then echo "$program" && return; fi
  done
  fail "the program 'nocturne' is missing: install it, or set NOCTURNE"
}

program=${NOCTURNE:-$(find_program)}

# `--node` and `--role` split their values into words as a shell does.
quoted() { echo "'${1//\'/\'\\\'\'}'"; }

# launch ARGUMENTS…: becomes Nocturne. The commands that it prints name this script.
launch() { NOCTURNE_PROGRAM=$0 exec "$program" "$@"; }

# run_with NODE ARGUMENTS…: becomes Nocturne, with this program as its nodes.
run_with() { launch --node "$(quoted "$1")" "${@:2}"; }

# run_with_client ARGUMENTS…: the same, with this folder's client in Python.
run_with_client() {
  # An installed Nocturne brings the adapter itself.
  [ ! -d "$adapters/python" ] || export PYTHONPATH=$adapters/python
  launch --node "python3 -B $(quoted "$here/client.py")" "$@"
}

# install_from_debian PACKAGES…: installs those that are missing.
install_from_debian() {
  dpkg-query --status "$@" >/dev/null 2>&1 && return
  command -v apt-get >/dev/null || fail "this example takes its server from Debian, so it needs apt-get"
  echo "installing Debian's $*" >&2
  local apt=(env DEBIAN_FRONTEND=noninteractive apt-get -qq)
  [ "$(id -u)" -eq 0 ] || apt=(sudo "${apt[@]}")
  { "${apt[@]}" update && "${apt[@]}" install --no-install-recommends "$@"; } >&2 </dev/null
}

# install_from_conda PACKAGE=VERSION: installs it if it is missing, and prints its folder. That needs no root.
install_from_conda() {
  local folder=$root/.build/servers/${1/=/-}
  if [ ! -f "$folder/conda-meta/history" ]; then
    command -v micromamba >/dev/null || fail "this example takes its server from conda-forge, so it needs micromamba"
    echo "installing $1 into $folder" >&2
    micromamba create --quiet --yes --channel conda-forge --prefix "$folder" "$1" >&2 || fail "micromamba has failed"
  fi
  echo "$folder"
}
