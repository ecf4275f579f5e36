#!/bin/sh
# Embeds the stack files in the program for the demo and the lessons. Run it after changing them.
set -eu
cd "$(dirname "$0")/.."
set --
for stack in stacks/*/; do
    files=$(find "$stack" -type f | LC_ALL=C sort | sed 's|//|/|' | paste -sd,)
    set -- "$@" "$(basename "$stack" | tr -cd 'A-Za-z0-9'):$files"
done
Tools/embed-texts.sh StackTexts Sources/skep/Demo/Texts 'The files in stacks/.' stacks/embed.sh "$@"
