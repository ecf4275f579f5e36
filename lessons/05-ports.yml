# How external clients reach a service, and through which nodes.
title:
  en: Published ports
  ko: 공개 포트
about:
  en: Expose a service on every node with the routing mesh, or use host mode.
  ko: 컨테이너가 어디서 돌든 모든 컴퓨터에서 열리는 포트, 그리고 그 예외를 알아봅니다.
minutes: 12

start:
  nodes: 3
  do:
    - docker network create --driver overlay iotd-net
    - docker service create --detach --name iotd --replicas 3 --network iotd-net diamol/ch09-image-of-the-day
    - docker service create --detach --name accesslog --replicas 2 --network iotd-net diamol/ch09-access-log
    - docker network create --driver overlay test-12
    - docker service create --detach --name num-api --replicas 3 --network test-12 diamol/numbers-api:v3
    - docker service create --detach --name old-page --publish 8020:80 nginx:1.27
    - wait 60s

steps:
  - name: publish
    text:
      en: |
        Services on an overlay network are not reachable from outside until you publish a port. `--publish 8010:80`
        opens port 8010 and forwards it to port 80 in the containers.

        Create `image-gallery` with 2 replicas of `diamol/ch09-image-gallery` on the network `iotd-net`, and publish
        it on port 8010. Then test it: `:request node1:8010 6` sends six requests like `curl http://node1:8010`. Try
        the other nodes too.
      ko: |
        오버레이 네트워크 안에서 도는 것은 바깥에서 보이지 않습니다. 손님을 받으려면 포트를 공개해야 합니다.
        `--publish 8010:80`은 바깥에 8010을 열고, 컨테이너의 80번 포트로 이어 줍니다.

        `diamol/ch09-image-gallery` 레플리카 2개로 `image-gallery`를 만들어 `iotd-net`에 붙이고 8010으로 여세요.
        그리고 찾아가 보세요. `:request node1:8010 6`은 요청을 여섯 번 보냅니다. `curl http://node1:8010`을 여섯 번 친
        셈입니다. 다른 노드로도 보내 보세요.
    goal:
      - service: image-gallery
        image: diamol/ch09-image-gallery
        replicas: 2
        networks: iotd-net
        ports: "8010:80 ingress"
        running: all
    wrong:
      - when:
          - {service: image-gallery, ports: "8010:80 host"}
        say:
          en: |
            In host mode, port 8010 is open only on nodes that run a replica. Undo, and use `--publish 8010:80` to
            open it on every node.
          ko: |
            호스트 모드에서는 레플리카가 있는 노드에서만 8010 포트가 열립니다. 되돌린 다음 `--publish 8010:80`으로
            모든 노드에서 여세요.
        try:
          - docker service create --detach --name image-gallery --network iotd-net --publish mode=host,published=8010,target=80 --replicas 2 diamol/ch09-image-gallery
          - wait 20s
      - when:
          - service: image-gallery
            ports: "80:8010"
        say:
          en: |
            The ports are reversed. Port 80 now forwards to container port 8010, where nothing is listening. The
            published port comes first. Fix it with
            `docker service update --publish-rm 80:8010 --publish-add 8010:80 image-gallery`.
          ko: |
            앞뒤가 바뀌었습니다. 지금은 바깥의 80이 열려 있고, 컨테이너의 8010으로 이어지는데 거기서는 아무도 듣지
            않습니다. 바깥이 먼저입니다.
            `docker service update --publish-rm 80:8010 --publish-add 8010:80 image-gallery`로 고치세요.
        try:
          - docker service create --detach --name image-gallery --network iotd-net --publish 80:8010 --replicas 2 diamol/ch09-image-gallery
      - when:
          - service: image-gallery
          - not: [{service: image-gallery, ports: "8010:80"}]
        say:
          en: |
            The gallery is running, but port 8010 is not published. Add the port to the running service with
            `docker service update --publish-add 8010:80 image-gallery`.
          ko: |
            갤러리는 돌고 있는데 8010 문이 닫혀 있습니다. 돌고 있는 채로 열 수 있습니다.
            `docker service update --publish-add 8010:80 image-gallery`
        try:
          - docker service create --detach --name image-gallery --network iotd-net --replicas 2 diamol/ch09-image-gallery
      - when:
          - service: image-gallery
            ports: "8010:80"
          - not: [{service: image-gallery, networks: iotd-net}]
        say:
          en: |
            Clients can reach the gallery, but the gallery cannot load its images because it is not on `iotd-net`.
            Attach it with `docker service update --network-add iotd-net image-gallery`.
          ko: |
            손님은 들어오는데 갤러리가 사진을 못 가져옵니다. 사진이 있는 `iotd-net`에 붙지 않았습니다.
            `docker service update --network-add iotd-net image-gallery`로 연결하세요.
        try:
          - docker service create --detach --name image-gallery --publish 8010:80 --replicas 2 diamol/ch09-image-gallery
    hints:
      - en: Use `docker service create` with `--network` as before, and add `--publish`.
        ko: 전처럼 `docker service create`에 `--network`를 쓰고, `--publish`를 하나 더 붙입니다.
      - en: "The published port comes first, then the container port: `--publish 8010:80`."
        ko: "바깥이 먼저, 안이 나중입니다. `--publish 8010:80`"
      - en: Type `:docker service create --name image-gallery --network iotd-net --publish 8010:80 --replicas 2`, followed by the image name.
        ko: "`:docker service create --name image-gallery --network iotd-net --publish 8010:80 --replicas 2`를 쓰고 맨 끝에 이미지 이름을 붙이세요."
    solution:
      docker:
        - docker service create --detach --name image-gallery --network iotd-net --publish 8010:80 --replicas 2 diamol/ch09-image-gallery
      keys:
        - ":docker service create --detach --name image-gallery --network iotd-net --publish 8010:80 --replicas 2 diamol/ch09-image-gallery<enter>"
        - <enter>
        - wait 5s
        - ":request node1:8010 6<enter>"
    explanation:
      en: |
        All three nodes respond, even though there are only two replicas. Every node listens on port 8010 and forwards
        each connection to a replica, on another node if necessary. This is the ingress network, also called the
        routing mesh. Your load balancer can use any node.
      ko: |
        레플리카는 둘, 컴퓨터는 셋인데 셋 다 대답합니다. 모든 노드가 8010에서 듣다가, 필요하면 다른 컴퓨터에 있는
        레플리카에게라도 손님을 넘겨 주기 때문입니다. 이것이 인그레스 네트워크(routing mesh)입니다. 로드
        밸런서는 아무 노드나 가리켜도 됩니다.

  - name: taken
    text:
      en: |
        Next, deploy a page that shows random numbers. Create `num-web` with 3 replicas of `diamol/numbers-web:v3` on
        the network `test-12`, where `num-api` is already running. Users expect it on port 8020.

        If Docker returns an error, read it carefully. Only one service in the swarm can publish a given port. You can
        remove an unused service with `docker service rm NAME`. On a real swarm, you cannot undo that.
      ko: |
        다음은 무작위 숫자를 보여 주는 페이지입니다. `diamol/numbers-web:v3` 레플리카 3개로 `num-web`을 만들어
        `test-12`에 붙이세요. 숫자를 내주는 `num-api`가 거기 있습니다. 사람들은 8020으로 찾아오니 꼭 8020이어야
        합니다.

        도커가 안 된다고 할 수도 있습니다. 무슨 말인지 읽어 보세요. 포트 하나는 스웜 전체에서 한 서비스만 쓸 수
        있습니다. 이제 아무도 안 쓰는 서비스는 `docker service rm 이름`으로 지웁니다. 실제 스웜에서는 되돌릴 수
        없습니다.
    goal:
      - service: num-web
        image: diamol/numbers-web:v3
        replicas: 3
        networks: test-12
        ports: "8020:80 ingress"
        running: all
    wrong:
      - when:
          - {service: num-web, ports: "8020:80 host"}
        say:
          en: |
            In host mode, port 8020 is open only on nodes that run a replica. Undo, and use `--publish 8020:80` to
            open it on every node.
          ko: |
            호스트 모드에서는 레플리카가 있는 노드에서만 8020 포트가 열립니다. 되돌린 다음 `--publish 8020:80`으로
            모든 노드에서 여세요.
        try:
          - docker service rm old-page
          - docker service create --detach --replicas 3 --network test-12 --publish mode=host,published=8020,target=80 --name num-web diamol/numbers-web:v3
          - wait 20s
      - when:
          - refused: "*already in use*"
        say:
          en: |
            Docker rejected the command because another service uses port 8020. The error names it: `old-page`, which
            is no longer needed. Run `docker service rm old-page`, then create `num-web` again.
          ko: |
            도커가 안 된다고 했습니다. 8020에는 주인이 있고, 메시지에 이름이 나옵니다. `old-page`는 이제 아무도 안
            쓰니 `docker service rm old-page`로 자리를 비우고, `num-web`을 다시 만드세요.
        try:
          - docker service create --detach --replicas 3 --network test-12 --publish 8020:80 --name num-web diamol/numbers-web:v3
      - when:
          - service: num-web
          - not: [{service: num-web, ports: "8020"}]
        say:
          en: |
            `num-web` is running, but not on port 8020, which `old-page` still uses. Remove that service, then run
            `docker service update --publish-add 8020:80 num-web`.
          ko: |
            `num-web`은 도는데 사람들이 찾아오는 곳이 아닙니다. 8020은 아직 `old-page`가 쓰고 있습니다. 그걸 지우고
            `docker service update --publish-add 8020:80 num-web`으로 그 문을 여세요.
        try:
          - docker service create --detach --replicas 3 --network test-12 --publish 8021:80 --name num-web diamol/numbers-web:v3
      - when:
          - {service: num-web, ports: "8020:80"}
          - not: [{service: num-web, replicas: 3}]
        say:
          en: |
            The port is correct, but `num-web` needs 3 replicas. Run `docker service scale num-web=3`.
          ko: |
            포트는 맞지만 `num-web`에는 레플리카 3개가 필요합니다. `docker service scale num-web=3`을 실행하세요.
        try:
          - docker service rm old-page
          - docker service create --detach --replicas 0 --network test-12 --publish 8020:80 --name num-web diamol/numbers-web:v3
          - wait 20s
    hints:
      - en: The PORTS column of `docker service ls` shows which service uses port 8020.
        ko: "`docker service ls`의 PORTS를 보면 누가 8020을 쓰는지 나옵니다."
      - en: Run `docker service rm old-page` and type `old-page` in the dialog to confirm. Then create `num-web`.
        ko: "먼저 `docker service rm old-page`, 그다음 `num-web`을 만듭니다. 대화 상자가 뜨면 `old-page`를 한 번 더 치세요."
      - en: "`:docker service create --replicas 3 --network test-12 --publish 8020:80 --name num-web diamol/numbers-web:v3`"
        ko: "`:docker service create --replicas 3 --network test-12 --publish 8020:80 --name num-web diamol/numbers-web:v3`"
    solution:
      docker:
        - docker service rm old-page
        - docker service create --detach --replicas 3 --network test-12 --publish 8020:80 --name num-web diamol/numbers-web:v3
      keys:
        - ":docker service rm old-page<enter>"
        - old-page<enter>
        - ":docker service create --detach --replicas 3 --network test-12 --publish 8020:80 --name num-web diamol/numbers-web:v3<enter>"
        - <enter>
    explanation:
      en: |
        Every node listens on port 8020, so only one service in the swarm can publish it, no matter where its tasks
        run. Container ports do not conflict: `num-web` and `image-gallery` both use port 80 in their own containers.
      ko: |
        모든 노드가 8020에서 듣기 때문에, 누가 어디서 돌든 스웜에 8020은 하나뿐입니다. 안쪽은 상관없습니다.
        `num-web`도 `image-gallery`도 저마다 제 컨테이너의 80번을 씁니다.

  - name: host
    text:
      en: |
        The routing mesh adds some latency and hides the client's IP address. A proxy that runs on every node can
        bypass it. In host mode, a published port goes directly to the container on the same node.

        Create `proxy` from `nginx:1.27`. Use `--mode global` to run one task on each node, and
        `--publish mode=host,published=80,target=80` for the port.
      ko: |
        인그레스를 거치면 시간이 조금 더 들고, 손님이 누구인지도 가려집니다. 노드마다 하나씩 도는 프록시라면 거칠
        필요가 없습니다. 호스트 모드에서는 포트가 바로 그 컴퓨터의 컨테이너로 이어집니다.

        `nginx:1.27`로 `proxy`를 만드세요. 노드마다 하나씩 띄우는 `--mode global`과
        `--publish mode=host,published=80,target=80`을 씁니다.
    goal:
      - service: proxy
        mode: global
        ports: "80:80 host"
        running: all
    wrong:
      - when:
          - service: proxy
            ports: "80:80 ingress"
        say:
          en: |
            Port 80 is published through the routing mesh, so a request to `node1` may be served by `node3`. Remove
            the service with `docker service rm proxy`, and create it again using the long port syntax with
            `mode=host`.
          ko: |
            80이 열리긴 했는데 인그레스를 거칩니다. `node1`로 온 손님이 `node3`으로 갈 수도 있습니다.
            `docker service rm proxy`로 지우고, 포트를 `mode=host`가 든 긴 형식으로 쓰세요.
        try:
          - docker service create --detach --name proxy --mode global --publish 80:80 nginx:1.27
      - when:
          - service: proxy
            mode: replicated
        say:
          en: |
            You created a replicated service, which does not run one task on each node. A service's mode cannot be
            changed. Remove it with `docker service rm proxy`, and create it again with `--mode global`.
          ko: |
            노드마다 하나가 아니라 정해진 개수만큼 뜨는 서비스입니다. 이 모드는 나중에 바꿀 수 없으니,
            `docker service rm proxy`로 지우고 `--mode global`로 다시 만드세요.
        try:
          - docker service create --detach --name proxy --publish mode=host,published=80,target=80 nginx:1.27
    hints:
      - en: Do not set a number of replicas. A global service runs one task per node.
        ko: 레플리카 수는 필요 없습니다. 노드 수만큼 뜨기 때문입니다.
      - en: The long syntax of `--publish` separates its fields with commas and has no spaces.
        ko: "`--publish`의 긴 형식에는 쉼표만 쓰고 빈칸은 넣지 않습니다."
      - en: "`:docker service create --name proxy --mode global --publish mode=host,published=80,target=80 nginx:1.27`"
        ko: "`:docker service create --name proxy --mode global --publish mode=host,published=80,target=80 nginx:1.27`"
    solution:
      docker:
        - docker service create --detach --name proxy --mode global --publish mode=host,published=80,target=80 nginx:1.27
      keys:
        - ":docker service create --detach --name proxy --mode global --publish mode=host,published=80,target=80 nginx:1.27<enter>"
        - <enter>
    explanation:
      en: |
        Each of the three nodes now serves requests from its own container. A host-mode port can be used only once per
        node, so a second container could not be scheduled there. `docker service ls` shows no port for `proxy`, but
        `docker service ps proxy` shows the port of each task.
      ko: |
        노드 셋에 컨테이너 셋이 떠서 저마다 제 컴퓨터를 맡습니다. 호스트 모드에서는 노드마다 포트를 한 번만 쓸 수
        있어서, 같은 노드에 두 번째 컨테이너는 자리가 없습니다. 이 포트는 `docker service ls`에는 안 보이고,
        `docker service ps proxy`에 태스크마다 나옵니다.

