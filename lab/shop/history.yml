# The stack of the robustness test's long histories. Every service can get a release that crashes.
version: "3.8"

x-deploy: &deploy
  restart_policy: {delay: 5s}
  update_config: {monitor: 5s, order: "${ORDER:-stop-first}", failure_action: "${ON_FAILURE:-pause}"}
x-service: &service
  configs: [{source: site, target: /site.conf}]
  stop_grace_period: 1s
  deploy: *deploy

services:
  api:
    <<: *service
    image: ${REGISTRY}/shop/web:${API:-1}
  worker:
    <<: *service
    image: ${REGISTRY}/shop/web:${WORKER:-1}
    depends_on: [api]
  web:
    <<: *service
    image: ${REGISTRY}/shop/web:${WEB:-1}
    depends_on: [api]
    deploy: {<<: *deploy, replicas: "${REPLICAS:-2}"}

configs: {site: {file: site.conf}}
