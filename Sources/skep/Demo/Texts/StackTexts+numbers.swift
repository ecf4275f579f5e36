// Made by stacks/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension StackTexts {
    static let numbers = [
        "stacks/numbers/docker-compose.yml": ###"""
# The base file for all environments. The other files override it:
#   docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml config > stack.yml
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v1
    networks:
      - app-net

  numbers-web:
    image: diamol/numbers-web:v1
    environment:
      - RngApi__Url=http://numbers-api/rng
    networks:
      - app-net

networks:
  app-net:
"""###,
        "stacks/numbers/prod-full.yml": ###"""
# All production settings in one file, so that none can be forgotten.
version: "3.7"

services:
  numbers-api:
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
        monitor: 60s
        failure_action: rollback
        order: start-first
      rollback_config:
        parallelism: 6
        monitor: 0s
        failure_action: continue
        order: start-first

  numbers-web:
    healthcheck:
      interval: 20s
      timeout: 10s
      retries: 3
      start_period: 30s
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
  app-net:
    name: numbers-prod
"""###,
        "stacks/numbers/prod-healthcheck.yml": ###"""
# Health checks, which Swarm uses to decide whether a replica is healthy.
version: "3.7"

services:
  numbers-api:
    healthcheck:
      test: ["CMD", "dotnet", "Utilities.HttpCheck.dll", "-u", "http://localhost/health", "-t", "500"]
      interval: 2s
      timeout: 3s
      retries: 2
      start_period: 5s

  numbers-web:
    healthcheck:
      interval: 20s
      timeout: 10s
      retries: 3
      start_period: 30s
"""###,
        "stacks/numbers/prod-rollback-config.yml": ###"""
# Rolls back as fast as possible: all replicas at once, start-first, without monitoring.
version: "3.7"

services:
  numbers-api:
    deploy:
      rollback_config:
        parallelism: 6
        monitor: 0s
        failure_action: continue
        order: start-first
"""###,
        "stacks/numbers/prod-update-config.yml": ###"""
# Updates three replicas at a time, monitors each for a minute, and rolls back if one fails.
version: "3.7"

services:
  numbers-api:
    deploy:
      update_config:
        parallelism: 3
        monitor: 60s
        failure_action: rollback
        order: start-first
"""###,
        "stacks/numbers/prod.yml": ###"""
# Six API replicas, and one web replica per node that is published on the node's port 80.
version: "3.7"

services:
  numbers-api:
    deploy:
      replicas: 6
      resources:
        limits:
          cpus: "0.50"
          memory: 75M

  numbers-web:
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
  app-net:
    name: numbers-prod
"""###,
        "stacks/numbers/v2.yml": ###"""
# Version 2 of both services.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v2

  numbers-web:
    image: diamol/numbers-web:v2
"""###,
        "stacks/numbers/v3.yml": ###"""
# Version 3 of both services.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v3

  numbers-web:
    image: diamol/numbers-web:v3
"""###,
        "stacks/numbers/v5-bad.yml": ###"""
# Version 5 of the API fails after a few requests, so an update to it must be rolled back.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v5

  numbers-web:
    image: diamol/numbers-web:v5
"""###,
        "stacks/numbers/v5.yml": ###"""
# Version 5 of both services, with the setting that fixes the API.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v5
    environment:
      - Broken=false

  numbers-web:
    image: diamol/numbers-web:v5
"""###,
    ]
}
