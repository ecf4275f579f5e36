# The scheduler drops a pending task of an older spec version after one more failed scheduling attempt.
title:
  en: The node is back, but the service is not
  ko: 노드는 돌아왔는데 서비스는 그대로입니다
about:
  en: A node is back from maintenance, but its service is still pending.
  ko: 노드는 돌아왔는데, 그 노드를 기다리던 서비스는 계속 기다립니다.
kind: trouble
minutes: 6

start:
  nodes: 5
  do:
    - docker service create --name invoices --constraint node.hostname==node4 shop/invoices:2.0
    - docker service create --name mail --replicas 3 --constraint node.hostname==node4 shop/mail:2.0
    - docker service create --name web --replicas 3 nginx:1.28
    - wait 20s
    - ":fault kill node4"
    - wait 40s
    - docker service update --label-add ticket=4711 invoices
    - wait 5s
    - docker service scale web=5
    - wait 10s
    - ":fault start node4"
    - wait 30m

steps:
  - name: invoices
    text:
      en: |
        "`node4` got a memory upgrade this morning and has been back for half an hour. `invoices` was waiting for it,
        and it's still pending. What is it waiting for?"

        Goal: `invoices` is pinned to `node4` and runs there. It is the only node that has its license dongle.
      ko: |
        "`node4`는 아침에 메모리를 갈고 30분 전에 돌아왔습니다. `invoices`가 그걸 기다리고 있었는데, 아직도
        기다립니다. 도대체 뭘 기다리는 겁니까? 다 있는데!"

        `invoices`가 `node4`에 고정된 채 거기서 돌면 해결입니다. 라이선스 동글이 거기에만 꽂혀 있습니다.
    goal:
      - service: invoices
        running: all
        nodes: [node4]
        say: {en: invoices runs on node4, ko: invoices가 node4에서 실행 중}
      - service: invoices
        constraints: ["node.*==*"]
        say: {en: a constraint pins invoices to its node, ko: 갈 노드를 정하는 제약 조건 있음}
    wrong:
      - when:
          - service: invoices
            running: ">= 1"
          - tasks: 0
            service: invoices
            node: node4
            state: running
        say:
          en: |
            The service is running on a node without the dongle, so it cannot create invoices. The constraint was
            correct, and `node4` is available. The problem is the pending task.
          ko: |
            돌기는 하는데 동글이 없는 노드입니다. 청구서는 한 장도 안 나올 겁니다. 조건은 맞았고 `node4`도
            돌아왔습니다. 태스크만 그걸 모르고 있을 뿐입니다.
        try:
          - docker service update --detach --constraint-rm node.hostname==node4 invoices
      - when:
          - service: invoices
            replicas: ">= 2"
          - tasks: ">= 1"
            service: invoices
            node: node4
            state: running
        say:
          en: |
            Good test: the new task started immediately, so `node4` is fine and the problem is the old task, which is
            still pending. But the service should have one replica, not two.
          ko: |
            잘 찾았습니다. 새 태스크는 바로 뜨니 `node4`는 멀쩡하고, 문제는 옛 태스크입니다. 옛것은 옆에서 아직도
            기다리고 있습니다. 필요한 건 둘이 아니라 하나입니다.
        try:
          - docker service scale --detach invoices=2
      - when:
          - service: invoices
            since-begin: changed
            running: 0
          - tasks: 0
            service: invoices
            since-begin: new
        say:
          en: |
            You changed the service, but its task was not replaced, because service labels do not affect containers.
            You need a new task.
          ko: |
            서비스는 바뀌었지만 태스크는 그대로입니다. 서비스 레이블이 달라졌다고 컨테이너를 새로 만들 이유는 없기
            때문입니다. 새 태스크가 생겨야 합니다.
        try:
          - docker service update --detach --label-add ticket=4712 invoices
      - when:
          - {service: invoices, nodes: [node4]}
          - not: [{service: invoices, constraints: ["node.*==*"]}]
        say:
          en: |
            The task is on `node4` only by chance. Without a constraint, it can restart on a node without the dongle.
            Add the constraint `node.hostname==node4` again.
          ko: |
            태스크가 `node4`에 있는 것은 우연입니다. 제약 조건이 없으면 동글이 없는 노드에서 다시 시작할 수 있습니다.
            `node.hostname==node4` 제약 조건을 다시 추가하세요.
        try:
          - docker node update --availability pause node1
          - docker node update --availability pause node2
          - docker node update --availability pause node3
          - docker node update --availability pause node5
          - docker service update --detach --constraint-rm node.hostname==node4 invoices
          - wait 20s
    hints:
      - en: Is the problem the node or the task? What would happen to a new task?
        ko: 노드 탓인지 태스크 탓인지 따져 보세요. 새 태스크라면 어떻게 될까요?
      - en: |
          Press `w` on the service and read the scheduler's section: the task may never be scheduled. Someone changed
          the service while the task was pending.
        ko: |
          서비스에서 `w`를 누르고 스케줄러 항목을 찾아보세요. 스웜이 이 태스크를 더는 배치하지 않는다고 나옵니다.
          기다리는 동안 누군가 서비스를 고쳤습니다.
      - en: Run `docker service update --force invoices`, or press `r`, to replace the task.
        ko: "`docker service update --force invoices`는 같은 서비스로 태스크를 새로 만듭니다. 키는 `r`입니다."
    solution:
      docker:
        - docker service update --detach --force invoices
      keys:
        - r
        - <enter>
    explanation:
      en: |
        While `node4` was down, someone added a ticket label to the service, so the pending task belonged to an older
        spec version. Swarm tries to schedule such a task only once more. If no node matches, the task stays `Pending`
        forever. This is a known Swarm bug.

        To diagnose this, check whether the reason in `docker service ps` is outdated, such as a node that is already
        back. If a task is waiting for something that is available, replace the task.
      ko: |
        `node4`가 없는 동안 누군가 서비스에 티켓 번호를 레이블로 붙였습니다. 그때부터 기다리던 태스크는 옛 버전 정의의
        태스크가 됐습니다. 스웜은 이런 태스크를 한 번만 더 배치해 보고, 그때 맞는 노드가 없으면 잊어버립니다. 목록에는
        영원히 `Pending`으로 남습니다. 여러분 잘못이 아니라 스웜의 알려진 결함입니다.

        단서는 `docker service ps`에 적힌 이유가 낡았다는 점입니다. 돌아온 지 오래인 노드 이야기를 하고 있기
        때문입니다. 이미 있는 것을 기다리는 태스크라면 더 파지 말고 새로 만드세요.

