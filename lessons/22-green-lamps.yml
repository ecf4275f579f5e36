# The links between the data centers are cut. After they are restored, tasks do not move back automatically.
title:
  en: Two nodes are down but still running
  ko: 노드 두 개가 다운됐는데 아직 실행 중입니다
about:
  en: Swarm reports two nodes as down, but both machines look healthy.
  ko: 스웜은 노드 둘이 죽었다는데, 옆에 서 있는 사람은 멀쩡하다고 합니다.
kind: trouble
minutes: 10

start:
  nodes: 5
  do:
    - docker service create --name web --replicas 10 --publish 8080:80 nginx:1.28
    - wait 20s
    - ":fault partition dc1 dc2"
    - ":fault partition dc1 dc3"
    - wait 2m

steps:
  - name: lamps
    text:
      en: |
        "You say `node4` and `node5` are down? I'm standing right in front of them. They're powered on, and
        `docker ps` shows nginx running."

        Goal: all 5 nodes are ready, and `web` runs 10 replicas, including some on `node4` and some on `node5`.
      ko: |
        "`node4`랑 `node5`가 죽었다는 말입니까? 저 지금 그 앞에 서 있습니다. 팬도 돌고 불도 초록색이고, `docker ps`
        치면 nginx도 나옵니다."

        노드 5대가 모두 준비(ready) 상태이고, `web` 레플리카 10개가 `node4`와 `node5`에서도 다시 돌면 해결입니다.
    goal:
      - nodes: ">= 5"
        status: ready
        say: {en: all 5 nodes are ready, ko: 노드 5대 모두 ready}
      - service: web
        replicas: 10
        running: all
        say: {en: web runs 10 replicas, ko: web 10개 실행 중}
      - service: web
        nodes: [node4, node5]
        say: {en: web runs on node4 and node5, ko: node4와 node5에서도 실행 중}
    wrong:
      - when:
          - any:
              - not: [{node: node4}]
              - not: [{node: node5}]
        say:
          en: |
            You removed a healthy node, which would have to rejoin the swarm once it is reachable. Remove a node only
            if it is permanently lost. Use undo to restore it.
          ko: |
            멀쩡한 컴퓨터를 스웜에서 빼 버렸습니다. 선이 이어져도 처음부터 다시 참여해야 합니다. 영영 사라진 것만
            지우세요. 연락이 안 되는 것과는 다릅니다. 되돌리면 돌아옵니다.
        try:
          - docker node rm --force node4
      - when:
          - nodes: 5
            status: ready
          - any:
              - tasks: 0
                service: web
                node: node4
                state: running
              - tasks: 0
                service: web
                node: node5
                state: running
        say:
          en: |
            All five nodes are ready, but two are idle. Their tasks were replaced on other nodes, and Swarm does not
            move running tasks. How can you create new tasks without changing any settings?
          ko: |
            다섯 대가 다 돌아왔는데 두 대는 놀고 있습니다. 일은 이미 다른 노드로 넘어갔고, 스웜은 돌고 있는 것을
            옮기지 않습니다. 새 태스크라면 고르게 퍼질 텐데, 아무것도 안 바꾸고 새로 만들려면 어떻게 할까요?
        try:
          - ":heal"
          - wait 30s
      - when:
          - service: web
            since-begin: changed
          - nodes: ">= 1"
            status: down
        say:
          en: |
            Changing the service does not help, because it can only use nodes that the managers can reach. First find
            out why two nodes are unreachable.
          ko: |
            서비스를 아무리 건드려도, 매니저가 연락할 수 있는 노드밖에 못 씁니다. 왜 두 대와 연락이 안 되는지부터
            알아보세요.
        try:
          - docker service update --detach --force web
    hints:
      - en: The nodes are running, but the managers get no heartbeats from them. Check the network with `:zones`.
        ko: 컴퓨터는 도는데 매니저에게는 소식이 안 옵니다. 그 사이에는 무엇이 있을까요? `:zones`에 나옵니다.
      - en: |
          `:zones` shows the data centers and the links between them. Check every link. After `node4` is back, also
          check which tasks it runs.
        ko: |
          `:zones`는 데이터 센터와 그 사이의 선을 보여 줍니다. 선은 하나가 아닙니다. 그리고 `node4`가 돌아온 뒤에
          무슨 일을 하는지도 보세요.
      - en: |
          `:heal` restores all links, as your network team would. Then rebalance the tasks with
          `docker service update --force web`.
        ko: |
          `:heal`은 네트워크 담당자처럼 모든 선을 고쳐 줍니다. 그다음 `docker service update --force web`으로
          태스크를 다시 고르게 펴세요.
    solution:
      docker:
        - ":heal"
        - wait 20s
        - docker service update --detach --force web
      keys:
        - ":heal<enter>"
        - <enter>
        - wait 20s
        - ":docker service update --force web<enter>"
        - <enter>
    explanation:
      en: |
        "Down" only means that the managers got no heartbeat for about 15 seconds. Swarm started replacements while
        the old containers kept running, so `docker service ls` showed `14/10`. That is harmless for a web page, but
        not for a job that sends invoices.

        A reconnected node stops its old tasks and stays idle until new tasks are created, for example by
        `docker service update --force` or `:rebalance`. To diagnose this, check `docker node ls` and `:zones`.
        Suspect the network if all down nodes are outside the managers' data center.
      ko: |
        "Down"은 매니저가 15초쯤 소식을 못 들었다는 뜻일 뿐, 컴퓨터가 어떤지는 말해 주지 않습니다. 스웜은 대신할
        태스크를 띄웠고, 끊긴 저쪽의 컨테이너도 계속 돌았습니다. `docker service ls`에 `14/10`이라고 나온 까닭입니다.
        웹 페이지라면 괜찮지만, 청구서를 보내는 작업이라면 큰일입니다.

        선이 이어지면 노드는 이제 필요 없는 컨테이너부터 멈추고 새 일을 기다립니다. 새 태스크는
        `docker service update --force`나 `:rebalance` 등으로 만듭니다. `docker node ls`에서 Down인 노드가 모두
        매니저와 다른 데이터 센터에 있다는 것이 단서이고, `:zones`가 그걸 보여 줍니다.