question:
  text:
    en: |
      You drain `node3` for maintenance, so it stays on but runs no containers. A client connects to it on port 8010
      (the gallery) and port 80 (the proxy). Which service responds?
    ko: |
      `node3`을 손보려고 컨테이너를 모두 내보냅니다. 전원은 켜 둔 채입니다. 손님이 `node3`의 8010(갤러리)과
      80(프록시)을 두드립니다. 누가 대답할까요?
  answers:
    - text: {en: Both, ko: 둘 다}
      reply:
        en: A host-mode port only reaches a container on the same node, and `node3` no longer has one.
        ko: 프록시의 포트는 같은 컴퓨터의 컨테이너로만 이어지는데, 이제 거기 없습니다.
    - text: {en: Only the gallery, ko: 갤러리만}
      right: true
      reply:
        en: The routing mesh forwards the request to another node, but a host-mode port does not.
        ko: 인그레스는 손님을 다른 노드로 넘겨 주지만, 호스트 모드 포트는 넘겨줄 데가 없습니다.
    - text: {en: Neither, ko: 아무도}
      reply:
        en: The node runs no containers, but it is still in the swarm and listens on port 8010.
        ko: 컨테이너는 없어도 노드는 여전히 스웜의 일원이라, 8010에서 듣고 있습니다.
  then:
    - docker node update --availability drain node3
  outcome:
    - page: "node3:8010"
    - page: "node3:80"
      answers: false
    - page: "node1:80"
  explanation:
    en: |
      Try it with `:request node3:8010 4` and `:request node3:80`. With host-mode ports, your load balancer must know
      which nodes run a task. With the routing mesh, it can use any node.
    ko: |
      `:request node3:8010 4`와 `:request node3:80`으로 확인해 보세요. 호스트 모드 포트로 손님을 보낼 때는 어느 노드가
      일하고 있는지 알아야 합니다. 다른 포트는 아무 노드나 괜찮습니다.
