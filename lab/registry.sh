# shellcheck shell=bash
# The lab's registry, and the images of shop/stack.yml. lab.sh sources this file.
#
# Images are pushed with the registry's HTTP API, so that building them needs no engine and their digests are stable.
# See https://github.com/opencontainers/distribution-spec/blob/main/spec.md#pushing-blobs

REGISTRY=$NET.254:5000
# The number of good releases of each image that changes.
RELEASES=20

registry_up() {
  local count
  living "$STATE/registry.pid" >/dev/null && return 0
  cat >"$STATE/registry.yml" <<CONFIG
version: 0.1
log: {level: warn, accesslog: {disabled: true}}
storage: {filesystem: {rootdirectory: "$STATE/registry"}}
http: {addr: "$REGISTRY"}
CONFIG
  in_background registry "$APPS/usr/bin/docker-registry" serve "$STATE/registry.yml"
  for ((count = 0; count < 100; count++)); do
    call_registry "http://$REGISTRY/v2/" 2>/dev/null && return 0
    sleep 0.1
  done
  die "the registry did not start, see $STATE/registry.log"
}
call_registry() { in_switch curl --silent --show-error --fail --noproxy '*' --max-time 120 --output /dev/null "$@"; }
digest() { echo "sha256:$(sha256sum | head -c 64)"; }

layer() { # NAME [PROGRAM]: creates NAME.gz, with BusyBox, the program and its libraries, and NAME.json, its descriptor
  local file=$LAYERS/$1 root=$LAYERS/$1.root library
  [ -s "$file.json" ] && return 0
  rm -rf "$root"; mkdir -p "$root/data"
  tar -xf "$STATE/root.tar" -C "$root"
  if [ -n "${2:-}" ]; then
    cp "$APPS/$2" "$root/bin/$1"
    # Traefik needs the dynamic loader, which ldd lists only for a program with libraries.
    for library in $(LD_LIBRARY_PATH=$LIBRARIES ldd "$APPS/$2" /bin/true 2>/dev/null | grep -oP '\s\K/\S+'); do
      install -D "$library" "$root/${library#"$APPS"}"
    done
  fi
  echo 'root:x:0:' >"$root/etc/group"
  chmod -R a+rX "$root"
  tar --sort=name --mtime=@1500000000 --owner=0 --group=0 --numeric-owner -C "$root" -cf "$file.tar" .
  digest <"$file.tar" >"$file.id"
  gzip -1 --no-name <"$file.tar" >"$file.gz"
  descriptor application/vnd.docker.image.rootfs.diff.tar.gzip "$file.gz" >"$file.json"
  rm -rf "$root" "$file.tar"
}
descriptor() { printf '{"mediaType": "%s", "size": %s, "digest": "%s"}' "$1" "$(stat -c %s "$2")" "$(digest <"$2")"; }

push_blob() { # REPOSITORY FILE
  local location
  location=$(call_registry -X POST --write-out '%header{location}' "http://$REGISTRY/v2/$1/blobs/uploads/") &&
    call_registry --upload-file "$2" "$location&digest=$(digest <"$2")"
}
push_images() { # REPOSITORY LAYER SCRIPT TAG...: the script is the image's command, and gets the tag as $RELEASE
  local repository=shop/$1 layer=$LAYERS/$2 script=$3 config=$STATE/config.json tag
  local type=application/vnd.docker.distribution.manifest.v2+json
  shift 3
  push_blob "$repository" "$layer.gz" || die "cannot push $repository"
  for tag; do
    cat >"$config" <<CONFIG
{"os": "linux", "architecture": "$(dpkg --print-architecture)", "rootfs": {"type": "layers", "diff_ids": ["$(<"$layer.id")"]},
 "config": {"Env": ["PATH=/bin", "RELEASE=$tag"], "Cmd": ["sh", "-c", "$script"]}}
CONFIG
    push_blob "$repository" "$config" || die "cannot push $repository:$tag"
    call_registry -X PUT -H "Content-Type: $type" "http://$REGISTRY/v2/$repository/manifests/$tag" --data \
      "{\"schemaVersion\": 2, \"mediaType\": \"$type\", \"layers\": [$(<"$layer.json")],
        \"config\": $(descriptor application/vnd.docker.container.image.v1+json "$config")}" ||
      die "cannot push $repository:$tag"
  done
}

push_shop() {
  local releases
  mapfile -t releases < <(seq "$RELEASES")
  mkdir -p "$LAYERS"
  # Labs that start together share the cache.
  {
    flock 9
    layer busybox
    layer nginx usr/sbin/nginx
    layer redis-server usr/bin/redis-check-rdb
    layer traefik usr/bin/traefik
  } 9<"$LAYERS"
  # nginx reads no variables, so the script fills in the config that the stack mounts.
  local nginx="sed s/RELEASE/\$RELEASE/\\\\;s/STATUS/\$STATUS/ /site.conf >/tmp/nginx.conf; exec nginx -e stderr -c /tmp/nginx.conf"
  push_images web nginx "STATUS=200; $nginx" "${releases[@]}"
  push_images web nginx "STATUS=500; $nginx" errors
  push_images web nginx "sleep 1; exit 1" crash
  push_images redis redis-server \
    "exec redis-server --dir /data --appendonly yes --appendfsync always --protected-mode no" "${releases[@]}"
  push_images agent busybox "trap exit TERM; sleep 86400 & wait" "${releases[@]}"
  push_images proxy traefik \
    "exec traefik --providers.swarm.refreshSeconds=1s --providers.swarm.exposedByDefault=false --global.checkNewVersion=false" 1
}
