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
