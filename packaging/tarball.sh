#!/bin/sh
# Packs the installed files into a tarball with one directory, which works wherever it is extracted.
# Usage: tarball.sh PROGRAM NAME TARGET
set -eu
cd "$(dirname "$0")/.."
program=$1 name=$2 target=$3
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
packaging/install.sh "$program" "$root/$name"
rm "$root/$name/share/skep/installed"
tar --create --xz --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner \
    --directory "$root" --file "$target" "$name"
