#!/bin/sh
# Embeds text files in the program, keyed by path.
# Usage: embed-texts.sh TYPE DIRECTORY DESCRIPTION GENERATOR PART:FILE[,FILE…]…
set -eu
type=$1 folder=$2 what=$3 maker=$4
shift 4
mkdir -p "$folder"
rm -f "$folder/$type"*.swift
parts=
for part in "$@"; do
    name=${part%%:*}
    {
        echo "// Made by $maker; change the files that it reads."
        echo
        echo '// swift-format-ignore-file'
        echo
        echo "extension $type {"
        echo "    static let $name = ["
        echo "${part#*:}" | tr , '\n' | while read -r file; do
            echo "        \"$file\": ###\"\"\""
            cat "$file"
            echo '"""###,'
        done
        echo '    ]'
        echo '}'
    } >"$folder/$type+$name.swift"
    parts="$parts $name"
done
{
    echo "// Made by $maker."
    echo
    echo "/// $what"
    echo "enum $type {"
    echo '    /// By their paths.'
    echo '    static let all = ['
    for part in $parts; do echo "        $part,"; done
    echo '    ].reduce(into: [String: String]()) { $0.merge($1) { one, _ in one } }'
    echo '}'
} >"$folder/$type.swift"
