// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson04networks = [
        "lessons/04-networks.yml": ###"""
# Services that find each other by name, on whatever machine they run.
title:
  en: Overlay networks and names
  ko: 오버레이 네트워크와 이름
about:
  en: Services on one network find each other by name; to all others they do not exist.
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
        Containers of one application talk to each other, but Swarm puts them on different machines. An overlay
        network connects them as if they were plugged into one switch, wherever they run.

        Make one called `iotd-net`: `docker network create --driver overlay NAME`. Always name the driver. Without
        it docker makes a network that ends at the edge of one machine.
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
            There is a new network, but under another name. Names are how services ask for a network, so the letters
            count. Make `iotd-net`, too; `docker network rm NAME` removes the other.
          ko: |
            새 네트워크가 생겼는데 이름이 다릅니다. 서비스는 이름으로 네트워크를 찾으니 글자 하나까지 맞아야 해요.
            `iotd-net`을 만드세요. 잘못 만든 것은 `docker network rm 이름`으로 지웁니다.
        try:
          - docker network create --driver overlay iotd
    hints:
      - en: The kind of network stands behind `--driver`, and its name at the end.
        ko: 네트워크의 종류는 `--driver` 뒤에, 이름은 맨 끝에 씁니다.
      - en: "`docker network ls` lists what is there. The driver you want is called `overlay`."
        ko: "`docker network ls`로 지금 있는 것을 볼 수 있습니다. 필요한 드라이버는 `overlay`입니다."
      - en: "Type `:docker network create --driver overlay iotd-net`, then enter twice."
        ko: "`:docker network create --driver overlay iotd-net`을 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker network create --driver overlay iotd-net
      keys:
        - ":docker network create --driver overlay iotd-net<enter>"
        - <enter>
    explanation:
      en: |
        The managers noted the network and its addresses. No machine has it yet: each gets it with the first
        container that needs it. `docker network ls` shows it with the scope `swarm`, beside networks that are
        `local`.
      ko: |
        매니저가 네트워크와 주소 범위를 적어 두었습니다. 아직 어느 컴퓨터에도 깔리지는 않았어요. 그 네트워크를 쓰는
        컨테이너가 처음 올 때 깔립니다. `docker network ls`를 보면 범위가 `swarm`이고, 한 컴퓨터짜리는
        `local`입니다.

  - name: services
    text:
      en: |
        Put two services on `iotd-net`. `iotd` knows the picture of the day: 3 replicas of
        `diamol/ch09-image-of-the-day`. `accesslog` counts visits: 2 replicas of `diamol/ch09-access-log`.

        You know `docker service create`. New is `--network iotd-net`. In a shell, docker waits until all replicas
        run; with `--detach` it gives you the prompt back at once.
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
            One of them runs without `iotd-net`, so nobody can reach it. You need not begin again:
            `docker service update --network-add iotd-net SERVICE` connects what is there.
          ko: |
            둘 중 하나가 `iotd-net` 없이 돌고 있어서 다른 서비스가 그 이름을 못 찾습니다. 다시 만들 필요는
            없어요. `docker service update --network-add iotd-net 서비스`로 연결하면 됩니다.
        try:
          - docker service create --detach --replicas 3 --name iotd diamol/ch09-image-of-the-day
    hints:
      - en: "Two lines, one for each service. The options come first, and the image last."
        ko: 서비스마다 한 줄씩, 두 줄입니다. 옵션을 먼저 쓰고 이미지는 맨 끝에 둡니다.
      - en: "Each line has `--replicas`, `--network` and `--name`."
        ko: "줄마다 `--replicas`, `--network`, `--name`이 들어갑니다."
      - en: "`:docker service create --replicas 3 --network iotd-net --name iotd diamol/ch09-image-of-the-day`, and the other one alike."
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
        From now on, a container of `accesslog` that asks for `http://iotd` gets an answer, from whatever machine.
        No address stands in any setting: a service's name is its address. `:networks` lists the networks, and enter
        shows who is on one.
      ko: |
        이제 `accesslog` 컨테이너가 `http://iotd`를 부르면 어느 컴퓨터에 있든 답이 옵니다. 설정 어디에도 주소를 적지
        않았어요. 서비스 이름이 곧 주소입니다. `:networks`에서 네트워크를 고르고 엔터를 누르면 누가 붙어 있는지
        보입니다.

  - name: find
    text:
      en: |
        `image-gallery` was here before you, and its page stays empty: it does not find `iotd`. Ask from inside.
        `docker container exec -it $(docker container ls -q -f name=image-gallery) sh` opens a shell in its
        container on this machine; there, `nslookup iotd` asks who that is, and `exit` leads out.

        A name is known only to those who share a network with it. Let `image-gallery` find `iotd`:
        `docker service update --network-add NETWORK SERVICE`.
      ko: |
        먼저 돌고 있던 `image-gallery`는 페이지가 비어 있습니다. `iotd`를 못 찾거든요. 안에 들어가서 직접
        물어보세요. `docker container exec -it $(docker container ls -q -f name=image-gallery) sh`가 이 컴퓨터에
        있는 컨테이너의 셸을 엽니다. 거기서 `nslookup iotd`로 물어보고 `exit`로 나옵니다.

        이름은 같은 네트워크에 있어야 통합니다. `docker service update --network-add 네트워크 서비스`로
        `image-gallery`가 `iotd`를 찾게 해 주세요.
    goal:
      - name: iotd
        from: image-gallery
      - service: image-gallery
        networks: iotd-net
        running: all
        say: {en: image-gallery runs on iotd-net, ko: iotd-net에서 도는 image-gallery}
    wrong:
      - when:
          - networks: ">= 1"
            since-begin: new
            services: image-gallery
        say:
          en: |
            `image-gallery` has a network now, but a new one, and `iotd` is not on it. They need one that both
            share: `iotd-net`. A service may be on several.
          ko: |
            `image-gallery`에 네트워크가 생기긴 했는데, 새로 만든 것이라 `iotd`가 없습니다. 둘이 함께 쓰는
            `iotd-net`이어야 해요. 서비스 하나가 여러 네트워크에 붙어도 괜찮습니다.
        try:
          - docker network create --driver overlay gallery-net
          - docker service update --detach --network-add gallery-net image-gallery
      - when:
          - service: iotd
            ports: "80"
        say:
          en: |
            A published port opens `iotd` to the whole world, and its name is still unknown to `image-gallery`. What
            two services say to each other belongs on a network of theirs.
          ko: |
            포트를 공개하면 온 세상에 `iotd`가 열리는데, 정작 `image-gallery`는 여전히 그 이름을 모릅니다.
            서비스끼리 하는 말은 둘만의 네트워크에서 주고받게 하세요.
        try:
          - docker service update --detach --publish-add 80:80 iotd
    hints:
      - en: "`iotd` and `accesslog` understand each other. What have they in common?"
        ko: "`iotd`와 `accesslog`는 서로 통합니다. 둘의 공통점이 무엇일까요?"
      - en: "`image-gallery` has to be on `iotd-net`, too."
        ko: "`image-gallery`도 `iotd-net`에 붙어야 합니다."
      - en: "Type `:docker service update --network-add iotd-net image-gallery`, then enter twice."
        ko: "`:docker service update --network-add iotd-net image-gallery`를 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker service update --network-add iotd-net image-gallery
      keys:
        - ":docker service update --network-add iotd-net image-gallery<enter>"
        - <enter>
    explanation:
      en: |
        A container's networks are fixed when it is made, so all three were replaced, one by one. Ask again with
        `nslookup iotd`, or press `n` on a task of `image-gallery`. One address comes back, though `iotd` has three
        replicas: it belongs to the service, which passes each connection on to one of them.
      ko: |
        컨테이너의 네트워크도 만들 때 굳어지므로 셋을 하나씩 새로 띄웠습니다. `nslookup iotd`로 다시 물어보거나,
        `image-gallery`의 태스크에서 `n`을 눌러 보세요. `iotd` 레플리카는 셋인데 주소는 하나만 나옵니다. 서비스의
        가상 주소라서, 연결이 올 때마다 레플리카 하나에 넘겨 줍니다.

