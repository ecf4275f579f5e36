# A node label has a typo, so no node satisfies the service's constraint.
title:
  en: A new service never starts
  ko: 새 서비스가 시작되지 않습니다
about:
  en: The search service has been at 0/1 for an hour and has no logs.
  ko: 한 시간 전에 배포했는데 0/1이고 로그도 한 줄 없습니다.
kind: trouble
minutes: 6

start:
  nodes: 5
  do:
    - docker node update --label-add disk=sdd node4
    - docker service create --name agent --mode global shop/agent:1.0
    - docker service create --name mail --constraint node.hostname==node4 shop/mail:2.0
    - wait 10s
    - docker service create --detach --name search --constraint node.labels.disk==ssd shop/search:1.4
    - wait 1h

steps:
  - name: search
    text:
      en: |
        "I deployed the new search service an hour ago. It shows 0/1, and I have no other clues: no error, no
        crash, no logs."

        Goal: `search` runs on `node4`, the only node with a fast disk, and is always scheduled there when it
        restarts.
      ko: |
        "새 검색을 한 시간 전에 배포했는데 0/1입니다. 보여 드릴 게 없습니다. 오류도, 죽은 흔적도, 로그도 없고,
        처음부터 없었던 것 같습니다."

        `search`가 빠른 디스크가 달린 유일한 컴퓨터 `node4`에서 돌고, 다시 시작해도 꼭 그리로 가게 되어 있으면
        해결입니다.
    goal:
      - service: search
        running: all
        nodes: [node4]
        say: {en: search runs on node4, ko: search가 node4에서 실행 중}
      - any:
          - {service: search, constraints: ["node.hostname==node4"]}
          - {service: search, constraints: ["node.id==*"]}
          - all:
              - {service: search, constraints: ["node.labels.*==*"]}
              - not:
                  - {service: search, constraints: ["node.labels.disk==ssd"]}
                  - {nodes: ">= 2", labels: {disk: ssd}}
        say: {en: a constraint pins search to its node, ko: 갈 노드를 정하는 제약 조건 있음}
    wrong:
      - when:
          - {service: search, constraints: ["node.role==*"]}
        say:
          en: |
            A role constraint matches several nodes, so `search` could restart on a node without a fast disk. Use a
            constraint that only `node4` satisfies.
          ko: |
            역할 제약 조건에는 여러 노드가 맞으므로 `search`가 빠른 디스크가 없는 노드에서 다시 시작할 수 있습니다.
            `node4`만 맞는 제약 조건을 쓰세요.
        try:
          - docker node update --availability pause node5
          - docker service update --detach --constraint-rm node.labels.disk==ssd --constraint-add node.role==worker search
          - wait 20s
      - when:
          - {nodes: ">= 2", labels: {disk: ssd}}
        say:
          en: |
            Several nodes now have `disk=ssd`, so `search` could restart on a node without a fast disk. Keep the label
            only on `node4`.
          ko: |
            여러 노드에 `disk=ssd`가 있어서 `search`가 빠른 디스크가 없는 노드에서 다시 시작할 수 있습니다. 레이블은
            `node4`에만 두세요.
        try:
          - docker node update --label-add disk=ssd node4
          - wait 20s
          - docker node update --label-add disk=ssd node1
      - when:
          - service: search
            running: ">= 1"
            constraints: ["node.labels.disk==ssd"]
        say:
          en: |
            The service is running on a node that is labeled `ssd` but has no SSD. Swarm does not check labels against
            the hardware. Remove that label, and inspect `node4`.
          ko: |
            돌기는 하는데 어디서 도는지 보세요. 레이블에는 `ssd`라고 썼지만 그 컴퓨터에 SSD는 없습니다. 레이블은 상자에
            써 붙인 이름이지 내용물이 아니기 때문입니다. 그 레이블은 떼고 `node4`를 살펴보세요.
        try:
          - docker node update --label-add disk=ssd node1
      - when:
          - service: search
            running: ">= 1"
        say:
          en: |
            The service is running, but without a constraint it can be scheduled on any node. The constraint was
            correct. Why did `node4` not satisfy it?
          ko: |
            돌기는 하지만 아무 데서나 돕니다. 이제 `node4`로 묶어 주는 것이 없으니 오늘 자리도 내일 자리도 운에
            달렸습니다. 조건은 맞는 조건이었습니다. 왜 `node4`가 거기에 안 맞았을까요?
        try:
          - docker service update --detach --constraint-rm node.labels.disk==ssd search
      - when:
          - service: search
            since-begin: changed
            running: 0
          - tasks: ">= 1"
            service: search
            since-begin: new
            error: "*constraints not satisfied*"
        say:
          en: |
            The new task is also pending because no node matches, so retrying will not help. Compare the service's
            constraint with the node labels, letter by letter.
          ko: |
            태스크는 새것인데 답은 그대로입니다. 맞는 노드가 없다는 것입니다. 다시 물어도 달라지지 않습니다. 서비스가
            요구하는 것과 노드에 달린 것을 한 글자씩 비교해 보세요.
        try:
          - docker service update --detach --force search
    hints:
      - en: A service without a container has not been scheduled. Check its tasks instead of its logs.
        ko: 컨테이너가 없다는 건 자리를 못 잡았다는 뜻입니다. 로그 말고 태스크를 보세요.
      - en: |
          Press `w` on the service to see why each node was ruled out. To see a node's labels, run
          `docker node inspect node4` or press `d` on the node.
        ko: |
          서비스에서 `w`를 누르면 노드마다 왜 안 되는지 나옵니다. 노드의 레이블은 `docker node inspect node4`나
          노드에서 `d`로 볼 수 있습니다.
      - en: |
          `node4` has `disk=sdd`, but the service requires `ssd`. Overwrite the label with
          `docker node update --label-add disk=ssd node4`.
        ko: |
          `node4`에는 `disk=sdd`가 달려 있고, 서비스는 `ssd`를 원합니다. `docker node update --label-add disk=ssd
          node4`로 덮어쓰세요.
    solution:
      docker:
        - docker node update --label-add disk=ssd node4
      keys:
        - ":docker node update --label-add disk=ssd node4<enter>"
        - <enter>
    explanation:
      en: |
        Swarm does not validate labels, so `sdd` is as valid as `ssd`. A constraint that matches no node is not an
        error either, because a matching node could join later. With the correct label on `node4`, the original
        constraint matches.

        To diagnose this, run `docker service ps --no-trunc search`. It reports "scheduling constraints not satisfied
        on 5 nodes". If that includes the node you expected to match, look for a typo.
      ko: |
        레이블은 아무도 검사하지 않습니다. `sdd`도 `ssd`만큼이나 멀쩡한 단어이기 때문입니다. 맞는 노드가 없는 조건도
        오류가 아닙니다. 맞는 노드가 언제 들어올지 모르니 기다리는 것입니다. `node4`의 레이블이 올바르면 원래 제약
        조건이 그대로 맞습니다.

        `docker service ps --no-trunc search`에 "scheduling constraints not satisfied on 5 nodes"라고 나옵니다. 염두에
        둔 노드까지 모두 안 된다고 하면, 오타부터 찾으세요.
    outcomes:
      - when:
          - not: [{service: search, constraints: ["node.labels.disk==ssd"]}]
        say:
          en: |
            You changed the constraint, and `node4` satisfies the new one. The cause was a typo: `node4` was labeled
            `disk=sdd` instead of `disk=ssd`. Swarm does not validate labels. Make sure that the label is corrected,
            or the next service that requires `ssd` will also stay pending.

            To diagnose this, look for "scheduling constraints not satisfied" in
            `docker service ps --no-trunc search`.
          ko: |
            제약 조건을 바꿨고, `node4`는 새 조건에 맞습니다. 원인은 오타였습니다. `node4`의 레이블이 `disk=ssd`가
            아니라 `disk=sdd`였습니다. 스웜은 레이블을 검사하지 않습니다. 레이블도 고쳤는지 확인하세요. 그대로 두면
            `ssd`를 요구하는 다음 서비스도 대기 상태로 남습니다.

            진단하려면 `docker service ps --no-trunc search`에서 "scheduling constraints not satisfied"를 찾으세요.
        try:
          - docker service update --detach --constraint-rm node.labels.disk==ssd --constraint-add node.hostname==node4 search

