// Made by stacks/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension StackTexts {
    static let demo = [
        "stacks/demo/image-gallery.yml": ###"""
# Overrides image-gallery/docker-compose.yml to run alongside the numbers stack. It replaces port
# 80, which numbers-web publishes on every node, and keeps the other ports.
version: "3.7"

services:
  image-gallery:
    ports: !override
      - 8010:80
"""###,
        "stacks/demo/numbers-v4.yml": ###"""
# The update that is in progress when the demo starts. Overrides demo/numbers.yml.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v4

  numbers-web:
    image: diamol/numbers-web:v4
"""###,
        "stacks/demo/numbers-v5-bad.yml": ###"""
# An update that fails and is rolled back. Overrides demo/numbers.yml.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v5
"""###,
        "stacks/demo/numbers.yml": ###"""
# The demo's initial numbers stack. It is like numbers/prod-full.yml, but monitors updates for 10s
# instead of 60s, so that an update finishes while you watch.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v3
    healthcheck:
      test: ["CMD", "dotnet", "Utilities.HttpCheck.dll", "-u", "http://localhost/health", "-t", "500"]
      interval: 2s
      timeout: 3s
      retries: 2
      start_period: 5s
    deploy:
      replicas: 6
      resources:
        limits:
          cpus: "0.50"
          memory: 75M
      update_config:
        parallelism: 3
        monitor: 10s
        failure_action: rollback
        order: start-first
      rollback_config:
        parallelism: 6
        monitor: 0s
        failure_action: continue
        order: start-first
    networks:
      - app-net

  numbers-web:
    image: diamol/numbers-web:v3
    environment:
      - RngApi__Url=http://numbers-api/rng
    ports:
      - target: 80
        published: 80
        mode: host
    deploy:
      mode: global
      resources:
        limits:
          cpus: "0.75"
          memory: 150M
    networks:
      - app-net

networks:
  app-net:
    name: numbers-prod
"""###,
        "stacks/demo/todo.yml": ###"""
# The to-do list, with its config and secret read from files. The database is pinned to its data on
# a node labeled storage=raid. The demo adds that label to node2.
version: "3.7"

services:
  todo-web:
    image: diamol/ch06-todo-list
    ports:
      - 8080:80
    environment:
      - Database__Provider=Postgres
    configs:
      - source: todo-list-config
        target: /app/config/config.json
    secrets:
      - source: todo-list-secret
        target: /app/config/secrets.json
    deploy:
      replicas: 2
      resources:
        limits:
          cpus: "0.50"
          memory: 100M
    networks:
      - todo-net

  todo-db:
    image: diamol/postgres:11.5
    volumes:
      - todo-db-data:/var/lib/postgresql/data
    networks:
      - todo-net
    deploy:
      placement:
        constraints:
          - node.labels.storage == raid

configs:
  todo-list-config:
    file: ../todo-list/configs/config.json

secrets:
  todo-list-secret:
    file: ../todo-list/secrets/secrets.json

networks:
  todo-net:

volumes:
  todo-db-data:
"""###,
    ]
}
