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
