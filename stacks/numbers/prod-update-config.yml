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
