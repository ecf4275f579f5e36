%YAML 1.1
---
version: "3.7"
x-base: &base
  image: press
  environment: &env {INK: cyan, PAPER: rough}
x-more: &more
  image: other
  hostname: late
services:
  press:
    <<: [*base, *more]
    environment:
      <<: *env
      PAPER: &paper fine
      COPY: *paper
  "desk": {<<: *more, hostname: early}
---
services: [
