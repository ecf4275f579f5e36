#!/bin/sh
# Writes the lessons into the program: run it after a change.
set -eu
cd "$(dirname "$0")/.."
set --
for file in lessons/*.yml; do
    set -- "$@" "lesson$(basename "$file" .yml | tr -cd 'A-Za-z0-9'):$file"
done
Tools/embed-texts.sh LessonTexts Sources/skep/Learn/Texts 'The files of all lessons.' lessons/embed.sh "$@"
