# Services on an overlay network reach each other by name, on any node.
title:
  en: Overlay networks and service discovery
  ko: 오버레이 네트워크와 서비스 디스커버리
about:
  en: Connect services to a network so that they can find each other by name.
  ko: 같은 네트워크에 있는 서비스끼리는 이름으로 통하고, 바깥에서는 있는 줄도 모릅니다.
minutes: 12

start:
  nodes: 3
  do:
    - docker service create --detach --name image-gallery --replicas 3 diamol/ch09-image-gallery
    - wait 20s

steps:
  - name: network
    text:
      en: |
        An application's containers need to communicate, even when Swarm runs them on different nodes. An overlay
        network connects them as if they were plugged into the same switch.

        Create a network named `iotd-net` with `docker network create --driver overlay NAME`. Always specify the
        driver. By default, Docker creates a network that works on only one machine.
      ko: |
        한 애플리케이션의 컨테이너들은 서로 이야기해야 하는데, 스웜은 이들을 여러 컴퓨터에 흩어 놓습니다. 오버레이
        네트워크는 어디서 돌든 한 스위치에 꽂힌 것처럼 이어 줍니다.

        `iotd-net`이라는 이름으로 하나 만드세요. `docker network create --driver overlay 이름`입니다. 드라이버는 늘
        적는 버릇을 들이세요. 안 적으면 한 컴퓨터 안에서만 통하는 네트워크가 됩니다.
    goal:
      - network: iotd-net
        driver: overlay
    wrong:
      - when:
          - networks: ">= 1"
            since-begin: new
          - not: [{network: iotd-net}]
        say:
          en: |
            You created a network with a different name. Services refer to networks by name, so it must match exactly.
            Create `iotd-net`. You can remove the other network with `docker network rm NAME`.
          ko: |
            새 네트워크가 생겼는데 이름이 다릅니다. 서비스는 이름으로 네트워크를 찾으니 글자 하나까지 맞아야 합니다.
            `iotd-net`을 만드세요. 잘못 만든 것은 `docker network rm 이름`으로 지웁니다.
        try:
          - docker network create --driver overlay iotd
    hints:
      - en: Put the network type after `--driver`. The name is the last argument.
        ko: 네트워크의 종류는 `--driver` 뒤에, 이름은 맨 끝에 씁니다.
      - en: "`docker network ls` lists the existing networks. The driver you need is `overlay`."
        ko: "`docker network ls`로 지금 있는 것을 볼 수 있습니다. 필요한 드라이버는 `overlay`입니다."
      - en: Type `:docker network create --driver overlay iotd-net`, then press Enter twice.
        ko: "`:docker network create --driver overlay iotd-net`을 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker network create --driver overlay iotd-net
      keys:
        - ":docker network create --driver overlay iotd-net<enter>"
        - <enter>
    explanation:
      en: |
        The managers stored the network and its address range. Each node creates the network when it first runs a
        container that uses it. `docker network ls` shows its scope as `swarm`, while single-machine networks are
        `local`.
      ko: |
        매니저가 네트워크와 주소 범위를 적어 두었습니다. 아직 어느 컴퓨터에도 깔리지는 않았습니다. 그 네트워크를 쓰는
        컨테이너가 처음 올 때 깔립니다. `docker network ls`를 보면 범위가 `swarm`이고, 한 컴퓨터짜리는 `local`입니다.

  - name: services
    text:
      en: |
        Create two services on `iotd-net`. `iotd` serves the image of the day and needs 3 replicas of
        `diamol/ch09-image-of-the-day`. `accesslog` counts visits and needs 2 replicas of `diamol/ch09-access-log`.

        Use `docker service create` with the new option `--network iotd-net`. In a shell, Docker waits until all
        replicas are running. Add `--detach` to return to the prompt immediately.
      ko: |
        `iotd-net`에 서비스 두 개를 올려 보세요. `iotd`는 오늘의 사진을 아는 서비스로 `diamol/ch09-image-of-the-day`
        레플리카 3개, `accesslog`는 방문을 세는 서비스로 `diamol/ch09-access-log` 레플리카 2개입니다.

        `docker service create`는 아는 명령이고, `--network iotd-net`이 새로 붙습니다. 셸에서는 레플리카가 다 뜰
        때까지 기다리는데, `--detach`를 붙이면 바로 다음 명령을 칠 수 있습니다.
    goal:
      - service: iotd
        image: diamol/ch09-image-of-the-day
        replicas: 3
        networks: iotd-net
        running: all
      - service: accesslog
        image: diamol/ch09-access-log
        replicas: 2
        networks: iotd-net
        running: all
    wrong:
      - when:
          - any:
              - all:
                  - service: iotd
                  - not: [{service: iotd, networks: iotd-net}]
              - all:
                  - service: accesslog
                  - not: [{service: accesslog, networks: iotd-net}]
        say:
          en: |
            One of the services is not on `iotd-net`, so other services cannot reach it. You do not need to recreate
            it. Attach it with `docker service update --network-add iotd-net SERVICE`.
          ko: |
            둘 중 하나가 `iotd-net` 없이 돌고 있어서 다른 서비스가 그 이름을 못 찾습니다. 다시 만들 필요는 없습니다.
            `docker service update --network-add iotd-net 서비스`로 연결하면 됩니다.
        try:
          - docker service create --detach --replicas 3 --name iotd diamol/ch09-image-of-the-day
    hints:
      - en: Run one command for each service. Options come first, and the image comes last.
        ko: 서비스마다 한 줄씩, 두 줄입니다. 옵션을 먼저 쓰고 이미지는 맨 끝에 둡니다.
      - en: Each command needs `--replicas`, `--network` and `--name`.
        ko: "줄마다 `--replicas`, `--network`, `--name`이 들어갑니다."
      - en: Type `:docker service create --replicas 3 --network iotd-net --name iotd diamol/ch09-image-of-the-day`, then create the other service in the same way.
        ko: "`:docker service create --replicas 3 --network iotd-net --name iotd diamol/ch09-image-of-the-day`, 나머지도 같은 모양입니다."
    solution:
      docker:
        - docker service create --detach --replicas 3 --network iotd-net --name iotd diamol/ch09-image-of-the-day
        - docker service create --detach --replicas 2 --network iotd-net --name accesslog diamol/ch09-access-log
      keys:
        - ":docker service create --detach --replicas 3 --network iotd-net --name iotd diamol/ch09-image-of-the-day<enter>"
        - <enter>
        - ":docker service create --detach --replicas 2 --network iotd-net --name accesslog diamol/ch09-access-log<enter>"
        - <enter>
    explanation:
      en: |
        An `accesslog` container on any node can now connect to `http://iotd`. The service name works as a hostname,
        so you never configure IP addresses. `:networks` lists the networks. Press Enter on a network to see what is
        attached to it.
      ko: |
        이제 `accesslog` 컨테이너가 `http://iotd`를 부르면 어느 컴퓨터에 있든 답이 옵니다. 설정 어디에도 주소를 적지
        않았습니다. 서비스 이름이 곧 주소입니다. `:networks`에서 네트워크를 고르고 엔터를 누르면 누가 붙어 있는지
        보입니다.

  - name: find
    text:
      en: |
        The existing `image-gallery` service shows an empty page because it cannot resolve `iotd`. To check, open a
        shell in its container on this node:
        `docker container exec -it $(docker container ls -q -f name=image-gallery) sh`. Run `nslookup iotd` there,
        then `exit`.

        Services can resolve each other's names only if they share a network. Connect `image-gallery` to `iotd` with
        `docker service update --network-add NETWORK SERVICE`.
      ko: |
        먼저 돌고 있던 `image-gallery`는 페이지가 비어 있습니다. `iotd`를 못 찾기 때문입니다. 안에 들어가서 직접
        물어보세요. `docker container exec -it $(docker container ls -q -f name=image-gallery) sh`가 이 컴퓨터에 있는
        컨테이너의 셸을 엽니다. 거기서 `nslookup iotd`로 물어보고 `exit`로 나옵니다.

        이름은 같은 네트워크에 있어야 통합니다. `docker service update --network-add 네트워크 서비스`로
        `image-gallery`가 `iotd`를 찾게 해 주세요.
    goal:
      - name: iotd
        from: image-gallery
      - service: image-gallery
        networks: iotd-net
        updated: all
        say: {en: image-gallery runs on iotd-net, ko: iotd-net에서 도는 image-gallery}
      - not: [{service: image-gallery, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: image-gallery}]
              - {service: image-gallery, since-begin: new}
        say:
          en: |
            You removed `image-gallery`, which causes downtime and deletes its history. Change the running service
            instead. Restart the step with `F2`, then `a`.
          ko: |
            `image-gallery` 서비스를 지웠습니다. 그러면 서비스가 중단되고 이력도 사라집니다. 실행 중인 서비스를
            변경해야 합니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker service rm image-gallery
          - docker service create --detach --name image-gallery --replicas 3 --network iotd-net diamol/ch09-image-gallery
          - wait 40s
      - when:
          - networks: ">= 1"
            since-begin: new
            services: image-gallery
        say:
          en: |
            You attached `image-gallery` to a new network, but `iotd` is not on that network. Both services need to be
            on `iotd-net`. A service can be on several networks.
          ko: |
            `image-gallery`에 네트워크가 생기긴 했는데, 새로 만든 것이라 `iotd`가 없습니다. 둘이 함께 쓰는
            `iotd-net`이어야 합니다. 서비스 하나가 여러 네트워크에 붙어도 괜찮습니다.
        try:
          - docker network create --driver overlay gallery-net
          - docker service update --detach --network-add gallery-net image-gallery
      - when:
          - service: iotd
            ports: "80"
        say:
          en: |
            Publishing a port exposes `iotd` outside the swarm, but `image-gallery` still cannot resolve its name. Use
            a shared network for traffic between services.
          ko: |
            포트를 공개하면 온 세상에 `iotd`가 열리는데, 정작 `image-gallery`는 여전히 그 이름을 모릅니다.
            서비스끼리 하는 말은 둘만의 네트워크에서 주고받게 하세요.
        try:
          - docker service update --detach --publish-add 80:80 iotd
    hints:
      - en: "`iotd` and `accesslog` can reach each other. What do they have in common?"
        ko: "`iotd`와 `accesslog`는 서로 통합니다. 둘의 공통점이 무엇일까요?"
      - en: "`image-gallery` also needs to be on `iotd-net`."
        ko: "`image-gallery`도 `iotd-net`에 붙어야 합니다."
      - en: Type `:docker service update --network-add iotd-net image-gallery`, then press Enter twice.
        ko: "`:docker service update --network-add iotd-net image-gallery`를 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker service update --network-add iotd-net image-gallery
      keys:
        - ":docker service update --network-add iotd-net image-gallery<enter>"
        - <enter>
    explanation:
      en: |
        A task's networks cannot change, so Swarm replaced the tasks. Run `nslookup iotd` again, or press `n` on a
        task of `image-gallery`. You get one address even though `iotd` has three replicas. It is the service's
        virtual IP, which forwards each connection to one of the replicas.
      ko: |
        컨테이너의 네트워크도 만들 때 굳어지므로 스웜이 태스크를 교체했습니다. `nslookup iotd`로 다시 물어보거나,
        `image-gallery`의 태스크에서 `n`을 눌러 보세요. `iotd` 레플리카는 셋인데 주소는 하나만 나옵니다. 서비스의 가상
        주소라서, 연결이 올 때마다 레플리카 하나에 넘겨 줍니다.

