# Two services that need to communicate are on different overlay networks.
title:
  en: Unknown host
  ko: 알 수 없는 호스트
about:
  en: The cart cannot find its database, although the database is healthy.
  ko: 장바구니가 데이터베이스를 못 찾습니다. 바로 옆에서 멀쩡히 돌고 있는데도 그렇습니다.
kind: trouble
minutes: 8

start:
  nodes: 3
  do:
    - docker network create --driver overlay shop-net
    - docker network create --driver overlay data-net
    - docker service create --name cart-db --network data-net redis:7
    - docker service create --name backup --network data-net shop/backup:1.0
    - docker service create --name cart --replicas 2 --network shop-net shop/cart:2.2
    - docker service create --name shop --replicas 2 --network shop-net --publish 8080:80 nginx:1.28
    - wait 1h

steps:
  - name: name
    text:
      en: |
        "The new cart fails with `unknown host cart-db`. But look at the service list: `cart-db` is running at 1/1,
        spelled exactly like that!"

        Goal: `cart` can resolve `cart-db`, `shop` can still resolve `cart`, and the database has no published port.
      ko: |
        "새 장바구니가 `unknown host cart-db`라고 합니다. 목록을 보세요. `cart-db`, 1/1, 잘 돌고, 철자도 똑같습니다.
        정말 답답합니다."

        `cart`가 `cart-db`를 찾고, `shop`도 여전히 `cart`를 찾고, 데이터베이스 포트는 바깥에 공개되지 않으면
        해결입니다.
    goal:
      - name: cart-db
        from: cart
        say: {en: cart can resolve cart-db, ko: cart에서 cart-db 이름이 조회됨}
      - name: cart
        from: shop
        say: {en: shop can resolve cart, ko: shop에서 cart 이름이 조회됨}
      - all:
          - service: cart-db
            replicas: ">= 1"
            running: all
          - service: cart
            running: all
        say: {en: cart and cart-db are running, ko: 둘 다 실행 중}
      - not: [{service: cart-db, ports: ["*:6379*"]}]
        say: {en: the database has no published port, ko: 데이터베이스의 공개 포트 없음}
    wrong:
      - when:
          - {service: cart-db, replicas: 0}
        say:
          en: |
            `cart-db` has 0 replicas, so it is not running. Scale it back up with `docker service scale cart-db=1`.
          ko: |
            `cart-db` 서비스는 레플리카가 0개라서 실행되지 않습니다. `docker service scale cart-db=1` 명령으로 다시
            늘리세요.
        try:
          - docker service update --detach --network-add data-net cart
          - docker service scale --detach cart-db=0
          - wait 20s
      - when:
          - service: cart-db
            ports: ["*:6379*"]
        say:
          en: |
            The database is now exposed to the internet, and the cart still cannot resolve its name. Published ports
            are for external clients, not for traffic between services.
          ko: |
            이제 온 세상이 데이터베이스에 접속할 수 있습니다. 그런데 장바구니는 여전히 이름을 모릅니다. 공개 포트는
            길거리로 난 문입니다. 둘은 같은 집에 삽니다.
        try:
          - docker service update --detach --publish-add 6379:6379 cart-db
          - wait 10s
      - when:
          - name: cart
            from: shop
            known: false
          - name: cart-db
            from: cart
        say:
          en: |
            The cart can now reach its database, but the shop can no longer reach the cart. A service can be on
            several networks, so it does not need to leave the first one.
          ko: |
            장바구니가 데이터베이스 쪽으로 이사 가 버려서, 이번에는 쇼핑몰이 못 찾습니다. 서비스는 여러 네트워크에
            동시에 있을 수 있습니다. 하나를 떠날 필요가 없습니다.
        try:
          - docker service update --detach --network-rm shop-net --network-add data-net cart
          - wait 15s
      - when:
          - any:
              - service: cart
                since-begin: changed
              - service: cart-db
                since-begin: changed
          - service: cart
            running: all
          - service: cart-db
            running: all
          - name: cart-db
            from: cart
            known: false
        say:
          en: |
            The new containers have the same problem. The name is correct, and both services are running. What must
            two services share before they can reach each other?
          ko: |
            컨테이너는 새것인데 여전히 모른답니다. 이름도 맞고 둘 다 돕니다. 서로 부르려면 두 서비스가 무엇을 함께 써야
            할까요?
        try:
          - docker service update --detach --force cart-db
          - wait 10s
    hints:
      - en: Service names resolve within a network, not across the swarm. Which networks is each service on?
        ko: 이름은 스웜 전체가 아니라 네트워크 안에서만 통합니다. 누가 어디에 있을까요?
      - en: |
          Open `:networks` and press Enter on each network to see its services. `:lookup cart-db from cart` explains
          why the lookup fails.
        ko: |
          `:networks`에서 하나씩 엔터를 누르면 누가 있는지 보입니다. `:lookup cart-db from cart`는 왜 답이 없는지 말해
          줍니다.
      - en: "Add a shared network and keep the existing one: `docker service update --network-add data-net cart`."
        ko: "있던 네트워크는 그대로 두고 만나게 하세요. `docker service update --network-add data-net cart`입니다."
    solution:
      docker:
        - docker service update --detach --network-add data-net cart
      keys:
        - ":docker service update --network-add data-net cart<enter>"
        - <enter>
    explanation:
      en: |
        Each overlay network has its own DNS records. `cart` was only on `shop-net`, which has no `cart-db`. Now it is
        on both networks, so the shop reaches the cart and the cart reaches the database, while the shop has no
        database access.

        To diagnose this, use `:lookup`, or run `nslookup cart-db` in a container. "Unknown host" points to names and
        networks, while "connection refused" points to the application.
      ko: |
        이름은 오버레이 네트워크마다 따로 관리됩니다. `cart`는 `shop-net`에서 물었는데, 거기에 `cart-db`라는 이름은
        없었습니다. 이제 `cart`는 양쪽에 다 있습니다. 쇼핑몰은 장바구니까지, 데이터베이스까지는 장바구니만 갑니다.
        원래 이래야 합니다.

        `:lookup`이나 컨테이너 안의 `nslookup cart-db`로 확인합니다. "Unknown host"는 이름과 네트워크 문제이고,
        "connection refused"라면 프로그램 문제입니다.
    outcomes:
      - when:
          - any:
              - all: [{service: cart-db, networks: shop-net}, {service: shop, networks: shop-net}]
              - all: [{service: cart-db, networks: data-net}, {service: shop, networks: data-net}]
        say:
          en: |
            Each overlay network has its own DNS records, and `cart` now shares a network with `cart-db`. But the
            public `shop` service can now reach the database too. It is safer to attach only `cart` to both networks.

            To diagnose this, use `:lookup`, or run `nslookup cart-db` in a container.
          ko: |
            DNS 레코드는 오버레이 네트워크마다 따로 있고, 이제 `cart`와 `cart-db`는 같은 네트워크에 있습니다. 하지만
            외부에 공개된 `shop`도 데이터베이스에 접근할 수 있게 되었습니다. `cart`만 두 네트워크에 연결하는 편이 더
            안전합니다.

            진단하려면 `:lookup`을 쓰거나 컨테이너 안에서 `nslookup cart-db`를 실행하세요.
        try:
          - docker service update --detach --network-add shop-net cart-db
      - when:
          - not: [{service: cart, networks: [shop-net, data-net]}]
        say:
          en: |
            Each overlay network has its own DNS records. `cart` was only on `shop-net`, which had no `cart-db`. The
            two services now share another network, so the name resolves.

            To diagnose this, use `:lookup`, or run `nslookup cart-db` in a container.
          ko: |
            DNS 레코드는 오버레이 네트워크마다 따로 있습니다. `cart`는 `cart-db`가 없는 `shop-net`에만 있었습니다.
            이제 두 서비스가 다른 네트워크를 함께 쓰므로 이름이 조회됩니다.

            진단하려면 `:lookup`을 쓰거나 컨테이너 안에서 `nslookup cart-db`를 실행하세요.
        try:
          - docker network create --driver overlay cart-net
          - docker service update --detach --network-add cart-net cart
          - docker service update --detach --network-add cart-net cart-db

