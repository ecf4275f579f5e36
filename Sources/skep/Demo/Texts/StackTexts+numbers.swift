// Made by stacks/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension StackTexts {
    static let numbers = [
        "stacks/numbers/docker-compose.yml": ###"""
# What holds everywhere. Everything else is laid over this file:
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
# All of production in one file, so that no part of it can be forgotten.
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
# How the swarm finds out whether a replica is well.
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
# Back as fast as possible: all at once, without watching, new ones first.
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
# Three replicas at a time, each watched for a minute; back to the old version if one fails.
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
# Six replicas of the API; one page on each node, on the node's own port 80.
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
# Version 2 of both.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v2

  numbers-web:
    image: diamol/numbers-web:v2
"""###,
        "stacks/numbers/v3.yml": ###"""
# Version 3 of both.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v3

  numbers-web:
    image: diamol/numbers-web:v3
"""###,
        "stacks/numbers/v5-bad.yml": ###"""
# Version 5 of the API fails after a few requests: an update to it has to be taken back.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v5

  numbers-web:
    image: diamol/numbers-web:v5
"""###,
        "stacks/numbers/v5.yml": ###"""
# Version 5 of both, with the setting that mends the API.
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
