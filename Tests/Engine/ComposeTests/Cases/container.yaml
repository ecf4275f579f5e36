services:
  press:
    image: docker.io/library/letterpress
    entrypoint: ["/bin/press", "--steady"]
    command: roll 'fine paper' in\ two
    hostname: heidelberg
    user: "10:20"
    working_dir: /plates
    init: false
    tty: true
    stdin_open: true
    read_only: true
    isolation: process
    stop_signal: SIGINT
    stop_grace_period: 1m30s
    labels: {colour: cyan, sheets: 500}
    sysctls: [net.core.somaxconn=1024, net.ipv4.ip_forward]
    cap_add: [net_admin, CAP_KILL]
    cap_drop: [kill, SYS_TIME]
    ulimits: {nproc: 64, nofile: {soft: 100, hard: 200}}
    extra_hosts: ["ink:10.0.0.7", "paper=[fd00::1]", "nobody"]
    dns: 10.0.0.2
    dns_search: []
    oom_score_adj: 500
    logging: {driver: json-file, options: {max-size: 1m, max-file: 3, tag: }}
    healthcheck: {test: "press --well", interval: 10s, timeout: 2s, retries: 3, start_period: 5s, start_interval: 1s}
  proof:
    image: letterpress:2@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
    healthcheck: {disable: true}
    credential_spec: {file: press.json}
