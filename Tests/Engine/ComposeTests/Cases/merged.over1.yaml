services:
  press:
    command: []
    environment: [INK=, "PAPER=", GLUE, NEW=1]
    ports: ["443:443"]
    volumes: ["/new:/a:ro"]
    networks: {hall: {aliases: [two]}}
    dns: [10.0.0.2]
    healthcheck: {test: [more], interval: 0s, retries: 0}
    logging: {driver: json-file, options: {b: 2}}
    init: false
    tty: false
    stop_grace_period: 0s
    deploy:
      replicas: 0
      labels: {b: ""}
      placement: {constraints: [c==d]}
      restart_policy: {delay: 0s, max_attempts: 0}
      update_config: {parallelism: 0, order: start-first}
  desk:
    logging: {options: {lost: 1}}
  third: {image: third}
networks: {hall: {labels: {new: "1"}}}