question:
  text:
    en: |
      `node4` loses power again and is back after 20 seconds. This time, no one changes `invoices` in the meantime.
      How does the service restart?
    ko: |
      `node4`의 전원이 또 나갔다가 20초 뒤에 돌아옵니다. 이번에는 그사이에 아무도 `invoices`를 건드리지 않습니다. 누가
      다시 띄울까요?
  answers:
    - text: {en: You have to force an update again, ko: "이번에도 직접 띄워야 합니다"}
      reply:
        en: Swarm normally recovers without help. The bug in this challenge is an exception.
        ko: 그렇다면 아무도 스웜을 안 쓸 것입니다. 아까 겪은 것이 예외입니다.
    - text: {en: Swarm restarts it automatically, ko: 스웜이 띄웁니다}
      right: true
      reply:
        en: The pending task has the current spec version, so Swarm retries it whenever a node changes.
        ko: 기다리는 태스크가 최신 정의로 만든 것이라서, 노드가 바뀔 때마다 다시 배치해 봅니다.
    - text: {en: It moves to another node, ko: "다른 노드로 옮겨 갑니다"}
      reply:
        en: It cannot move, because its constraint requires `node4`.
        ko: 그럴 수 없습니다. 조건에 `node4`라고 적혀 있기 때문입니다.
  then:
    - ":fault kill node4"
    - wait 20s
    - ":fault start node4"
  outcome:
    - service: invoices
      running: all
      nodes: [node4]
    - tasks: ">= 1"
      service: invoices
      since-begin: new
      state: running
      say: {en: invoices has a new task, ko: 새 태스크로}
  explanation:
    en: |
      Avoid changing a service while one of its tasks is pending. If you must, force an update afterward.
    ko: |
      그러니 규칙은 짧습니다. 태스크가 기다리는 동안에는 서비스를 건드리지 말고, 건드렸다면 태스크를 새로 만드세요.
