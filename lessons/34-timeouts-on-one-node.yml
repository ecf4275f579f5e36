# A firewall blocks the overlay network's data port on one node.
title:
  en: Timeouts on one node
  ko: 한 노드에서만 나는 타임아웃
about:
  en: Some requests between services time out, although every task is running.
  ko: 모든 태스크가 실행 중인데 서비스 사이의 일부 요청이 타임아웃됩니다.
kind: trouble
minutes: 5

start:
  nodes: 4
  do:
    - docker network create --driver overlay shop-net
    - docker service create --name web --replicas 4 --network shop-net nginx:1.28
    - docker service create --name cart --replicas 4 --network shop-net shop/cart:2.2
    - wait 1m
    - ":fault vxlan node3"
    - wait 1m

steps:
  - name: isolate
    text:
      en: |
        "Since last night's firewall change, some requests from `web` to `cart` time out. All nodes are ready, and all
        tasks are running. The network team cannot help until tomorrow."

        Goal: find the affected node and drain it. Keep the other nodes active and all replicas running.
      ko: |
        "어젯밤 방화벽을 바꾼 뒤로 `web`에서 `cart`로 가는 요청 일부가 타임아웃됩니다. 노드는 모두 준비 상태이고
        태스크도 모두 실행 중입니다. 네트워크 팀은 내일에야 도와줄 수 있습니다."

        목표: 문제가 있는 노드를 찾아 드레인하세요. 다른 노드는 활성 상태로 두고 모든 레플리카를 실행하세요.
    goal:
      - node: node3
        availability: drain
        running: 0
        say: {en: the affected node is drained, ko: 문제가 있는 노드를 드레인함}
      - nodes: 3
        availability: active
        say: {en: the other nodes stay active, ko: 다른 노드는 활성 상태 유지}
      - all:
          - {service: web, replicas: 4, running: all}
          - {service: cart, replicas: 4, running: all}
        say: {en: all replicas are running, ko: 모든 레플리카가 실행 중}
    wrong:
      - when:
          - any:
              - {node: node1, availability: drain}
              - {node: node2, availability: drain}
              - {node: node4, availability: drain}
        say:
          en: |
            You drained a node that reaches most other nodes. Activate it again, and look for the node whose whole row
            and column fail in `:network check --probe`.
          ko: |
            다른 노드와 대부분 통신되는 노드를 드레인했습니다. 다시 활성화한 다음, `:network check --probe`에서 행과 열이
            모두 실패하는 노드를 찾으세요.
        try:
          - docker node update --availability drain node2
          - wait 10s
      - when:
          - {service: cart, since-begin: changed}
          - {node: node3, availability: active}
        say:
          en: Changing the service does not help, because its new tasks use the same network between the nodes.
          ko: 서비스를 바꿔도 소용없습니다. 새 태스크도 노드 사이의 같은 네트워크를 사용합니다.
        try:
          - docker service update --detach --force cart
          - wait 10s
    hints:
      - en: A node is ready if it reaches a manager. Traffic between containers uses other ports.
        ko: 노드는 매니저와 통신되면 준비 상태입니다. 컨테이너 사이의 트래픽은 다른 포트를 사용합니다.
      - en: "`:network check --probe` sends test packets between the tasks on each pair of nodes."
        ko: "`:network check --probe`는 노드 쌍마다 태스크 사이에 테스트 패킷을 보냅니다."
      - en: "Run `docker node update --availability drain node3`."
        ko: "`docker node update --availability drain node3`을 실행하세요."
    solution:
      docker:
        - docker node update --availability drain node3
      keys:
        - ":docker node update --availability drain node3<enter>"
        - <enter>
    explanation:
      en: |
        UDP port 4789 is blocked on `node3`. Overlay networks send all container traffic through this port, but Swarm
        never tests it, so nodes stay ready and tasks keep running. A drain is a workaround until the port is open.

        On a real swarm, run `skep network check --probe`.
      ko: |
        `node3`에서 UDP 4789 포트가 막혀 있습니다. 오버레이 네트워크는 모든 컨테이너 트래픽을 이 포트로 보내지만 스웜은
        이 포트를 검사하지 않습니다. 그래서 노드는 준비 상태이고 태스크도 계속 실행됩니다. 드레인은 포트를 열 때까지의
        임시 조치입니다.

        실제 스웜에서는 `skep network check --probe`를 실행하세요.

question:
  text:
    en: The port is still blocked, and you activate `node3` again. What status does Swarm report for the node?
    ko: 포트가 아직 막혀 있는데 `node3`을 다시 활성화합니다. 스웜은 이 노드의 상태를 어떻게 보고할까요?
  answers:
    - text: {en: Ready, ko: 준비됨}
      right: true
      reply:
        en: The status depends only on the heartbeats that the node sends to a manager.
        ko: 상태는 노드가 매니저에게 보내는 하트비트에만 달려 있습니다.
    - text: {en: Down, ko: 다운}
      reply:
        en: A node is down only if its heartbeats stop. They use TCP port 2377, which is open.
        ko: 노드는 하트비트가 끊겨야 다운됩니다. 하트비트는 열려 있는 TCP 2377 포트를 사용합니다.
  then:
    - docker node update --availability active node3
  outcome:
    - {node: node3, availability: active, status: ready}
  explanation:
    en: Swarm would place new tasks on this node again, so keep it drained until the port is open.
    ko: 스웜은 이 노드에 새 태스크를 다시 배치합니다. 포트가 열릴 때까지 드레인해 두세요.
