#!/usr/bin/env bash
# Runs the built tests that the arguments select. Fails if a test was skipped or none ran.
#
# This starts the test program directly, because `swift test` waits for any other build's lock on .build.
# See Documentation/CommandlineDebugging.md in swiftlang/swift-testing.
set -euo pipefail
log=$(mktemp)
trap 'rm -f "$log"' EXIT

# The timeout makes a suite that hangs fail.
timeout --foreground -k 10 5400 \
    .build/debug/skepPackageTests.xctest --testing-library swift-testing "$@" 2>&1 | tee "$log"

if grep -aE '^[^ ]+ +(Test|Suite) .* skipped(\.$|: ")' "$log" >&2; then
    echo "The tests above were skipped. Install what they need, and run them again." >&2
    exit 1
fi
grep -aqE 'Test run with [1-9][0-9]* tests? .*passed' "$log" || { echo "No test matches: $*" >&2; exit 1; }
