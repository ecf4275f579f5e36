// Made by stacks/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension StackTexts {
    static let todolist = [
        "stacks/todo-list/configs/config.json": ###"""
{
  "Logging": {
    "LogLevel": {
      "Default": "Information"
    }
  },
  "AppSettings": {
    "Environment": "PROD"
  },
  "Database": {
    "Provider": "Postgres"
  }
}
"""###,
        "stacks/todo-list/secrets/secrets.json": ###"""
{
  "ConnectionStrings": {
    "ToDoDb": "Server=todo-db;Database=todo;User Id=postgres;Password=for-practice-only;"
  }
}
"""###,
        "stacks/todo-list/v1.yml": ###"""
# The to-do list as one container, as it would run on a developer's machine.
version: "3.7"

services:
  todo-web:
    image: diamol/ch06-todo-list
    ports:
      - 8080:80
"""###,
        "stacks/todo-list/v2.yml": ###"""
# Two replicas, each with CPU and memory limits.
version: "3.7"

services:
  todo-web:
    image: diamol/ch06-todo-list
    ports:
      - 8080:80
    deploy:
      replicas: 2
      resources:
        limits:
          cpus: "0.50"
          memory: 100M
"""###,
        "stacks/todo-list/v3.yml": ###"""
# Reads its settings from a config, which you must create first:
#   docker config create todo-list-config ./todo-list/configs/config.json
version: "3.7"

services:
  todo-web:
    image: diamol/ch06-todo-list
    ports:
      - 8080:80
    configs:
      - source: todo-list-config
        target: /app/config/config.json
    deploy:
      replicas: 1
      resources:
        limits:
          cpus: "0.50"
          memory: 100M
    networks:
      - todo-net

configs:
  todo-list-config:
    external: true

networks:
  todo-net:
"""###,
        "stacks/todo-list/v4.yml": ###"""
# Reads its credentials from a secret, which you must create first:
#   docker secret create todo-list-secret ./todo-list/secrets/secrets.json
version: "3.7"

services:
  todo-web:
    image: diamol/ch06-todo-list
    ports:
      - 8080:80
    configs:
      - source: todo-list-config
        target: /app/config/config.json
    secrets:
      - source: todo-list-secret
        target: /app/config/secrets.json
    deploy:
      replicas: 1
      resources:
        limits:
          cpus: "0.50"
          memory: 100M
    networks:
      - todo-net

configs:
  todo-list-config:
    external: true

secrets:
  todo-list-secret:
    external: true

networks:
  todo-net:
"""###,
        "stacks/todo-list/v5.yml": ###"""
# Stores the list in a database. To stay with its volume, the database runs only on nodes with the
# label storage=raid (docker node update --label-add storage=raid NODE).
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
      replicas: 1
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
    deploy:
      placement:
        constraints:
          - node.labels.storage == raid
    networks:
      - todo-net

configs:
  todo-list-config:
    external: true

secrets:
  todo-list-secret:
    external: true

networks:
  todo-net:

volumes:
  todo-db-data:
"""###,
        "stacks/todo-list/v6.yml": ###"""
# Upgrades the database. The new container finds the existing data, because the volume is still on
# the same node.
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
      replicas: 1
      resources:
        limits:
          cpus: "0.50"
          memory: 100M
    networks:
      - todo-net

  todo-db:
    image: diamol/postgres:11.6
    volumes:
      - todo-db-data:/var/lib/postgresql/data
    deploy:
      placement:
        constraints:
          - node.labels.storage == raid
    networks:
      - todo-net

configs:
  todo-list-config:
    external: true

secrets:
  todo-list-secret:
    external: true

networks:
  todo-net:

volumes:
  todo-db-data:
"""###,
    ]
}
