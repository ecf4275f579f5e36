#!/bin/sh
# Imports a container image into the current Docker engine: a minimal Debian with skep, an ssh client and CA certificates.
# Usage: image.sh PROGRAM TAG
#
# Requires root and debootstrap.
set -eu
program=$1 tag=$2
[ "$(id -u)" = 0 ] || { echo "Building the image requires root. Run make build, and then sudo make image." >&2; exit 1; }
root=$(mktemp -d)
trap 'rm -rf --one-file-system "$root"' EXIT
chmod 755 "$root"
debootstrap --variant=minbase --include=openssh-client,ca-certificates bookworm "$root" >/dev/null
rm -rf "$root"/var/cache/apt/archives/*.deb "$root"/var/lib/apt/lists/* "$root"/usr/share/locale/* "$root"/usr/share/man/*
# debootstrap copies these from the build machine.
rm -f "$root/etc/hostname" "$root/etc/resolv.conf"
install -s -m 755 "$program" "$root/usr/bin/skep"
tar --create --sort=name --numeric-owner --directory "$root" . |
    docker import --change 'ENTRYPOINT ["/usr/bin/skep"]' --change 'ENV HOME=/root LANG=C.UTF-8' - "$tag"