question:
  text:
    en: |
      A second service, `index`, requires `node.labels.disk==ssd` and starts on `node4`. Later, someone removes the
      label. What happens to the running `index` task?
    ko: |
      두 번째 서비스 `index`도 `node.labels.disk==ssd`를 달고 `node4`에 떴습니다. 그런데 누군가 정리한다며 레이블을 뗍니다.
      이미 돌고 있는 `index`는 어떻게 될까요?
  answers:
    - text: {en: "It keeps running, because constraints apply only at startup", ko: 계속 돕니다. 조건은 시작할 때만 보기 때문입니다}
      reply:
        en: That is a common assumption, but Swarm checks constraints again whenever a node changes.
        ko: 그럴듯해서 많이들 그렇게 믿습니다. 하지만 스웜은 노드가 바뀔 때마다 다시 확인합니다.
    - text: {en: "It is stopped, and its replacement stays pending", ko: "멈추고, 기다립니다"}
      right: true
      reply:
        en: The node no longer satisfies the constraint, and neither does any other node.
        ko: 노드가 더는 조건에 안 맞으니 나가야 하고, 맞는 노드가 달리 없습니다.
    - text: {en: It moves to another node, ko: 다른 노드로 옮깁니다}
      reply:
        en: That would happen only if another node had the label.
        ko: 그 레이블이 달린 노드가 또 있다면 그렇게 됩니다.
  then:
    - docker node update --label-add disk=ssd node4
    - docker service create --detach --name index --constraint node.labels.disk==ssd shop/index:1.0
    - wait 10s
    - docker node update --label-rm disk node4
    - wait 5s
  outcome:
    - service: index
      running: 0
    - tasks: ">= 1"
      service: index
      error: "*no longer meets constraints*"
      say: {en: the task of index was evicted, ko: 태스크가 쫓겨남}
  explanation:
    en: |
      Services can depend on node labels. Before you remove a label, check whether any constraint uses it.
    ko: |
      레이블은 메모가 아닙니다. 서비스가 거기에 매달려 있습니다. 떼기 전에, 어떤 서비스의 조건에 쓰이는지 찾아보세요.
