version: 1
theme: dark
read-only: false
manager-only: false
start: services
mouse: true
gauges: true
hints: true
language: en
title: true
bell: false
notify: none
clipboard: true
keys:
  node.drain: D
  service.scale: [s, "+"]
  wide: none
aliases:
  w: tasks shop_web
  grow: scale shop_web
columns:
  services: [name, replicas, image, age]
plugins:
  ssh:
    title: Shell on the node
    key: "!"
    in: [nodes, tasks]
    command: ssh "$SKEP_ADDRESS"
    terminal: true
    changes: false
contexts:
  production:
    theme: production
    read-only: true
    nodes:
      worker1: 10.0.0.4
      worker2: { user: ann, jump: bastion }
      worker3: { context: worker3 }
      "*": { user: ann }
