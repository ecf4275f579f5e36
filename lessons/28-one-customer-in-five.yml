# A global service needs host port 80 on every node, but another service uses it on one node.
title:
  en: Some customers see the wrong page
  ko: 일부 고객에게 엉뚱한 페이지가 보입니다
about:
  en: Most customers see the shop, but one in five gets a page of numbers.
  ko: 대부분은 쇼핑몰이 보이는데, 누군가는 숫자만 가득한 페이지를 봅니다.
kind: trouble
minutes: 8

start:
  nodes: 5
  do:
    - docker service create --name stats --constraint node.hostname==node3 --publish mode=host,published=80,target=8080 shop/stats:1.1
    - wait 10s
    - docker service create --detach --name proxy --mode global --publish mode=host,published=80,target=80 nginx:1.28
    - wait 20m

steps:
  - name: port
    text:
      en: |
        "One customer in five gets a page full of numbers instead of the shop. I've tried it twenty times, and I
        always get the shop!"

        Goal: `proxy` responds on port 80 of all 5 nodes, and `stats` is still reachable from outside on any other
        port.
      ko: |
        "손님 다섯 중 한 명꼴로 전화가 옵니다. 쇼핑몰 대신 숫자만 잔뜩 나온다고 합니다. 저는 스무 번을 해 봐도
        쇼핑몰이 나옵니다!"

        `proxy`가 노드 5대 모두의 80번 포트에서 답하고, `stats`도 밖에서 다른 포트로 접속할 수 있으면 해결입니다.
    goal:
      - service: proxy
        running: 5
        ports: ["80:80 host"]
        say: {en: proxy responds on port 80 of all 5 nodes, ko: 노드 5대의 80번 포트에서 proxy가 응답}
      - service: stats
        replicas: ">= 1"
        running: all
        ports: ["*:8080*"]
        say: {en: stats is reachable from outside, ko: stats에 외부에서 접근 가능}
    wrong:
      - when:
          - any:
              - not: [{service: stats}]
              - service: stats
                replicas: 0
        say:
          en: |
            Port 80 is free now, but the statistics page is down, and people need it. Keep `stats` running on a
            different port.
          ko: |
            포트가 비었으니 손님은 좋아합니다. 그런데 이번에는 사장님이 숫자는 어디 갔냐고 묻습니다. `stats`에도
            포트는 필요합니다. 80번만 아니면 됩니다.
        try:
          - docker service scale --detach stats=0
          - wait 30s
      - when:
          - service: proxy
            since-begin: changed
            running: "< 5"
            constraints: ["node.*"]
        say:
          en: |
            The service shows 4/4, but only because you excluded a node. Customers still connect to `node3`, and it
            still serves the page of numbers.
          ko: |
            4개 중 4개, 모두 초록색입니다. 하지만 초록색은 시킨 대로 됐다는 뜻일 뿐입니다. `node3`은 여전히 쇼핑몰의
            다섯 번째 주소이고, 여전히 숫자를 보여 줍니다.
        try:
          - docker service update --detach --constraint-add node.hostname!=node3 proxy
      - when:
          - service: proxy
          - not: [{service: proxy, ports: ["80:80 host"]}]
        say:
          en: |
            You moved the proxy away from the port that customers use. Move the other service instead.
          ko: |
            프록시가 옮겨 가면서 모든 손님이 아는 주소까지 바뀌었습니다. 자리를 옮길 쪽은 다른 서비스입니다.
        try:
          - docker service update --detach --publish-rm mode=host,target=80 --publish-add mode=host,published=8080,target=80 proxy
      - when:
          - service: stats
            since-begin: changed
            ports: ["80:8080 host"]
          - tasks: ">= 1"
            service: stats
            error: "*host-mode port*"
        say:
          en: |
            `stats` now publishes both the old port and the new one. `--publish-rm 8080` only matches an ingress port.
            To remove a host-mode port, use `mode=host,target=8080`.
          ko: |
            `stats`에 포트가 하나 늘었을 뿐, 옛 포트도 그대로입니다. 이제 둘 다 달라고 합니다. `--publish-rm 8080`은
            인그레스 포트를 뜻합니다. 호스트 모드 포트는 `mode=host,target=8080`이라고 써야 빠집니다.
        try:
          - docker service update --detach --publish-rm 8080 --publish-add mode=host,published=8081,target=8080 stats
      - when:
          - service: stats
          - not: [{service: stats, ports: ["*:8080*"]}]
        say:
          en: |
            `stats` is no longer reachable. It listens on container port 8080, so publish that on a free port.
          ko: |
            이제 숫자 페이지에 들어갈 길이 없습니다. `stats`는 컨테이너 안에서 8080번 포트를 쓰니, 비어 있는 바깥
            포트를 거기에 이어 주세요.
        try:
          - docker service update --detach --publish-rm mode=host,target=8080 stats
    hints:
      - en: There are five nodes, and one customer in five is affected. Which node is not running `proxy`?
        ko: 노드는 다섯, 손님은 다섯 중 하나. `proxy`가 없는 노드는 어디일까요?
      - en: |
          `docker service ps --no-trunc proxy` shows why the fifth task is pending. To see what runs on that node, use
          `docker node ps` with its name, or press `enter` on the node.
        ko: |
          다섯 번째가 왜 기다리는지는 `docker service ps --no-trunc proxy`에, 그 노드에 누가 있는지는
          `docker node ps`에 노드 이름을 붙이면 나옵니다. 노드에서 `enter`를 눌러도 됩니다.
      - en: |
          `stats` uses port 80 on `node3`. Move it with `docker service update`, using
          `--publish-rm mode=host,target=8080` and `--publish-add mode=host,published=8081,target=8080`.
        ko: |
          `stats`가 `node3`의 80번 포트를 쥐고 있습니다. 다른 포트를 주세요. `docker service update`에
          `--publish-rm mode=host,target=8080`과 `--publish-add mode=host,published=8081,target=8080`을 쓰면 됩니다.
    solution:
      docker:
        - docker service update --detach --publish-rm mode=host,target=8080 --publish-add mode=host,published=8081,target=8080 stats
      keys:
        - ":docker service update --publish-rm mode=host,target=8080 --publish-add mode=host,published=8081,target=8080 stats<enter>"
        - <enter>
    explanation:
      en: |
        A port in `host` mode belongs to the first task that uses it on a node. Swarm rejects duplicate ingress ports,
        but allows duplicate host ports, because the tasks might run on different nodes. The conflict only appears
        during scheduling.

        To diagnose this, note that `proxy` was at 4/5, and its fifth task reported "host-mode port already in use on
        1 node". If a problem affects only some users, test each node separately.
      ko: |
        `host` 모드 포트는 노드마다 따로 있고, 먼저 뜬 쪽이 가집니다. 인그레스 포트가 겹치면 스웜이 거절하지만, 호스트
        포트는 서로 다른 노드에 뜰 수도 있으니 받아 줍니다. 모든 노드에 떠야 하는 서비스는 나중에야 문제를 알게
        됩니다.

        `proxy`가 4/5였고 다섯 번째 태스크에 "host-mode port already in use on 1 node"라고 적혀 있었습니다. "저는 항상
        됩니다"라는 말이 나오면 노드마다 하나씩 확인해 보세요.

