// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson26stillwaiting = [
        "lessons/26-still-waiting.yml": ###"""
# A pending task of an older revision is dropped by the scheduler after one more try that finds no node.
title:
  en: Still waiting
  ko: 아직도 기다리는 태스크
about:
  en: The node is back, but the service that waited for it goes on waiting.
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
        "`node4` got new memory this morning and has been back for half an hour. `invoices` was waiting for it,
        and it still is. What for? Everything is there!"

        You have won when `invoices` runs on `node4`: only there hangs the dongle with its licence.
      ko: |
        "`node4`는 아침에 메모리를 갈고 30분 전에 돌아왔어요. `invoices`가 그걸 기다리고 있었는데, 아직도 기다려요.
        도대체 뭘요? 다 있는데!"

        `invoices`가 `node4`에서 돌면 해결입니다. 라이선스 동글이 거기에만 꽂혀 있거든요.
    goal:
      - service: invoices
        running: all
        nodes: [node4]
        say: {en: invoices runs on node4, ko: invoices가 node4에서 실행 중}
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
            It runs, on a node without the dongle, and will refuse to write a single invoice. The constraint was
            right, and `node4` is there: the task only does not know it.
          ko: |
            돌기는 하는데 동글이 없는 노드입니다. 청구서는 한 장도 안 나올 겁니다. 조건은 맞았고 `node4`도
            돌아왔습니다. 태스크만 그걸 모르고 있을 뿐이지요.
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
            Well found: a new task runs at once, so `node4` is fine, and the old task is what is wrong. It waits
            beside the new one still. You want one of them, not two.
          ko: |
            잘 찾았습니다. 새 태스크는 바로 뜨니 `node4`는 멀쩡하고, 문제는 옛 태스크입니다. 옛것은 옆에서 아직도
            기다리고 있지요. 필요한 건 둘이 아니라 하나입니다.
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
            The service has changed, and its task has not: a label of the service is nothing that a container
            would have to be made anew for. It takes a new task.
          ko: |
            서비스는 바뀌었지만 태스크는 그대로입니다. 서비스 레이블이 달라졌다고 컨테이너를 새로 만들 이유는 없으니까요.
            새 태스크가 생겨야 합니다.
        try:
          - docker service update --detach --label-add ticket=4712 invoices
    hints:
      - en: Ask whether the node is to blame, or the task. What would a new task do?
        ko: 노드 탓인지 태스크 탓인지 따져 보세요. 새 태스크라면 어떻게 될까요?
      - en: |
          `w` on the service says it, under "What the scheduler says": the task may not be placed again. Somebody
          changed the service while the task waited.
        ko: |
          서비스에서 `w`를 누르고 스케줄러 항목을 찾아보세요. 스웜이 이 태스크를 더는 배치하지 않는다고 나옵니다.
          기다리는 동안 누군가 서비스를 고쳤거든요.
      - en: "`docker service update --force invoices` makes a new task of the same service; the key is `r`."
        ko: "`docker service update --force invoices`는 같은 서비스로 태스크를 새로 만듭니다. 키는 `r`입니다."
    solution:
      docker:
        - docker service update --detach --force invoices
      keys:
        - r
        - <enter>
    explanation:
      en: |
        While `node4` was away, somebody wrote a ticket's number on the service. From then on the waiting task was
        one of an older revision. Swarm tries such a task once more, and if no node fits just then, it forgets it:
        the list says `Pending` for ever. That is a known fault of Swarm, not of yours.

        Where to see it: the reason in `docker service ps` is old. It speaks of nodes that have long been back.
        If a task waits for something that is there, do not look for more: make a new one.
      ko: |
        `node4`가 없는 동안 누군가 서비스에 티켓 번호를 레이블로 붙였습니다. 그때부터 기다리던 태스크는 옛 버전
        정의의 태스크가 됐지요. 스웜은 이런 태스크를 한 번만 더 배치해 보고, 그때 맞는 노드가 없으면
        잊어버립니다. 목록에는 영원히 `Pending`으로 남고요. 여러분 잘못이 아니라 스웜의 알려진 결함입니다.

        단서는 `docker service ps`에 적힌 이유가 낡았다는 점입니다. 돌아온 지 오래인 노드 이야기를 하고 있으니까요.
        이미 있는 것을 기다리는 태스크라면 더 파지 말고 새로 만드세요.

question:
  text:
    en: |
      `node4` loses its power once more, and is back after twenty seconds. This time nobody touches `invoices` meanwhile.
      Who starts it?
    ko: |
      `node4`의 전원이 또 나갔다가 20초 뒤에 돌아옵니다. 이번에는 그사이에 아무도 `invoices`를 건드리지 않습니다. 누가
      다시 띄울까요?
  answers:
    - text: {en: "You, as you did just now", ko: "이번에도 직접 띄워야 합니다"}
      reply:
        en: Then nobody would use Swarm. What you have met is the exception.
        ko: 그렇다면 아무도 스웜을 안 쓰겠지요. 아까 겪은 것이 예외입니다.
    - text: {en: Swarm does, ko: 스웜이 띄웁니다}
      right: true
      reply:
        en: Yes. The waiting task is of the newest revision, and is tried whenever a node changes.
        ko: 맞습니다. 기다리는 태스크가 최신 정의로 만든 것이라서, 노드가 바뀔 때마다 다시 배치해 봅니다.
    - text: {en: "Nobody, it moves to another node", ko: "다른 노드로 옮겨 갑니다"}
      reply:
        en: It may not. Its constraint names `node4`.
        ko: 그럴 수 없습니다. 조건에 `node4`라고 적혀 있으니까요.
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
      say: {en: with a new task, ko: 새 태스크로}
  explanation:
    en: |
      So the rule is short: while a task waits, leave its service alone, or make it a new task afterwards.
    ko: |
      그러니 규칙은 짧습니다. 태스크가 기다리는 동안에는 서비스를 건드리지 말고, 건드렸다면 태스크를 새로 만드세요.
"""###,
    ]
}
