# Shared by the examples that take Go and a library from Debian's packages.
# The first call unpacks those into `.build/etcd`, in the checkout or beside this file. That needs no root.
source "$(dirname "${BASH_SOURCE[0]}")/launcher.sh"
build=$root/.build/etcd

# unpack NAME PACKAGES…: puts the files of the packages, without their dependencies, into $build/NAME.
unpack() {
  [ ! -d "$build/$1" ] || return 0
  echo "unpacking Debian's packages into $build/$1" >&2
  local folder package
  folder=$(mktemp -d "$build/download.XXXXXX")
  (cd "$folder" && apt-get "${apt[@]}" download "${@:2}" >"$build/apt.log" 2>&1) || fail "$(cat "$build/apt.log")"
  for package in "$folder"/*.deb; do dpkg-deb --extract "$package" "$folder/files"; done
  mv -T "$folder/files" "$build/$1"
  rm -r "$folder"
}

# A fresh machine has no package lists, and only root can update the system's own.
find_packages() {
  command -v apt-get >/dev/null || fail "this example takes its library from Debian 12's packages, so it needs apt-get"
  apt=(-q)
  if apt-cache show golang-etcd-server-dev >/dev/null 2>&1; then return; fi
  mkdir -p "$build/lists/partial"
  apt+=(-o "Dir::State::Lists=$build/lists" -o "Dir::Cache=$build/lists")
  apt-get "${apt[@]}" update >"$build/apt.log" 2>&1 || fail "$(cat "$build/apt.log")"
}

# use_library NAME PACKAGES…: makes Go, the adapter and these packages ready for a build.
use_library() {
  mkdir -p "$build/gopath/src"
  PATH=$PATH:$build/bin
  if ! command -v go >/dev/null || [ ! -d "$build/$1" ]; then
    find_packages
    unpack "$@"
    if ! command -v go >/dev/null; then
      version=$(apt-cache "${apt[@]}" depends golang-go | sed -n 's/.*Depends: golang-\(.*\)-go$/\1/p')
      unpack compiler "golang-$version-go" "golang-$version-src"
      ln -sfn "compiler/usr/lib/go-$version/bin" "$build/bin"
    fi
  fi
  # Debian's Go libraries are made for GOPATH, and not for modules.
  ln -sfn "$adapters/go" "$build/gopath/src/nocturne"
  export GO111MODULE=off GOFLAGS= CGO_ENABLED=0 GOPATH="$build/gopath:$build/$1/usr/share/gocode"
}

# use_server NAME PACKAGE MAIN: builds a server from its package of sources, and this folder's client.
use_server() {
  local packages=()
  mkdir -p "$build"
  if [ ! -d "$build/$1-sources" ]; then
    find_packages
    # What apt would install on an empty machine: it takes only one of two alternatives.
    mapfile -t packages < <(apt-get "${apt[@]}" -o Dir::State::status=/dev/null --simulate --no-install-recommends install "$2" |
      awk '$1 == "Inst" && $2 ~ /^golang-.*-dev$/ { print $2 }')
  fi
  use_library "$1-sources" "${packages[@]}"
  [ -f "$build/$1-server" ] || echo "building $1; the first time takes a few minutes" >&2
  "$program" build "$3" --out "$build/$1-server" -- -ldflags=-w >/dev/null
  (cd "$here" && "$program" build . --out "$build/$1-client" -- -ldflags=-w >/dev/null)
}
