services:
  press:
    image: press:1
    command: [slow]
    environment: {INK: cyan, PAPER: rough, GLUE: ""}
    ports: ["80:80", "53:53", "53:53/udp", "8000-8001:1"]
    volumes: ["plates:/b", "/old:/a"]
    secrets: [{source: key, target: one}, {source: key, target: two}]
    networks: {hall: {aliases: [one], driver_opts: {a: 1}}, street: }
    dns: 10.0.0.1
    healthcheck: {test: [CMD, press], interval: 5s, retries: 3}
    logging: {options: {a: 1}}
    init: true
    tty: true
    stop_grace_period: 5s
    deploy:
      replicas: 3
      labels: {a: "1", b: "2"}
      placement: {constraints: [a==b]}
      restart_policy: {condition: any, delay: 3s, max_attempts: 5}
      update_config: {parallelism: 2, delay: 5s}
  desk:
    image: desk
    logging: {driver: syslog}
networks: {hall: {driver: overlay, attachable: true}, street: }
volumes: {plates: {driver: local}}
secrets: {key: {file: site.conf}}
