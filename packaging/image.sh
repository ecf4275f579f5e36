#!/bin/sh
# Imports a container image that contains only skep and glibc into the current Docker engine.
# Usage: image.sh PROGRAM TAG
set -eu
program=$1 tag=$2
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
mkdir -p "$root/tmp" "$root/usr/bin"
chmod 1777 "$root/tmp"
install -s -m 755 "$program" "$root/usr/bin/skep"
for library in $(ldd "$program" | grep -o '/[^ ]*'); do
    mkdir -p "$root$(dirname "$library")"
    cp -L "$library" "$root$library"
done
for locale in /usr/lib/locale/C.utf8 /usr/lib/locale/C.UTF-8; do
    [ ! -d $locale ] || { mkdir -p "$root/usr/lib/locale"; cp -r $locale "$root/usr/lib/locale/"; }
done
tar --create --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner \
    --directory "$root" . |
    docker import --change 'ENTRYPOINT ["/usr/bin/skep"]' --change 'ENV HOME=/root' - "$tag"
