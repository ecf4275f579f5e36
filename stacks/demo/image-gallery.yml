# Overrides image-gallery/docker-compose.yml to run alongside the numbers stack. It replaces port
# 80, which numbers-web publishes on every node, and keeps the other ports.
version: "3.7"

services:
  image-gallery:
    ports: !override
      - 8010:80
