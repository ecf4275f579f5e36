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
