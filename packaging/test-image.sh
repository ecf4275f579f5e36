#!/bin/bash
# Runs the console and the manual's CI examples in the image, over SSH to a real swarm.
# Usage: test-image.sh PROGRAM
set -euo pipefail
program=$(realpath "$1")
cd "$(dirname "$0")/.."
fail() { echo "FAILED: $*" >&2; exit 1; }
work=$(mktemp -d /var/tmp/skep-image.XXXXXX)
export LAB_STATE=$work/lab
trap 'lab/lab.sh down >/dev/null; rm -rf --one-file-system "$work"' EXIT
lab/lab.sh up >/dev/null
manager=$(lab/lab.sh ssh m1)

# The worker plays the CI runner.
eval "$(lab/lab.sh env w1)"
packaging/image.sh "$program" skep >/dev/null
mkdir "$work/project"
job=(docker run --rm --network host --volume "$work/project:/project" --workdir /project --env "DOCKER_HOST=$manager")
SSH_KEY=$(cat "$LAB_STATE/ssh/key") SSH_KNOWN_HOSTS=$(cat "$LAB_STATE/ssh/known")
export SSH_KEY SSH_KNOWN_HOSTS

release=0
for system in GitHub GitLab; do
    release=$((release + 1))
    echo "services: {web: {image: 'lab/web:$release'}}" >"$work/project/stack.yml"
    commands=$(awk "/^## /{ on = /$system/ } on" docs/scripts.md | sed -nE '/- uses:/d; s/^ +- (run: )?//p')
    "${job[@]}" --env SSH_KEY --env SSH_KNOWN_HOSTS --env GITHUB_SHA=test --entrypoint sh skep -ec "$commands" >"$work/output" 2>&1 ||
        fail "$system: $(cat "$work/output")"
    state=$(docker --host "unix://$LAB_STATE/m1/docker.sock" service ls --format '{{.Image}} {{.Replicas}}')
    [ "$state" = "lab/web:$release 1/1" ] || fail "after the $system example, the service is $state"
    echo "-- the $system example deploys"
done

install -D -m 600 "$LAB_STATE/ssh/key" "$work/ssh/id_ed25519"
cp "$LAB_STATE/ssh/known" "$work/ssh/known_hosts"
screen=$("${job[@]}" --tty --volume "$work/ssh:/root/.ssh:ro" --entrypoint sh skep -c \
    'stty cols 80 rows 24; timeout --foreground 10 skep attach' || true)
[[ $screen == *─*shop_web* ]] || fail "skep attach printed: ${screen:0:400}"
"${job[@]}" --entrypoint test skep -s /etc/ssl/certs/ca-certificates.crt || fail "the image has no CA certificates"
echo "-- the console attaches, and draws in UTF-8"