question:
  text:
    en: |
      Next month, someone creates another service that publishes port 80 in host mode. `proxy` already uses that port
      on every node. What happens?
    ko: |
      다음 달에 누가 또 80번 포트를 호스트 모드로 공개하는 서비스를 만듭니다. 모든 노드에서 `proxy`가 쓰고 있는
      포트입니다. 어떻게 될까요?
  answers:
    - text: {en: Docker rejects the service, ko: 도커가 만들어 주지 않습니다}
      reply:
        en: Docker would reject a duplicate ingress port. Host ports are per node, and a node might become available later.
        ko: 인그레스 포트라면 거절합니다. 호스트 포트는 노드마다 따로라서, 언젠가 빈 노드가 생길 수도 있기 때문입니다.
    - text: {en: "The service is created, but its task stays pending", ko: "만들어지고, 기다립니다"}
      right: true
      reply:
        en: The command succeeds, and the task shows why it is pending.
        ko: 오류도 없습니다. 이유가 어디에 적히는지는 이제 알고 있습니다.
    - text: {en: The service takes the port from one proxy task, ko: 프록시 하나의 포트를 빼앗습니다}
      reply:
        en: A task keeps its port until it stops.
        ko: 포트를 쥔 쪽이 끝날 때까지 가집니다.
  then:
    - docker service create --detach --name newcomer --publish mode=host,published=80,target=80 shop/newcomer:0.1
    - wait 5s
  outcome:
    - service: newcomer
      running: 0
    - tasks: 1
      service: newcomer
      state: pending
      error: "*host-mode port already in use*"
      say: {en: the new task is waiting for the port, ko: 태스크가 포트를 기다림}
  explanation:
    en: |
      Creating a service only stores the desired state. Check its tasks to see whether it can actually run.
    ko: |
      "만들어졌다"는 원하는 것을 스웜이 받아 적었다는 뜻입니다. 정말 되는지는 태스크에 나옵니다.
