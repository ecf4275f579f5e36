# The restart limit has been reached. The last task's log shows why the tasks failed.
title:
  en: A service stays at 0/1
  ko: 서비스가 0/1에 머뭅니다
about:
  en: The import service is at 0/1, and Swarm is not restarting it.
  ko: 주문을 가져오는 작업이 0/1인데, 아무 일도 일어나지 않습니다.
kind: trouble
minutes: 7

start:
  nodes: 3
  images: |
    images:
      shop/import:
        tags: ["4.*"]
        size: 60MB
        health_check: {test: [CMD, import, check], interval: 4s, retries: 2}
        health: {fails_after: 0s, unless: {QUEUE: orders-new}}
        exits:
          - {after: 2s..3s, code: 3, when: {QUEUE: orders-old}}
        logs:
          - start: 0s
            line: "reading from queue {{.Env.QUEUE|(none)}}"
          - start: 1s
            stream: stderr
            line: "error: queue orders-old has moved to orders-new"
  do:
    - docker service create --detach --name import --env QUEUE=orders-old --restart-condition on-failure --restart-max-attempts 3 shop/import:4.2
    - docker service create --name web --replicas 3 --publish 8080:80 nginx:1.28
    - wait 6h

steps:
  - name: import
    text:
      en: |
        "The import has been at 0/1 since midnight. I watched it for ten minutes, and Swarm isn't even trying to
        restart it! Isn't that its job?"

        Goal: `import` runs and reads from a queue that exists.
      ko: |
        "`import` 작업이 자정부터 0/1입니다. 10분을 지켜봤는데 스웜이 해 보지도 않습니다! 그게 스웜이 하는 일
        아닙니까?"

        `import`가 돌면서, 실제로 있는 큐에서 읽고 있으면 해결입니다.
    goal:
      - service: import
        replicas: ">= 1"
        env: {QUEUE: orders-new}
        updated: all
        say: {en: import runs and reads from an existing queue, ko: import가 존재하는 큐를 읽으며 실행 중}
    wrong:
      - when:
          - {service: import, running: ">= 1"}
          - not: [{service: import, env: {QUEUE: orders-new}}]
        say:
          en: |
            The task is running, but it does not read from a queue that exists. Disabling the health check only hides
            the problem. The logs show the correct queue.
          ko: |
            태스크는 실행 중이지만 존재하는 큐를 읽고 있지 않습니다. 헬스 체크를 끄면 문제가 가려질 뿐입니다. 올바른
            큐는 로그에 나옵니다.
        try:
          - docker service update --detach --no-healthcheck --env-add QUEUE=orders import
          - wait 20s
      - when:
          - {service: import, replicas: 0}
        say:
          en: |
            `import` has 0 replicas, so it is not running. Scale it back up with `docker service scale import=1`.
          ko: |
            `import` 서비스는 레플리카가 0개라서 실행되지 않습니다. `docker service scale import=1` 명령으로 다시
            늘리세요.
        try:
          - docker service scale --detach import=0
          - wait 20s
      - when:
          - service: import
          - not: [{service: import, env: {QUEUE: ""}}]
        say:
          en: |
            The service now has no queue setting, so it never becomes healthy. The logs of the tasks that failed at
            midnight show the correct queue.
          ko: |
            이제 어디서 읽을지 아무도 안 알려 줍니다. 큐를 모르면 제대로 뜨지도 못합니다. 어느 큐여야 하는지는
            자정에 실패한 태스크의 로그에 적혀 있습니다.
        try:
          - docker service update --detach --env-rm QUEUE import
      - when:
          - service: import
            replicas: ">= 2"
          - tasks: ">= 1"
            service: import
            since-begin: new
            state: failed
        say:
          en: |
            The extra replicas fail in the same way. Find out why one of the tasks failed.
          ko: |
            수만 늘었지 끝은 다 똑같습니다. 이미 실패한 것에게 왜 죽었는지 물어보세요.
        try:
          - docker service scale --detach import=3
          - wait 15s
      - when:
          - tasks: ">= 1"
            service: import
            since-begin: new
            state: failed
        say:
          en: |
            Swarm will try up to four more times and then stop again, because the cause has not been fixed. What did
            the tasks log before they exited?
          ko: |
            이제 다시 해 보기는 하는데, 네 번이면 또 조용해집니다. 자정에 멈추게 한 원인이 그대로이기 때문입니다.
            태스크가 끝나기 전에 뭐라고 했을까요?
        try:
          - docker service update --detach --force import
          - wait 15s
    hints:
      - en: Swarm did try to restart the service. Look at the stopped tasks too.
        ko: 스웜은 해 봤습니다. 도는 태스크만 보지 말고 끝난 태스크도 보세요.
      - en: |
          `docker service ps import` shows four failed tasks and no pending task, because the limit of three restarts
          was reached. `docker service logs import` shows why they failed.
        ko: |
          `docker service ps import`에 실패한 태스크가 넷이고 기다리는 것은 없습니다. 재시작은 세 번까지인데 다 쓴
          것입니다. 왜 실패했는지는 `docker service logs import`에 있습니다.
      - en: |
          The queue was renamed at midnight. Press `e` on the service to set the variable, or run
          `docker service update --env-add QUEUE=orders-new import`.
        ko: |
          자정부터 큐 이름이 바뀌었습니다. 서비스에서 `e`를 누르면 환경 변수를 고칠 수 있고,
          `docker service update --env-add QUEUE=orders-new import`도 같은 일을 합니다.
    solution:
      docker:
        - docker service update --detach --env-add QUEUE=orders-new import
      keys:
        - ":docker service update --env-add QUEUE=orders-new import<enter>"
        - <enter>
    explanation:
      en: |
        With `--restart-max-attempts 3`, each slot gets four tasks in total. Then Swarm stops trying, so no task is
        `Pending`. Updating the service resets the count, which is why setting the variable was enough.

        To diagnose this, look for 0/1 with only `Failed` tasks in `docker service ps`. Press `w` to see that all
        restarts are used up. A restart limit prevents endless crash loops, but you then need monitoring, such as
        `skep status`.
      ko: |
        `--restart-max-attempts 3`이면 한 자리에 태스크가 모두 네 번까지 생깁니다. 그다음에는 스웜도 손을 놓습니다.
        기다리는 것이 없으니 `Pending`도 안 보입니다. 서비스를 고치면 횟수를 처음부터 세므로, 변수만 바꿔도 다시
        떴습니다.

        0/1인데 `docker service ps`에 `Failed`만 있으면 이 경우입니다. `w`를 누르면 재시작을 다 썼다고 나옵니다. 횟수
        제한은 고장 난 프로그램이 밤새 헛도는 것을 막아 줍니다. 대신 누군가는 알려 줘야 하는데, `skep status`가 그
        일을 합니다.

