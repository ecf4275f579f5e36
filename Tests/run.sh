#!/usr/bin/env bash
# Runs the built tests that the arguments select, and prints the failures and a summary.
# Fails if a test was skipped or none ran.
#
# In addition to Swift Testing's options, `--group NAME` selects the suites with the trait `.optIn(.NAME)`, and `--without NAME`
# leaves them out. The name `any` matches every group.
#
# This starts the test program directly, because `swift test` waits for any other build's lock on .build.
# See Documentation/CommandlineDebugging.md in swiftlang/swift-testing.
set -euo pipefail
export SKEP_ALL_TESTS=1

# Swift Testing cannot filter by a trait, so this finds the suites in the sources.
suites() {
    grep -rPzo --include='*.swift' "\.optIn\(\.${1/any/\\w+}\)(?s:.*?)\bstruct \K\w+" Tests |
        sed -zE 's|^Tests/\w+/(\w+)/.*:(\w+)$|^\1[.](\\w+/)*\2/|' | tr '\0' '|' | sed 's/|$//'
}
options=()
while [ $# -gt 0 ]; do
    case $1 in
        --group) pattern=$(suites "$2"); options+=(--filter "$pattern"); shift ;;
        --without) pattern=$(suites "$2"); options+=(--skip "$pattern"); shift ;;
        *) options+=("$1") ;;
    esac
    shift
done

mkdir -p .build/test-logs
log=$(mktemp .build/test-logs/XXXXXX)
trap 'if [ $? = 0 ]; then rm "$log"; else echo "The whole output is in $log" >&2; fi' EXIT

# The arguments of a test case can span several lines.
join=':more; /^[^ ]+ +Test case passing/{ / started\.$/!{ N; b more } }'
progress='^[^ ]+ +(Test|Suite) .*( started\.$| passed after )|^[^ ]+ +(Testing Library Version|Target Platform)'
# The timeout makes a suite that hangs fail.
timeout --foreground -k 10 5400 \
    .build/release/skepPackageTests.xctest --testing-library swift-testing "${options[@]}" 2>&1 | tee "$log" |
    LC_ALL=C sed -uE -e "$join" -e "/Test run with/b; /$progress/d"

if grep -aE '^[^ ]+ +(Test|Suite) .* skipped(\.$|: ")' "$log" >&2; then
    echo "The tests above were skipped. Install what they need, and run them again." >&2
    exit 1
fi
grep -aqE 'Test run with [1-9][0-9]* tests? .*passed' "$log" || { echo "No test matches: ${options[*]}" >&2; exit 1; }
