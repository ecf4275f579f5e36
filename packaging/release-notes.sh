#!/bin/sh
# Prints the changelog's section for a version, and fails if there is none.
# Usage: release-notes.sh VERSION
set -eu
awk -v version="$1" '
    /^## / { on = $2 == version; found += on; next }
    on
    END { if (!found) { print "CHANGELOG.md has no section for " version > "/dev/stderr"; exit 1 } }
' "$(dirname "$0")/../CHANGELOG.md"
