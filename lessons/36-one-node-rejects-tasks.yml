# A node's disk is full, so it rejects every new task.
title:
  en: One node rejects tasks
  ko: 노드 하나가 태스크를 거부합니다
about:
  en: A new global service runs on every node but one, and its logs show no error.
  ko: 새 글로벌 서비스가 한 노드에서만 실행되지 않는데 로그에는 오류가 없습니다.
kind: trouble
minutes: 5

start:
  nodes: 4
  do:
    - docker service create --name web --replicas 4 nginx:1.28
    - wait 30s
    - ":fault reject node4 disk-full"
    - docker service create --detach --name edge --mode global nginx:1.27
    - wait 1m

steps:
  - name: isolate
    text:
      en: |
        "One replica of `edge` never starts, and the logs show no error. We cannot log in to the machines until tomorrow."

        Goal: find the cause, and move all tasks off the affected node before they fail too. Keep the other nodes active.
      ko: |
        "`edge`의 레플리카 하나가 시작되지 않는데 로그에는 오류가 없습니다. 내일까지는 아무도 컴퓨터에 로그인할 수 없습니다."

        목표: 원인을 찾고, 나머지 태스크도 실패하기 전에 문제의 노드에서 모두 옮기세요. 다른 노드는 활성 상태로 두세요.
    goal:
      - node: node4
        availability: drain
        running: 0
        say: {en: the affected node takes no tasks, ko: 문제가 있는 노드에 태스크 없음}
      - nodes: 3
        availability: active
        say: {en: the other nodes stay active, ko: 다른 노드는 활성 상태 유지}
      - all:
          - {service: web, replicas: 4, running: all}
          - {service: edge, running: 3}
        say: {en: keep both services running, ko: 두 서비스를 계속 실행하기}
    wrong:
      - when:
          - {service: edge, since-begin: changed}
          - {node: node4, availability: active}
        say:
          en: Changing the service does not help. The same task works on three nodes, so the cause is on the fourth.
          ko: 서비스를 바꿔도 소용없습니다. 같은 태스크가 세 노드에서는 동작하므로 원인은 나머지 한 노드에 있습니다.
        try:
          - docker service update --detach --force edge
          - wait 10s
    hints:
      - en: A rejected task has no container, and therefore no logs. The task itself has the error.
        ko: 거부된 태스크에는 컨테이너가 없어서 로그도 없습니다. 오류는 태스크 자체에 기록됩니다.
      - en: "Press `F12`, or run `docker service ps --no-trunc edge`."
        ko: "`F12`를 누르거나 `docker service ps --no-trunc edge`를 실행하세요."
      - en: "Run `docker node update --availability drain node4`."
        ko: "`docker node update --availability drain node4`를 실행하세요."
    solution:
      docker:
        - docker node update --availability drain node4
      keys:
        - ":docker node update --availability drain node4<enter>"
        - <enter>
    explanation:
      en: |
        The disk of `node4` is full, so it cannot unpack an image. Swarm does not monitor disk space, so the node stays
        ready and keeps receiving tasks. A drain is a workaround until the disk has space.

        On a real swarm, check `df -h` on the node, and free space with `skep prune`.
      ko: |
        `node4`의 디스크가 가득 차서 이미지를 풀 수 없습니다. 스웜은 디스크 공간을 감시하지 않으므로 노드는 준비 상태로
        남아 계속 태스크를 받습니다. 드레인은 디스크 공간을 확보할 때까지의 임시 조치입니다.

        실제 스웜에서는 노드에서 `df -h`를 확인하고 `skep prune`으로 공간을 확보하세요.

question:
  text:
    en: The disk has space again, and you activate `node4`. Which services start a task there?
    ko: 디스크 공간을 확보하고 `node4`를 활성화합니다. 어떤 서비스가 그 노드에서 태스크를 시작할까요?
  answers:
    - text: {en: Only edge, ko: edge만}
      right: true
      reply:
        en: A global service gets a task on every active node.
        ko: 글로벌 서비스는 활성 노드마다 태스크를 하나씩 실행합니다.
    - text: {en: Both services, ko: 두 서비스 모두}
      reply:
        en: Swarm does not move running replicas back.
        ko: 스웜은 실행 중인 레플리카를 되돌려 놓지 않습니다.
  then:
    - ":heal"
    - docker node update --availability active node4
  outcome:
    - {service: edge, running: 4}
    - {node: node4, running: 1}
  explanation:
    en: To spread the replicas of `web` again, run `skep rebalance`.
    ko: "`web`의 레플리카를 다시 분산하려면 `skep rebalance`를 실행하세요."
