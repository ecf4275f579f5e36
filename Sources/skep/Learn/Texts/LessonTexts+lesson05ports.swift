// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson05ports = [
        "lessons/05-ports.yml": ###"""
# How visitors from outside reach a service, and at which of the machines.
title:
  en: Published ports
  ko: 공개 포트
about:
  en: One port, open on every machine, whichever of them runs the containers; and the exception.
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
        What runs on an overlay network is invisible from outside. A visitor needs a published port:
        `--publish 8010:80` opens 8010 to the world, and leads to port 80 of the containers.

        Create `image-gallery` with 2 replicas of `diamol/ch09-image-gallery`, on the network `iotd-net`, and open
        it at port 8010. Then visit it: `:request node1:8010 6` sends six requests, as `curl http://node1:8010`
        would send one. Try the other nodes, too.
      ko: |
        오버레이 네트워크 안에서 도는 것은 바깥에서 보이지 않습니다. 손님을 받으려면 포트를 공개해야 해요.
        `--publish 8010:80`은 바깥에 8010을 열고, 컨테이너의 80번 포트로 이어 줍니다.

        `diamol/ch09-image-gallery` 레플리카 2개로 `image-gallery`를 만들어 `iotd-net`에 붙이고 8010으로 여세요.
        그리고 찾아가 보세요. `:request node1:8010 6`은 요청을 여섯 번 보냅니다. `curl http://node1:8010`을 여섯 번
        친 셈이지요. 다른 노드로도 보내 보세요.
    goal:
      - service: image-gallery
        image: diamol/ch09-image-gallery
        replicas: 2
        networks: iotd-net
        ports: "8010:80"
        running: all
    wrong:
      - when:
          - service: image-gallery
            ports: "80:8010"
        say:
          en: |
            The other way round: port 80 is open now, and leads to port 8010 of the containers, where nobody
            listens. Outside comes first. Mend it with
            `docker service update --publish-rm 80:8010 --publish-add 8010:80 image-gallery`.
          ko: |
            앞뒤가 바뀌었습니다. 지금은 바깥의 80이 열려 있고, 컨테이너의 8010으로 이어지는데 거기서는 아무도 듣지
            않아요. 바깥이 먼저입니다.
            `docker service update --publish-rm 80:8010 --publish-add 8010:80 image-gallery`로 고치세요.
        try:
          - docker service create --detach --name image-gallery --network iotd-net --publish 80:8010 --replicas 2 diamol/ch09-image-gallery
      - when:
          - service: image-gallery
          - not: [{service: image-gallery, ports: "8010:80"}]
        say:
          en: |
            The gallery runs, but its door at 8010 is shut. Open it as it runs:
            `docker service update --publish-add 8010:80 image-gallery`.
          ko: |
            갤러리는 돌고 있는데 8010 문이 닫혀 있습니다. 돌고 있는 채로 열 수 있어요.
            `docker service update --publish-add 8010:80 image-gallery`
        try:
          - docker service create --detach --name image-gallery --network iotd-net --replicas 2 diamol/ch09-image-gallery
      - when:
          - service: image-gallery
            ports: "8010:80"
          - not: [{service: image-gallery, networks: iotd-net}]
        say:
          en: |
            Visitors get in, but the gallery itself reaches nobody: it is not on `iotd-net`, where the pictures are.
            `docker service update --network-add iotd-net image-gallery` connects it.
          ko: |
            손님은 들어오는데 갤러리가 사진을 못 가져옵니다. 사진이 있는 `iotd-net`에 붙지 않았거든요.
            `docker service update --network-add iotd-net image-gallery`로 연결하세요.
        try:
          - docker service create --detach --name image-gallery --publish 8010:80 --replicas 2 diamol/ch09-image-gallery
    hints:
      - en: It is `docker service create` with `--network` as before, and with `--publish` as well.
        ko: 전처럼 `docker service create`에 `--network`를 쓰고, `--publish`를 하나 더 붙입니다.
      - en: "Outside first, inside second: `--publish 8010:80`."
        ko: "바깥이 먼저, 안이 나중입니다. `--publish 8010:80`"
      - en: "`:docker service create --name image-gallery --network iotd-net --publish 8010:80 --replicas 2`, and the image's name at the end."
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
        Two replicas, three machines, and all three answer. Every node listens at 8010, and hands a visitor on to
        some replica, on another machine if need be. That is the ingress network, also called the routing mesh. Your
        load balancer may point at any node.
      ko: |
        레플리카는 둘, 컴퓨터는 셋인데 셋 다 대답합니다. 모든 노드가 8010에서 듣다가, 필요하면 다른 컴퓨터에 있는
        레플리카에게라도 손님을 넘겨 주기 때문입니다. 이것이 인그레스 네트워크이고, 라우팅 메시라고도 합니다. 로드
        밸런서는 아무 노드나 가리켜도 됩니다.

  - name: taken
    text:
      en: |
        Next, the page of random numbers: `num-web`, 3 replicas of `diamol/numbers-web:v3`, on the network
        `test-12`, where `num-api` has the numbers ready. People know it by port 8020, so that is where it must be.

        Docker may object. Read what it says: a port belongs to one service in the whole swarm. What nobody needs
        any more, `docker service rm NAME` takes away.
      ko: |
        다음은 무작위 숫자를 보여 주는 페이지입니다. `diamol/numbers-web:v3` 레플리카 3개로 `num-web`을 만들어
        `test-12`에 붙이세요. 숫자를 내주는 `num-api`가 거기 있습니다. 사람들은 8020으로 찾아오니 꼭 8020이어야
        합니다.

        도커가 안 된다고 할 수도 있어요. 무슨 말인지 읽어 보세요. 포트 하나는 스웜 전체에서 한 서비스만 쓸 수
        있습니다. 이제 아무도 안 쓰는 서비스는 `docker service rm 이름`으로 지웁니다.
    goal:
      - service: num-web
        image: diamol/numbers-web:v3
        networks: test-12
        ports: "8020:80"
        running: all
    wrong:
      - when:
          - refused: "*already in use*"
        say:
          en: |
            That was docker's objection: 8020 has an owner, and the message names it. Nobody needs `old-page` any
            more, so `docker service rm old-page` makes room. Then create `num-web` once more.
          ko: |
            도커가 안 된다고 했네요. 8020에는 주인이 있고, 메시지에 이름이 나옵니다. `old-page`는 이제 아무도 안 쓰니
            `docker service rm old-page`로 자리를 비우고, `num-web`을 다시 만드세요.
        try:
          - docker service create --detach --replicas 3 --network test-12 --publish 8020:80 --name num-web diamol/numbers-web:v3
      - when:
          - service: num-web
          - not: [{service: num-web, ports: "8020"}]
        say:
          en: |
            `num-web` runs, but not where people look for it. 8020 still belongs to `old-page`. Remove that, and
            then `docker service update --publish-add 8020:80 num-web` opens the right door.
          ko: |
            `num-web`은 도는데 사람들이 찾아오는 곳이 아닙니다. 8020은 아직 `old-page`가 쓰고 있어요. 그걸 지우고
            `docker service update --publish-add 8020:80 num-web`으로 그 문을 여세요.
        try:
          - docker service create --detach --replicas 3 --network test-12 --publish 8021:80 --name num-web diamol/numbers-web:v3
    hints:
      - en: "`docker service ls` shows under PORTS who has 8020."
        ko: "`docker service ls`의 PORTS를 보면 누가 8020을 쓰는지 나옵니다."
      - en: "First `docker service rm old-page`, then create `num-web`. The box wants to hear `old-page` once more."
        ko: "먼저 `docker service rm old-page`, 그다음 `num-web`을 만듭니다. 확인 창이 뜨면 `old-page`를 한 번 더 치세요."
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
        Since every node listens at 8020, there is only one 8020 in the swarm, whoever runs where. Inside, that is
        no matter: `num-web` and `image-gallery` both use port 80 of their own containers.
      ko: |
        모든 노드가 8020에서 듣기 때문에, 누가 어디서 돌든 스웜에 8020은 하나뿐입니다. 안쪽은 상관없어요.
        `num-web`도 `image-gallery`도 저마다 제 컨테이너의 80번을 씁니다.

  - name: host
    text:
      en: |
        The detour over the ingress takes a little time, and hides who the visitor is. A proxy that runs on every
        node can do without: in host mode a port leads straight to the container on that same machine.

        Create `proxy` from `nginx:1.27`, with `--mode global`, which runs one on each node, and with
        `--publish mode=host,published=80,target=80`.
      ko: |
        인그레스를 거치면 시간이 조금 더 들고, 손님이 누구인지도 가려집니다. 노드마다 하나씩 도는 프록시라면 거칠
        필요가 없지요. 호스트 모드에서는 포트가 바로 그 컴퓨터의 컨테이너로 이어집니다.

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
            Port 80 is open, but by way of the ingress: a visitor of `node1` may end up on `node3`. Remove the
            service with `docker service rm proxy`, and write the port in its long form, with `mode=host`.
          ko: |
            80이 열리긴 했는데 인그레스를 거칩니다. `node1`로 온 손님이 `node3`으로 갈 수도 있어요.
            `docker service rm proxy`로 지우고, 포트를 `mode=host`가 든 긴 형식으로 쓰세요.
        try:
          - docker service create --detach --name proxy --mode global --publish 80:80 nginx:1.27
      - when:
          - service: proxy
            mode: replicated
        say:
          en: |
            That is a number of replicas, not one on each node. A service keeps its mode for life: remove it with
            `docker service rm proxy`, and create it with `--mode global`.
          ko: |
            노드마다 하나가 아니라 정해진 개수만큼 뜨는 서비스입니다. 이 모드는 나중에 바꿀 수 없으니,
            `docker service rm proxy`로 지우고 `--mode global`로 다시 만드세요.
        try:
          - docker service create --detach --name proxy --publish mode=host,published=80,target=80 nginx:1.27
    hints:
      - en: No number of replicas is needed. There are as many as there are nodes.
        ko: 레플리카 수는 필요 없습니다. 노드 수만큼 뜨니까요.
      - en: In the long form of `--publish` there are commas, and no blanks.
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
        Three nodes, three containers, and each answers for its own machine. In host mode a port can be used once on
        each node, so a second container would find no place there. `docker service ls` shows no port for `proxy`;
        `docker service ps proxy` does, task by task.
      ko: |
        노드 셋에 컨테이너 셋이 떠서 저마다 제 컴퓨터를 맡습니다. 호스트 모드에서는 노드마다 포트를 한 번만 쓸 수
        있어서, 같은 노드에 두 번째 컨테이너는 자리가 없습니다. 이 포트는 `docker service ls`에는 안 보이고,
        `docker service ps proxy`에 태스크마다 나옵니다.

