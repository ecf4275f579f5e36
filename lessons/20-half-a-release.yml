# A start-first update needs room for one extra task, but the limit of one replica per node leaves none.
title:
  en: The update never finishes
  ko: 업데이트가 끝나지 않습니다
about:
  en: An update started this morning, and its status is still "updating".
  ko: 아침에 시작한 업데이트가 아직도 "updating"입니다.
kind: trouble
minutes: 8

start:
  nodes: 5
  do:
    - docker service create --name shop --replicas 5 --replicas-max-per-node 1 --update-order start-first --publish 8080:80 nginx:1.27
    - wait 20s
    - docker service update --image nginx:1.28 shop
    - wait 40m

steps:
  - name: release
    text:
      en: |
        "I started the release forty minutes ago. There are no errors, and all five replicas respond. But they're all
        still on the old version!"

        Goal: all 5 replicas of `shop` run `nginx:1.28`.
      ko: |
        "배포를 40분 전에 시작했습니다. 오류도 없고, 빨간 것도 없고, 다섯 개 다 잘 떠 있습니다. 그런데 전부 옛날
        버전입니다!"

        `shop`의 레플리카 5개가 모두 `nginx:1.28`로 돌면 해결입니다.
    goal:
      - service: shop
        image: nginx:1.28
        replicas: 5
        running: all
        say: {en: shop is set to 5 replicas of nginx:1.28, ko: shop에 nginx:1.28 5개를 요청함}
      - tasks: 5
        service: shop
        image: nginx:1.28
        state: running
        say: {en: all 5 run the new version, ko: 5개 모두 새 버전으로 실행 중}
    wrong:
      - when:
          - service: shop
            image: nginx:1.27
        say:
          en: |
            The update is no longer stalled, but the service is back on the old version. The next attempt will stall
            in the same way. Find out why the new task was pending.
          ko: |
            기다리는 것은 없어졌지만 옛 버전으로 돌아왔습니다. 다들 기다리는 건 새 버전입니다. 이대로 다시 배포하면
            같은 자리에서 또 멈춥니다. 새 태스크가 무엇을 기다리고 있었는지 찾아보세요.
        try:
          - docker service rollback --detach shop
      - when:
          - service: shop
            replicas: "< 5"
        say:
          en: |
            The update is progressing, because scaling down freed a node for the new version. But the goal is five
            replicas. When all running tasks are updated, scale back up.
          ko: |
            움직이기 시작했습니다. 레플리카를 줄이니 빈 노드가 생겨서 새 버전이 들어갈 자리가 났습니다. 하지만 필요한
            건 다섯 개입니다. 모두 새 버전이 되면 다시 다섯으로 늘리세요.
        try:
          - docker service scale --detach shop=4
      - when:
          - service: shop
            since-begin: changed
          - tasks: ">= 1"
            service: shop
            since-begin: new
            error: "*max replicas per node*"
        say:
          en: |
            Swarm created new tasks, but one is pending again. With a limit of one replica per node, each free node
            goes to a pending task, and the next task has to wait. Make room first.
          ko: |
            태스크를 새로 만들었지만 이번에도 하나가 기다리고 있습니다. 노드마다 하나만 받는 한, 자리가 나도
            기다리던 것이 차지하고 다음 것이 또 밀려납니다. 먼저 자리를 만드세요.
        try:
          - docker service update --detach --force shop
    hints:
      - en: Nothing has failed, so the update is waiting for a task. Find that task.
        ko: 실패한 것이 없으니 기다리는 중입니다. 업데이트는 태스크 하나를 기다리고 있습니다. 그 하나를 찾으세요.
      - en: |
          Run `docker service ps --no-trunc shop`, or press `w` on the service. A sixth task cannot be scheduled. Each
          node allows only one replica, and the old task cannot stop until the new one is running.
        ko: |
          `docker service ps --no-trunc shop`이나 서비스에서 `w`를 보세요. 여섯 번째 태스크가 갈 노드가 없습니다.
          노드마다 하나만 허용되는데, 새것이 뜨기 전에는 옛것이 비켜 주지 않습니다.
      - en: |
          Make room for the sixth task with `docker service update --replicas-max-per-node 2 shop`. You could also add
          a node, or scale to four replicas during the update.
        ko: |
          여섯 번째에게 자리를 주세요. `docker service update --replicas-max-per-node 2 shop`입니다. 노드를 하나
          늘리거나, 업데이트하는 동안만 레플리카를 넷으로 줄여도 됩니다.
    solution:
      docker:
        - docker service update --detach --replicas-max-per-node 2 shop
      keys:
        - ":docker service update --replicas-max-per-node 2 shop<enter>"
        - <enter>
    explanation:
      en: |
        With `start-first`, a new task must run before the old one stops, so the update needs room for six. Five nodes
        with one replica each have room for five, and updates never time out. If you need one replica per node, use
        `--update-order stop-first` from the start.

        To diagnose this, look in `docker service ps shop` for a `Pending` task with an empty NODE. Press `z` on the
        service to see the stalled slot. Investigate any update that takes more than a few minutes.
      ko: |
        `start-first`는 새 태스크가 뜬 뒤에야 옛것을 멈춥니다. 잠깐이지만 여섯 개가 필요합니다. 그런데 노드 다섯에
        하나씩이면 자리는 다섯뿐이고, 업데이트는 자리가 날 때까지 끝없이 기다립니다. 꼭 노드당 하나여야 한다면
        처음부터 `--update-order stop-first`로 업데이트하세요.

        `docker service ps shop`에서 `Pending`인데 NODE가 비어 있는 줄이 단서입니다. 서비스에서 `z`를 누르면 어느
        자리에서 멈췄는지 보입니다. 몇 분이 지나도 "updating"이면 들여다볼 때입니다.

