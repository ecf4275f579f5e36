#!/bin/sh
# Warns about each library in the static binary of which apt has a newer version, because no system update can patch it later.
set -eu
cd "$(dirname "$0")"
command -v apt-cache >/dev/null || exit 0

outdated=
while read -r package; do
    policy=$(LC_ALL=C apt-cache policy "$package")
    installed=$(echo "$policy" | sed -n 's/^ *Installed: \([0-9].*\)/\1/p')
    candidate=$(echo "$policy" | sed -n 's/^ *Candidate: \([0-9].*\)/\1/p')
    if [ -n "$installed" ] && dpkg --compare-versions "$candidate" gt "$installed"; then
        echo "warning: skep bundles $package $installed, and apt has $candidate" >&2
        outdated="$outdated $package"
    fi
done < bundled.txt
[ -z "$outdated" ] || echo "To bundle the newer versions, run apt-get install$outdated, then make clean, and build again." >&2