question:
  text:
    en: |
      `node3` is to be repaired and gives all its containers away, but stays switched on. A visitor knocks there at
      8010, the gallery, and at 80, the proxy. Who answers?
    ko: |
      `node3`을 손보려고 컨테이너를 모두 내보냅니다. 전원은 켜 둔 채로요. 손님이 `node3`의 8010(갤러리)과
      80(프록시)을 두드립니다. 누가 대답할까요?
  answers:
    - text: {en: Both, ko: 둘 다}
      reply:
        en: The proxy's port leads only to the container on the same machine, and there is none now.
        ko: 프록시의 포트는 같은 컴퓨터의 컨테이너로만 이어지는데, 이제 거기 없습니다.
    - text: {en: Only the gallery, ko: 갤러리만}
      right: true
      reply:
        en: Yes. The ingress hands the visitor on; a port in host mode has nobody to hand on to.
        ko: 맞습니다. 인그레스는 손님을 다른 노드로 넘겨 주지만, 호스트 모드 포트는 넘겨줄 데가 없습니다.
    - text: {en: Nobody, ko: 아무도}
      reply:
        en: No container runs there, but the node still belongs to the swarm, and listens at 8010.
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
      See for yourself with `:request node3:8010 4` and `:request node3:80`. So whoever sends visitors to ports in
      host mode must know which nodes are at work; for all other ports any node will do.
    ko: |
      `:request node3:8010 4`와 `:request node3:80`으로 확인해 보세요. 호스트 모드 포트로 손님을 보낼 때는 어느
      노드가 일하고 있는지 알아야 합니다. 다른 포트는 아무 노드나 괜찮고요.
"""###,
    ]
}
