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
