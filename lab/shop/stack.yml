# A stack like those that people run. `lab.sh up --apps` provides its images, and the robustness test sets its variables.
version: "3.8"

x-restart: &restart {delay: 1s}
x-update: &update {monitor: 2s, delay: "${DELAY:-0s}"}
# The proxy and the test's own connection use one manager, which the other services can avoid.
x-anywhere: &anywhere {constraints: ["node.hostname != ${AVOID:-none}"]}

x-redis: &redis
  stop_grace_period: 5s
  secrets: [password]

x-migration: &migration
  image: ${REGISTRY}/shop/agent:1
  environment: {MIGRATION: "${MIGRATION:-1}"}
  stop_grace_period: 1s

services:
  proxy:
    image: ${REGISTRY}/shop/proxy:1
    ports: [{target: 80, published: 80, mode: host}]
    volumes: ["${PROXY_SOCKET:-/var/run/docker.sock}:/var/run/docker.sock:ro"]
    deploy:
      placement: {constraints: ["node.hostname == ${PROXY_NODE}"]}
      restart_policy: *restart
      update_config: *update

  web:
    image: ${REGISTRY}/shop/web:${WEB:-1}
    depends_on: [db, migrate, setup]
    configs: [{source: site, target: /site.conf}]
    healthcheck: {test: [CMD, wget, -qO-, "http://127.0.0.1/health"], interval: 2s}
    deploy:
      replicas: ${REPLICAS:-4}
      labels:
        traefik.enable: "true"
        traefik.http.routers.web.rule: PathPrefix(`/`)
        traefik.http.services.web.loadbalancer.server.port: "80"
      placement: *anywhere
      restart_policy: *restart
      update_config:
        <<: *update
        parallelism: ${PARALLELISM:-1}
        order: ${ORDER:-start-first}
        failure_action: ${ON_FAILURE:-rollback}

  db:
    <<: *redis
    image: ${REGISTRY}/shop/redis:${DB:-1}
    ports: [{target: 6379, published: 6379, mode: host}]
    volumes: ["db:/data"]
    deploy:
      placement: {constraints: ["node.hostname == ${DB_NODE}"]}
      restart_policy: *restart
      update_config: *update

  cache:
    <<: *redis
    image: ${REGISTRY}/shop/redis:${CACHE:-1}
    ports: [{target: 6379, published: 6380, mode: host}]
    volumes: ["cache:/data"]
    deploy:
      placement: {constraints: ["node.hostname ${CACHE_NODES:-!= none}"]}
      restart_policy: *restart
      update_config: *update

  agent:
    image: ${REGISTRY}/shop/agent:${AGENT:-1}
    deploy: {mode: global, restart_policy: *restart, update_config: *update}

  migrate:
    <<: *migration
    command: [sh, -c, "exit ${MIGRATE_EXIT:-0}"]
    deploy: {mode: replicated-job, placement: *anywhere, restart_policy: {condition: none}}

  setup:
    <<: *migration
    command: [sh, -c, "sleep ${SETUP_TIME:-0}; exit ${SETUP_EXIT:-0}"]
    deploy: {placement: *anywhere, restart_policy: {condition: none}, update_config: {monitor: 2s}}

  # swarm-cronjob starts a run by scaling the service to 1.
  cron:
    image: ${REGISTRY}/shop/agent:1
    command: [sleep, "86400"]
    stop_grace_period: 1s
    deploy:
      replicas: 0
      labels: {swarm.cronjob.enable: "true", swarm.cronjob.schedule: "0 3 * * *"}
      placement: *anywhere
      restart_policy: {condition: none}

volumes: {db: {}, cache: {}}
configs: {site: {file: site.conf}}
secrets: {password: {file: password.txt}}
