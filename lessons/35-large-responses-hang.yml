# The network between the nodes has a smaller MTU than the overlay driver assumes.
title:
  en: Large responses hang
  ko: 큰 응답이 멈춥니다
about:
  en: Ping works between containers, but pages do not load after a move to a VPN.
  ko: VPN으로 옮긴 뒤 컨테이너 사이의 핑은 되는데 페이지가 열리지 않습니다.
kind: trouble
minutes: 6

start:
  nodes: 3
  do:
    - docker network create --driver overlay shop-net
    - docker service create --name web --replicas 3 --network shop-net nginx:1.28
    - docker service create --name cart --replicas 3 --network shop-net shop/cart:2.2
    - wait 1m
    - ":fault mtu node3"
    - wait 1m

steps:
  - name: mtu
    text:
      en: |
        "`node3` is now connected through a VPN. Names resolve and ping works, but many requests from `web` to `cart`
        hang. We cannot change the VPN."

        Goal: move both services from `shop-net` to a new network, `vpn-net`, that works through the VPN.
      ko: |
        "`node3`이 이제 VPN으로 연결됩니다. 이름 조회와 핑은 되는데 `web`에서 `cart`로 가는 요청이 자주 멈춥니다.
        VPN은 바꿀 수 없습니다."

        목표: 두 서비스를 `shop-net`에서, VPN을 거쳐도 동작하는 새 네트워크 `vpn-net`으로 옮기세요.
    goal:
      - network: vpn-net
        mtu: "<= 1400"
        say: {en: vpn-net works through the VPN, ko: vpn-net이 VPN을 거쳐도 동작함}
      - all:
          - {service: web, networks: vpn-net, replicas: 3, updated: all, running: all}
          - {service: cart, networks: vpn-net, replicas: 3, updated: all, running: all}
        say: {en: both services run on vpn-net, ko: 두 서비스 모두 vpn-net에서 실행}
      - not:
          - any: [{service: web, networks: shop-net}, {service: cart, networks: shop-net}]
        say: {en: no service uses shop-net, ko: shop-net을 쓰는 서비스 없음}
    wrong:
      - when:
          - {network: vpn-net, mtu: "> 1400"}
        say:
          en: |
            `vpn-net` has the same problem. A network's options cannot be changed, so remove it, and create it again
            with the option that `:network check --probe` suggests.
          ko: |
            `vpn-net`에도 같은 문제가 있습니다. 네트워크 옵션은 바꿀 수 없으므로 삭제한 다음 `:network check --probe`가
            제안하는 옵션으로 다시 만드세요.
        try:
          - docker network create --driver overlay vpn-net
      - when:
          - {service: cart, since-begin: changed}
          - not: [{network: vpn-net}]
        say:
          en: Changing the service does not help, because its new tasks send packets of the same size.
          ko: 서비스를 바꿔도 소용없습니다. 새 태스크도 같은 크기의 패킷을 보냅니다.
        try:
          - docker service update --detach --force cart
          - wait 10s
    hints:
      - en: A ping is a small packet, and a web page needs full-size packets.
        ko: 핑은 작은 패킷이고, 웹 페이지에는 최대 크기의 패킷이 필요합니다.
      - en: "`:network check --probe` tests both sizes, and suggests an option for the new network."
        ko: "`:network check --probe`는 두 크기를 모두 시험하고 새 네트워크에 쓸 옵션을 제안합니다."
      - en: |
          Run `docker network create -d overlay --opt com.docker.network.driver.mtu=1400 vpn-net`. Then update each
          service with `--network-rm shop-net --network-add vpn-net`.
        ko: |
          `docker network create -d overlay --opt com.docker.network.driver.mtu=1400 vpn-net`을 실행하세요. 그다음 각
          서비스를 `--network-rm shop-net --network-add vpn-net`으로 업데이트하세요.
    solution:
      docker:
        - docker network create --driver overlay --opt com.docker.network.driver.mtu=1400 vpn-net
        - docker service update --detach --network-rm shop-net --network-add vpn-net web
        - docker service update --detach --network-rm shop-net --network-add vpn-net cart
      keys:
        - ":docker network create --driver overlay --opt com.docker.network.driver.mtu=1400 vpn-net<enter>"
        - <enter>
        - ":docker service update --detach --network-rm shop-net --network-add vpn-net web<enter>"
        - <enter>
        - ":docker service update --detach --network-rm shop-net --network-add vpn-net cart<enter>"
        - <enter>
    explanation:
      en: |
        The overlay driver assumes that packets of 1500 bytes pass between nodes. This VPN has an MTU of 1400, so it
        drops full-size packets. With the MTU option, containers send smaller packets.

        In production, add the new network to all services before you remove the old one, so that they stay connected.
      ko: |
        오버레이 드라이버는 노드 사이에 1500바이트 패킷이 지나간다고 가정합니다. 이 VPN의 MTU는 1400이라서 최대 크기의
        패킷을 버립니다. MTU 옵션을 주면 컨테이너가 더 작은 패킷을 보냅니다.

        운영 환경에서는 연결이 끊기지 않도록 모든 서비스에 새 네트워크를 추가한 뒤 이전 네트워크를 제거하세요.

question:
  text:
    en: You create another overlay network without options. Which MTU does it assume between the nodes?
    ko: 옵션 없이 오버레이 네트워크를 하나 더 만듭니다. 이 네트워크는 노드 사이의 MTU를 얼마로 가정할까요?
  answers:
    - text: {en: "1400, because Docker measures it", ko: "1400, 도커가 측정하므로"}
      reply:
        en: Docker does not measure the MTU between nodes.
        ko: 도커는 노드 사이의 MTU를 측정하지 않습니다.
    - text: {en: "1500, the default", ko: "1500, 기본값"}
      right: true
      reply:
        en: Each overlay network needs the option.
        ko: 오버레이 네트워크마다 옵션이 필요합니다.
  then:
    - docker network create --driver overlay other-net
  outcome:
    - {network: other-net, mtu: 1500, say: {en: other-net has an MTU of 1500, ko: other-net의 MTU는 1500}}
  explanation:
    en: In a stack file, set the option under the network's `driver_opts`.
    ko: 스택 파일에서는 네트워크의 `driver_opts` 아래에 옵션을 지정합니다.
