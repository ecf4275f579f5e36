services:
  press: {image: "press:3", command: fast, entrypoint: run}
secrets: {key: {external: true, name: other}}
