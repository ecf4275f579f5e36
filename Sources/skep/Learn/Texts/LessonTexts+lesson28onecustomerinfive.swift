// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson28onecustomerinfive = [
        "lessons/28-one-customer-in-five.yml": ###"""
# A global service wants port 80 of every node itself; on one node somebody else has it.
title:
  en: One customer in five
  ko: 다섯 명 중 한 명
about:
  en: Most people see the shop. Some see a page full of numbers.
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
        "One customer in five calls because she doesn't see the shop, but a page full of numbers. I've tried it
        twenty times, and I always get the shop!"

        You have won when `proxy` answers at port 80 of all 5 nodes, and `stats` can still be reached from
        outside, at whatever other port.
      ko: |
        "손님 다섯 중 한 명꼴로 전화가 와요. 쇼핑몰 대신 숫자만 잔뜩 나온대요. 저는 스무 번을 해 봐도 쇼핑몰이
        나오는데요!"

        `proxy`가 노드 5대 모두의 80번 포트에서 답하고, `stats`도 밖에서 다른 포트로 접속할 수 있으면 해결입니다.
    goal:
      - service: proxy
        running: 5
        ports: ["80:80 host"]
        say: {en: proxy answers at port 80 of 5 nodes, ko: 노드 5대의 80번 포트에서 proxy가 응답}
      - service: stats
        running: all
        ports: ["*:8080*"]
        say: {en: stats runs and has a port, ko: stats가 공개 포트로 실행 중}
    wrong:
      - when:
          - any:
              - not: [{service: stats}]
              - service: stats
                replicas: 0
        say:
          en: |
            The port is free, and the customers are happy. But now the boss asks where the numbers are. `stats`
            needs a port, only not this one.
          ko: |
            포트가 비었으니 손님은 좋아합니다. 그런데 이번에는 사장님이 숫자는 어디 갔냐고 묻습니다. `stats`에도
            포트는 필요합니다. 80번만 아니면 됩니다.
        try:
          - docker service scale --detach stats=0
      - when:
          - service: proxy
            since-begin: changed
            running: "< 5"
            constraints: ["node.*"]
        say:
          en: |
            Everything is green: 4 of 4. But green means only that you have what you asked for. `node3` is still
            the fifth address of the shop, and still shows numbers.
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
            The proxy has moved, and with it the address that all customers know. It is the other one that can
            go somewhere else.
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
            `stats` has got a port more, and has kept the old one, too: now it wants both. `--publish-rm 8080` means the
            ingress port of that number; a port in host mode is taken away with `mode=host,target=8080`.
          ko: |
            `stats`에 포트가 하나 늘었을 뿐, 옛 포트도 그대로입니다. 이제 둘 다 달라고 하네요. `--publish-rm 8080`은
            인그레스 포트를 뜻합니다. 호스트 모드 포트는 `mode=host,target=8080`이라고 써야 빠집니다.
        try:
          - docker service update --detach --publish-rm 8080 --publish-add mode=host,published=8081,target=8080 stats
      - when:
          - service: stats
          - not: [{service: stats, ports: ["*:8080*"]}]
        say:
          en: |
            Now nobody gets to the numbers. Inside its container `stats` listens at 8080: publish that at a port
            that is free.
          ko: |
            이제 숫자 페이지에 들어갈 길이 없습니다. `stats`는 컨테이너 안에서 8080번 포트를 쓰니, 비어 있는 바깥
            포트를 거기에 이어 주세요.
        try:
          - docker service update --detach --publish-rm mode=host,target=8080 stats
    hints:
      - en: Five nodes, one customer in five. On which one is the `proxy` missing?
        ko: 노드는 다섯, 손님은 다섯 중 하나. `proxy`가 없는 노드는 어디일까요?
      - en: |
          `docker service ps --no-trunc proxy` says why the fifth waits, and `docker node ps` with that node's
          name who is there. `enter` on a node does the same.
        ko: |
          다섯 번째가 왜 기다리는지는 `docker service ps --no-trunc proxy`에, 그 노드에 누가 있는지는
          `docker node ps`에 노드 이름을 붙이면 나옵니다. 노드에서 `enter`를 눌러도 됩니다.
      - en: |
          `stats` holds port 80 of `node3`. Give it another: `docker service update`, with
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
        A port in `host` mode belongs to one node, and whoever runs there first has it. Swarm refuses two services
        with the same ingress port, but not two with the same host port: they might land on different nodes. One
        that wants every node finds out late.

        Where to see it: `proxy` was at 4/5, and its fifth task said "host-mode port already in use on 1 node".
        "It always works for me" is a reason to ask each node for itself.
      ko: |
        `host` 모드 포트는 노드마다 따로 있고, 먼저 뜬 쪽이 가집니다. 인그레스 포트가 겹치면 스웜이 거절하지만,
        호스트 포트는 서로 다른 노드에 뜰 수도 있으니 받아 줍니다. 모든 노드에 떠야 하는 서비스는 나중에야 문제를
        알게 되지요.

        `proxy`가 4/5였고 다섯 번째 태스크에 "host-mode port already in use on 1 node"라고 적혀 있었습니다. "저는
        항상 되는데요"라는 말이 나오면 노드마다 하나씩 확인해 보세요.

question:
  text:
    en: |
      Next month somebody creates a service that publishes port 80 in host mode, too. The `proxy` has it on every node.
      What happens?
    ko: |
      다음 달에 누가 또 80번 포트를 호스트 모드로 공개하는 서비스를 만듭니다. 모든 노드에서 `proxy`가 쓰고 있는데요.
      어떻게 될까요?
  answers:
    - text: {en: Docker refuses to create it, ko: 도커가 만들어 주지 않습니다}
      reply:
        en: With an ingress port it would. Host ports belong to nodes, and a node might yet become free.
        ko: 인그레스 포트라면 거절합니다. 호스트 포트는 노드마다 따로라서, 언젠가 빈 노드가 생길 수도 있으니까요.
    - text: {en: It is created and waits, ko: "만들어지고, 기다립니다"}
      right: true
      reply:
        en: Yes, without an error. You know by now where the reason stands.
        ko: 맞습니다. 오류도 없습니다. 이유가 어디에 적히는지는 이제 아시지요.
    - text: {en: It takes the port from one proxy, ko: 프록시 하나의 포트를 빼앗습니다}
      reply:
        en: Whoever has a port keeps it until it ends.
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
      say: {en: its task waits for the port, ko: 태스크가 포트를 기다림}
  explanation:
    en: |
      "Created" means that Swarm has written down what you want. Whether it is possible stands at the tasks.
    ko: |
      "만들어졌다"는 원하는 것을 스웜이 받아 적었다는 뜻입니다. 정말 되는지는 태스크에 나옵니다.
"""###,
    ]
}