question:
  text:
    en: |
      You scale `iotd` from 3 replicas to 6. How many addresses does `nslookup iotd` return?
    ko: |
      `iotd` 레플리카를 3개에서 6개로 늘립니다. 이제 `nslookup iotd`에는 주소가 몇 개 나올까요?
  answers:
    - text: {en: Six, ko: 여섯 개}
      reply:
        en: That is how Compose works on a single machine. Swarm gives the service one virtual IP for all replicas.
        ko: 한 컴퓨터에서 컴포즈로 늘리면 그렇습니다. 스웜은 모두를 대신하는 주소 하나를 서비스에 줍니다.
    - text: {en: "One, a new address", ko: "한 개, 하지만 새 주소"}
      reply:
        en: There is one address, but it belongs to the service and does not change while the service exists.
        ko: 한 개는 맞습니다. 그런데 그 주소는 서비스의 것이라, 서비스가 있는 동안 그대로입니다.
    - text: {en: "One, the same address as before", ko: "한 개, 전과 같은 주소"}
      right: true
      reply:
        en: The virtual IP stays the same as replicas come and go, so clients are not affected.
        ko: 그 뒤에서 레플리카가 늘고 줄어도, 이름을 쓰는 쪽은 모릅니다.
  then:
    - docker service scale --detach iotd=6
  outcome:
    - service: iotd
      replicas: 6
      running: all
    - name: iotd
      from: image-gallery
  explanation:
    en: |
      Run `nslookup iotd` to see that the address has not changed. To get the addresses of all six replicas, look up
      `tasks.iotd`.
    ko: |
      `nslookup iotd`로 물어보면 아까 본 그 주소입니다. 레플리카 하나하나가 궁금하면 `tasks.iotd`를 물어보세요. 여섯
      개가 나옵니다.