question:
  text:
    en: |
      The link to `dc2`, which contains `node4`, is cut again. A minute later, how many of the 10 replicas of `web`
      does `docker service ls` show as running?
    ko: |
      `node4`가 있는 `dc2`로 가는 선이 또 끊깁니다. 1분 뒤 `docker service ls`는 `web`의 레플리카 10개를 뭐라고
      할까요?
  answers:
    - text: {en: Fewer than 10 of 10, ko: 10개보다 적다고 합니다}
      reply:
        en: Swarm replaces the tasks as soon as it marks the node as down.
        ko: 아무도 대신 띄우지 않는다면 그럴 것입니다. 스웜은 노드를 Down으로 보는 순간 새로 띄웁니다.
    - text: {en: Exactly 10 of 10, ko: 정확히 10개라고 합니다}
      reply:
        en: Ten tasks are reachable, but the tasks on `node4` were last reported as running, and they still are.
        ko: 연락되는 것은 열 개입니다. 하지만 `node4`의 마지막 소식은 "잘 돌고 있다"였고, 실제로도 돕니다.
    - text: {en: More than 10 of 10, ko: 10개보다 많다고 합니다}
      right: true
      reply:
        en: The count includes both the replacements and the unreachable tasks, which were never reported as stopped.
        ko: 새로 띄운 것도 세고, 끝났다는 소식이 없는 저쪽 것도 셉니다.
  then:
    - ":fault partition dc1 dc2"
    - wait 40s
  outcome:
    - node: node4
      status: down
    - service: web
      running: all
  explanation:
    en: |
      More running than desired replicas indicates that a node may still be running while the managers cannot
      reach it.
    ko: |
      원하는 수보다 많이 돌고 있다면 그것도 신호입니다. 매니저가 듣지 못하는 노드가 어딘가에 살아 있다는 뜻입니다.
