#!/bin/bash
# Installs the packages in DIRECTORY on a minimal Debian system, uses them, and removes them.
# Usage: test.sh DIRECTORY
#
# Requires root and debootstrap. Also tests with the docker CLI if it is installed.
set -euo pipefail
packages=$(realpath "$1")
base=${SKEP_TEST_ROOT:-$(mktemp -d)/root}
ended=0

say() { printf -- '-- %s\n' "$*"; }
fail() { echo "FAILED: $*" >&2; exit 1; }
bare=(/usr/bin/env -i HOME=/root PATH=/usr/bin:/bin:/usr/sbin:/sbin)
inside() { chroot "$base" "${bare[@]}" "$@"; }
clean() {
    [ -z "${server:-}" ] || kill "$server" 2>/dev/null || true
    for place in dev/pts proc; do umount "$base/$place" 2>/dev/null || true; done
    [ $ended = 1 ] || echo "the test root was kept at $base" >&2
}
trap clean EXIT

[ "$(id -u)" = 0 ] || fail "this test requires root"
[ -e "$base/bin/sh" ] || debootstrap --variant=minbase "${SKEP_TEST_SUITE:-bookworm}" "$base" >/dev/null
mount -t proc proc "$base/proc"
mount -t devpts devpts "$base/dev/pts" -o newinstance,ptmxmode=0666
ln -sf pts/ptmx "$base/dev/ptmx"
listing() { (cd "$base" && find . -xdev \( -path ./proc -o -path ./dev -o -path ./var \) -prune -o -print | sort); }

# Runs skep in an 80x24 terminal for a few seconds and checks the text of its first frame.
first_frame() { # USER PROGRAM
    frame=$(inside setpriv --reuid "$1" --regid "$1" --clear-groups env HOME=/tmp/home TERM=xterm-256color \
        timeout 30 script -qec "stty cols 80 rows 24; timeout 4 $2 demo" /dev/null || true)
    case $frame in *SIMULATED*) ;; *) fail "$2 demo printed: ${frame:0:400}" ;; esac
}

say "installing the package on a minimal Debian system"
listing > "$base/../before"
cp "$packages"/skep_*.deb "$base/tmp/skep.deb"
inside dpkg -i /tmp/skep.deb >/dev/null
inside skep --version
install -d -o 1000 -g 1000 "$base/tmp/home"
first_frame 1000 skep
say "the demo drew its first frame"

say "testing the docker CLI against skep serve"
# Do not use `inside`, because the kill below would then reach its subshell instead of skep.
chroot "$base" "${bare[@]}" skep serve --state /tmp/served --listen unix:///tmp/skep.sock --nodes 3 \
    >"$base/tmp/serve.txt" 2>&1 &
server=$!
for _ in $(seq 100); do [ ! -S "$base/tmp/skep.sock" ] || break; sleep 0.1; done
if command -v docker >/dev/null; then
    [ "$(docker -H "unix://$base/tmp/skep.sock" node ls -q | wc -l)" = 3 ] || fail "docker node ls"
else
    echo "SKIPPED: the docker command is not installed"
fi
kill "$server"
wait "$server" || true
server=

say "checking for leftover files after removing the package"
inside dpkg --purge skep >/dev/null
rm -rf "$base"/tmp/{skep.deb,served,serve.txt,home} "$base"/tmp/skep.sock*
listing > "$base/../after"
diff "$base/../before" "$base/../after" || fail "the package left files behind"

say "testing the tarball in a home directory, without root"
install -d -o 1000 -g 1000 "$base/tmp/home"
tar -xJf "$packages"/skep-*.tar.xz -C "$base/tmp/home" --strip-components 1 --no-same-owner
first_frame 1000 /tmp/home/bin/skep
inside /tmp/home/bin/skep theme list | grep -q nord || fail "the built-in themes are missing"
rm -rf "$base"/tmp/*
ended=1
say "all checks passed"
