services:
  press:
    image: press
    deploy:
      mode: replicated
      replicas: 0
      endpoint_mode: DNSRR
      labels: [guild=printers, com.docker.stack.image=mine]
      update_config: {parallelism: 0, delay: 1.5s, failure_action: rollback, monitor: 1m, max_failure_ratio: 0.3, order: start-first}
      rollback_config: {}
      resources:
        limits: {cpus: "1/4", memory: 1.5g, pids: 99}
        reservations:
          cpus: ".05"
          memory: 64 kib
          generic_resources:
            - discrete_resource_spec: {kind: roller, value: 2}
      restart_policy: {condition: on-failure, delay: 0s, max_attempts: 0, window: 2m}
      placement:
        constraints: [node.role == worker]
        preferences: [{spread: node.labels.hall}]
        max_replicas_per_node: 2
  bind:
    image: bind
    restart: on-failure
    deploy: {mode: replicated-job, replicas: 3, resources: {limits: {}}}
  sweep:
    image: sweep
    restart: "no"
    deploy: {mode: global}
  count:
    image: count
    restart: unless-stopped
    deploy: {mode: global-job}