question:
  text:
    en: |
      Before the holidays, you scale `cart` to 6 replicas. `shop` looks up the name `cart`. How many addresses does it
      get?
    ko: |
      크리스마스가 다가와 `cart`를 6개로 늘립니다. `shop`이 `cart`라는 이름을 물으면 주소를 몇 개 받을까요?
  answers:
    - text: {en: Six, ko: 여섯 개}
      reply:
        en: You get six if you look up `tasks.cart`, or if the service uses `--endpoint-mode dnsrr`.
        ko: "`tasks.cart`라고 묻거나, `--endpoint-mode dnsrr`로 만든 서비스라면 그렇습니다."
    - text: {en: One, ko: 한 개}
      right: true
      reply:
        en: The address is the service's virtual IP, which balances requests across all six replicas.
        ko: 서비스의 주소 하나를 받고, 요청은 그 뒤에서 여섯 개로 나뉩니다.
    - text: {en: "Two, one for each network", ko: "두 개, 네트워크마다 하나"}
      reply:
        en: The service has an address on each network, but a client only gets the address on the network they share.
        ko: 서비스에는 네트워크마다 주소가 있지만, 묻는 쪽에는 함께 쓰는 네트워크의 것만 알려 줍니다.
  then:
    - docker service scale --detach cart=6
  outcome:
    - service: cart
      replicas: 6
      running: all
    - name: cart
      from: shop
  explanation:
    en: |
      Check with `:lookup cart from shop`. The address stays the same as tasks come and go, so clients do not need to
      look it up again.
    ko: |
      `:lookup cart from shop`으로 확인해 보세요. 태스크가 오고 가도 주소는 그대로라서, 다시 물을 필요가 없습니다.
