// Made by stacks/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension StackTexts {
    static let demo = [
        "stacks/demo/image-gallery.yml": ###"""
# The image gallery beside the numbers stack: laid over image-gallery/docker-compose.yml, it keeps
# all ports but 80, which the numbers page has on every node.
version: "3.7"

services:
  image-gallery:
    ports: !override
      - 8010:80
"""###,
        "stacks/demo/numbers-v4.yml": ###"""
# The update that is under way when the demo begins; laid over demo/numbers.yml.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v4

  numbers-web:
    image: diamol/numbers-web:v4
"""###,
        "stacks/demo/numbers-v5-bad.yml": ###"""
# The update that fails and is taken back; laid over demo/numbers.yml.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v5
"""###,
        "stacks/demo/numbers.yml": ###"""
# The numbers stack as the demo starts with it: as numbers/prod-full.yml, but watched for 10 s
# instead of 60 s, so that an update comes to its end while someone looks on.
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
# The to-do list with its config and secret from files. Its database stays with its data, on a node
# that is labelled storage=raid; the demo labels node2.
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
