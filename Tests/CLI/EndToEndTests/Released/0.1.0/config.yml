theme: dark               # `skep theme list`, or the path of a theme file
read-only: false          # refuse every action that changes the cluster
start: services           # the first screen: any line of the command line
mouse: true               # click, wheel, drag; false leaves the mouse to the terminal
hints: true               # words for newcomers, until each was followed once
language: en              # en or ko; otherwise as LANG says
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
    terminal: true          # it has the terminal until it ends; else its output is shown
    changes: false          # true: refused when the console is read-only
contexts:
  production:
    theme: production
    read-only: true
