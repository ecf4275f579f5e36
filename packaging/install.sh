#!/bin/sh
# install.sh PROGRAM PREFIX [ZSH]   installs skep and its support files in a prefix such as /usr/local;
#                                   ZSH is the directory for zsh completions, relative to PREFIX
# install.sh --remove PREFIX        removes the installed files and nothing else
set -eu
umask 022
cd "$(dirname "$0")/.."

remove() {
    list="$1/share/skep/installed"
    [ -e "$list" ] || { echo "skep is not installed in $1" >&2; exit 1; }
    names=$(cat "$list")
    # Directories end in a slash and precede their contents. Only those that the install created are listed.
    printf '%s\n' "$names" | grep -v '/$' | while read -r name; do rm -f "$1/$name"; done
    printf '%s\n' "$names" | grep '/$' | tac | while read -r name; do
        rmdir "$1/$name" 2>/dev/null || true
    done
}

if [ "$1" = --remove ]; then
    remove "$2"
    exit
fi

program=$1
root=$2
zsh=${3:-share/zsh/site-functions}
made=$(mktemp -d)
trap 'rm -rf "$made"' EXIT
[ ! -e "$root/share/skep/installed" ] || remove "$root"
mkdir -p "$root"

folder() {
    [ ! -d "$root/$1" ] || return 0
    folder "$(dirname "$1")"
    mkdir "$root/$1"
    echo "$1/" >> "$made/installed"
}

place() { # FILE TARGET [install OPTIONS]
    folder "$(dirname "$2")"
    from=$1 to=$2
    shift 2
    install -m 644 "$@" "$from" "$root/$to"
    echo "$to" >> "$made/installed"
}

place "$program" bin/skep -s -m 755
folder lib/docker/cli-plugins
ln -sf ../../../bin/skep "$root/lib/docker/cli-plugins/docker-skep"
echo lib/docker/cli-plugins/docker-skep >> "$made/installed"

mkdir "$made/man"
"$program" man --write-to "$made/man"
for page in "$made"/man/*.1; do
    gzip -9n "$page"
    place "$page.gz" "share/man/man1/$(basename "$page").gz"
done
# The script is sourced, so it needs no shebang line.
"$program" completions bash | sed '1{/^#!/d}' > "$made/bash"
"$program" completions zsh > "$made/zsh"
"$program" completions fish > "$made/fish"
place "$made/bash" share/bash-completion/completions/skep
place "$made/zsh" "$zsh/_skep"
place "$made/fish" share/fish/vendor_completions.d/skep.fish

for file in $(find themes stacks -type f | LC_ALL=C sort); do
    place "$file" "share/skep/$file"
done
place catalogs/images.yml share/skep/images/catalog.yml
place catalogs/images.md share/skep/images/README.md
packaging/copyright.sh > "$made/copyright"
place "$made/copyright" share/doc/skep/copyright
place README.md share/doc/skep/README.md
place CHANGELOG.md share/doc/skep/CHANGELOG.md
place "$made/installed" share/skep/installed
echo "share/skep/installed" >> "$root/share/skep/installed"
