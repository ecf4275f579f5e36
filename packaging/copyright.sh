#!/bin/sh
# Prints skep's license and the licenses of all libraries linked into it.
set -eu
cd "$(dirname "$0")/.."

part() { # TITLE FILE
    [ -e "$2" ] || { echo "copyright.sh: $2 is missing" >&2; exit 1; }
    printf '\n%s\n%s\n\n' "$(printf '%078d' 0 | tr 0 =)" "$1"
    cat "$2"
}

cat LICENSE
for name in swift-argument-parser swift-atomics swift-collections swift-nio; do
    for file in .build/checkouts/$name/LICENSE* .build/checkouts/$name/NOTICE*; do
        [ ! -e "$file" ] || part "$name: $(basename "$file")" "$file"
    done
done
swift=$(dirname "$(dirname "$(realpath "$(command -v swift)")")")
part "Swift's standard library, Foundation, Dispatch" "$swift/share/swift/LICENSE.txt"
while read -r package; do
    [ ! -e "/usr/share/doc/$package" ] || part "$package" "/usr/share/doc/$package/copyright"
done < packaging/bundled.txt
part "glibc: LGPL 2.1. To link skep with another glibc, run make build in skep's source." \
    /usr/share/common-licenses/LGPL-2.1
for file in /usr/share/doc/libstdc++-*-dev/copyright; do
    [ ! -e "$file" ] || part "libstdc++ and libgcc, with their runtime exception" "$file"
done