question:
  text:
    en: |
      `iotd` grows from 3 replicas to 6. How many addresses does `nslookup iotd` get then?
    ko: |
      `iotd` 레플리카를 3개에서 6개로 늘립니다. 이제 `nslookup iotd`에는 주소가 몇 개 나올까요?
  answers:
    - text: {en: Six, ko: 여섯 개}
      reply:
        en: So it is with Compose on one machine. Swarm gives the service one address that stands for all.
        ko: 한 컴퓨터에서 컴포즈로 늘리면 그렇습니다. 스웜은 모두를 대신하는 주소 하나를 서비스에 줍니다.
    - text: {en: "One, but a new one", ko: "한 개, 하지만 새 주소"}
      reply:
        en: One, yes. But it is the service's own, and stays as long as the service does.
        ko: 한 개는 맞습니다. 그런데 그 주소는 서비스의 것이라, 서비스가 있는 동안 그대로입니다.
    - text: {en: "One, the same as before", ko: "한 개, 전과 같은 주소"}
      right: true
      reply:
        en: Yes. Replicas come and go behind it, and whoever uses the name notices nothing.
        ko: 맞습니다. 그 뒤에서 레플리카가 늘고 줄어도, 이름을 쓰는 쪽은 모릅니다.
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
      Ask with `nslookup iotd`, and it is the address that you saw. Who wants to know each replica asks for
      `tasks.iotd`, and gets six.
    ko: |
      `nslookup iotd`로 물어보면 아까 본 그 주소입니다. 레플리카 하나하나가 궁금하면 `tasks.iotd`를 물어보세요. 여섯
      개가 나옵니다.
"""###,
    ]
}