question:
  text:
    en: |
      A colleague creates a second import service with the old queue and `--restart-condition none`. How many tasks
      are created in total?
    ko: |
      동료가 같은 작업을 하나 더 띄웁니다. 옛 큐 그대로, `--restart-condition none`을 붙입니다. 태스크는 모두 몇 개가
      생길까요?
  answers:
    - text: {en: One, ko: 한 개}
      right: true
      reply:
        en: The task fails and is not restarted.
        ko: 한 번 실패하고 끝입니다.
    - text: {en: Four, ko: 네 개}
      reply:
        en: That was the result of three restart attempts. With `none`, tasks are never restarted.
        ko: 그건 재시작을 세 번 허락했을 때입니다. `none`이면 재시작을 아예 안 합니다.
    - text: {en: "One every few seconds, forever", ko: "몇 초마다 하나씩, 끝없이"}
      reply:
        en: That is the default, but this service sets a different restart condition.
        ko: 재시작에 대해 아무 말도 안 하면 그렇게 됩니다. 이번에는 말을 했습니다.
  then:
    - docker service create --detach --name import-two --env QUEUE=orders-old --restart-condition none shop/import:4.2
    - wait 15s
  outcome:
    - service: import-two
      running: 0
    - tasks: 1
      service: import-two
      say: {en: import-two has only one task, ko: 태스크는 모두 1개}
  explanation:
    en: |
      With `none`, a task is also not replaced when its node is drained. Use it for one-time work, not for
      long-running services.
    ko: |
      `none`이면 노드를 비울 때도 다른 곳에서 다시 뜨지 않습니다. 한 번 하고 끝낼 일에 쓰는 것이지, 계속 돌아야 하는 것에
      쓰는 게 아닙니다.