question:
  text:
    en: |
      Next week's release uses `--replicas-max-per-node 1` and `--update-order stop-first`. How many of the five
      replicas are available during the update?
    ko: |
      다음 주 배포는 `--replicas-max-per-node 1`과 `--update-order stop-first`로 합니다. 업데이트하는 동안 레플리카
      다섯 중 몇 개가 답할까요?
  answers:
    - text: {en: All five, ko: 다섯 개 모두}
      reply:
        en: That requires `start-first`, which needs room for a sixth task.
        ko: 그러려고 쓰는 것이 `start-first`인데, 자리가 여섯 개 필요합니다.
    - text: {en: Four, ko: 네 개}
      right: true
      reply:
        en: Swarm stops one task, starts its replacement, and then moves to the next.
        ko: 하나가 멈추고 그 자리에 새것이 뜨면 다음 차례입니다.
    - text: {en: "None, for a moment", ko: 잠깐은 하나도 없습니다}
      reply:
        en: That happens only if you replace all replicas at once with `--update-parallelism 0`. The default is one at a time.
        ko: "`--update-parallelism 0`으로 한꺼번에 바꾼다면 그렇습니다. 따로 말하지 않으면 하나씩입니다."
  then:
    - docker service update --detach --replicas-max-per-node 1 --update-order stop-first --image nginx:1.29 shop
  outcome:
    - service: shop
      image: nginx:1.29
      running: all
    - tasks: 5
      service: shop
      image: nginx:1.29
      state: running
      say: {en: all 5 run nginx:1.29, ko: nginx:1.29로 5개 실행 중}
  explanation:
    en: |
      With stop-first, each old task makes room for its replacement. You can either run one replica short for a few
      seconds, or provide room for an extra task.
    ko: |
      누가 먼저 비켜 주기만 하면 자리 하나로 다섯을 다 바꿀 수 있습니다. 몇 초 동안 하나가 모자라든지, 자리를 하나 더
      두든지, 고르면 됩니다.
