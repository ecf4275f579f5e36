# Other tasks reserved all the memory on the database's only eligible node during its backup.
title:
  en: The database does not start
  ko: 데이터베이스가 시작되지 않습니다
about:
  en: The database was stopped for a nightly backup and does not start again.
  ko: 밤에 백업하느라 멈췄는데, 아침에 다시 뜨지 않습니다.
kind: trouble
minutes: 10

start:
  nodes: 5
  do:
    - docker node update --label-add disk=ssd node4
    - docker service create --name orders-db --constraint node.labels.disk==ssd --mount source=orders,target=/var/lib/postgresql/data --reserve-memory 2G postgres:16
    - wait 15s
    - docker node update --availability drain node5
    - docker service scale orders-db=0
    - wait 10s
    - docker service create --name reports --replicas 8 --reserve-memory 4G shop/reports:3.2
    - wait 20s
    - docker node update --availability active node5
    - docker service scale orders-db=1
    - wait 5m

steps:
  - name: database
    text:
      en: |
        "We stopped the orders database for its backup last night. I scaled it back up, but it won't start. There
        aren't even any logs!"

        Goal: `orders-db` runs on `node4`, which has its data, and keeps its 2 GB memory reservation. All 8 replicas
        of `reports` also run.
      ko: |
        "어젯밤 백업하느라 주문 데이터베이스를 내렸습니다. 아침에 다시 올렸는데 안 뜹니다. 로그도 한 줄 없습니다!"

        `orders-db`가 데이터가 있는 `node4`에서 메모리 2GB를 예약한 채로 돌고, `reports`도 8개 모두 돌면 해결입니다.
    goal:
      - service: orders-db
        reserve-memory: 2G
        mounts: [orders]
        running: all
        say: {en: orders-db runs with its volume and 2 GB reserved, ko: orders-db가 볼륨과 2GB 예약으로 실행 중}
      - tasks: ">= 1"
        service: orders-db
        node: node4
        state: running
        say: {en: orders-db is on node4, ko: orders-db의 자리는 node4}
      - service: reports
        replicas: 8
        running: all
        say: {en: all 8 replicas of reports run, ko: reports 8개 모두 실행 중}
    wrong:
      - when:
          - {service: orders-db}
          - not: [{service: orders-db, mounts: [orders]}]
        say:
          en: |
            The database no longer mounts the `orders` volume, so it would run without its data. Undo, and keep the
            volume.
          ko: |
            데이터베이스가 `orders` 볼륨을 마운트하지 않아서 데이터 없이 실행됩니다. 되돌리고 볼륨은 그대로 두세요.
        try:
          - docker service update --detach --mount-rm /var/lib/postgresql/data orders-db
          - docker service update --detach --force reports
          - wait 2m
      - when:
          - tasks: ">= 1"
            service: orders-db
            state: running
          - tasks: 0
            service: orders-db
            node: node4
            state: running
        say:
          en: |
            The database is running on the wrong node. Volumes do not move between nodes, so it created an empty one,
            and the orders are still on `node4`. Undo before anything is written to the wrong volume.
          ko: |
            데이터베이스가 뜨기는 했는데 `node4`가 아닙니다. 볼륨은 따라오지 않으니, 여기에는 방금 만든 빈
            볼륨뿐입니다. 주문은 아직 `node4`에 있습니다. 누가 엉뚱한 쪽에 쓰기 전에 되돌리세요.
        try:
          - docker service update --detach --constraint-rm node.labels.disk==ssd orders-db
      - when:
          - service: orders-db
            running: all
          - not: [{service: orders-db, reserve-memory: 2G}]
        say:
          en: |
            The database runs because it no longer reserves memory, but the node is still full. If the reports use
            their reserved memory, the kernel will kill a process, probably the large database. Restore the 2 GB
            reservation.
          ko: |
            자리를 달라고 하지 않으니 뜨긴 했습니다. 하지만 노드는 여전히 꽉 차 있습니다. 리포트가 예약한 만큼 쓰기
            시작하면 커널이 누군가를 죽이는데, 덩치 큰 데이터베이스가 위험합니다. 2GB를 다시 예약하세요.
        try:
          - docker service update --detach --reserve-memory 0 orders-db
      - when:
          - any:
              - not: [{service: reports}]
              - service: reports
                replicas: "< 8"
        say:
          en: |
            That makes room for the database, but users need those reports today. Once the database is running, the
            other nodes have room for all 8.
          ko: |
            자리가 나서 데이터베이스는 뜹니다. 그런데 오늘 필요한 리포트가 모자라게 됐습니다. 데이터베이스가 자리를
            잡고 나면 다른 노드에 8개가 모두 들어갈 자리가 있습니다.
        try:
          - docker service scale --detach reports=2
    hints:
      - en: There are no logs because there is no container. The problem is scheduling, not the database itself.
        ko: 컨테이너가 없으니 로그도 없습니다. 데이터베이스가 아니라 자리가 문제입니다.
      - en: |
          Run `docker service ps --no-trunc orders-db`, or press `w` on the service. Only `node4` is eligible, and
          other tasks have reserved its memory. Which node is idle?
        ko: |
          `docker service ps --no-trunc orders-db`나 서비스에서 `w`를 보세요. 갈 곳은 `node4`뿐인데, 그 메모리를
          다른 것들이 예약해 두었습니다. 하나도 안 바쁜 노드는 어디일까요?
      - en: |
          `node5` was drained last night and is now active but empty. Swarm does not move running tasks, so replace
          them with `docker service update --force reports`.
        ko: |
          `node5`는 어젯밤 비워졌다가 지금은 다시 활성인데 텅 비어 있습니다. 스웜은 돌고 있는 것을 옮기지 않습니다.
          새로 바꿔 줘야 움직입니다. `docker service update --force reports`입니다.
    solution:
      docker:
        - docker service update --detach --force reports
      keys:
        - ":docker service update --force reports<enter>"
        - <enter>
    explanation:
      en: |
        Reserved memory is unavailable even if it is unused. While `node5` was drained, each other node got two
        reports, which filled `node4`. When `node5` returned, nothing moved, because Swarm schedules only new tasks.
        The fix is to free memory on `node4`, for example with a forced update of `reports`.

        To diagnose this, run `docker service ps --no-trunc orders-db`. It reports "insufficient resources on 4 nodes;
        scheduling constraints not satisfied on 1 node": four nodes are full, and the free one is not eligible.
      ko: |
        예약한 메모리는 실제로 쓰지 않아도 다른 태스크가 못 가져갑니다. `node5`가 비워진 동안 다른 노드마다 리포트가
        둘씩 들어가서 `node4`의 메모리도 예약으로 다 찼습니다. `node5`가 돌아와도 옮겨 오는 것은 없습니다. 스웜은 새
        태스크만 배치합니다. `reports`를 강제 업데이트하는 등의 방법으로 `node4`의 메모리를 확보하면 해결됩니다.

        `docker service ps --no-trunc orders-db`의 "insufficient resources on 4 nodes; scheduling constraints not
        satisfied on 1 node"가 단서입니다. 넷은 꽉 찼고, 자리가 있는 하나는 조건에 안 맞는다는 뜻입니다.

question:
  text:
    en: |
      Someone scales `reports` to 10, but there is not enough unreserved memory for that many. What happens?
    ko: |
      사장님이 리포트를 더 원해서 누가 `reports`를 10으로 늘립니다. 메모리는 그만큼 남아 있지 않습니다. 누가 양보할까요?
  answers:
    - text: {en: Swarm stops the database, ko: 데이터베이스가 멈춥니다}
      reply:
        en: Swarm has no priorities. It never evicts a running task to make room for another.
        ko: 스웜에는 우선순위가 없습니다. 자리를 잡은 쪽이 계속 가집니다.
    - text: {en: All 10 run and share the memory, ko: 아무것도 밀려나지 않습니다. 10개가 나눠 씁니다}
      reply:
        en: That would be possible without reservations, but reserved memory is not shared.
        ko: 예약을 안 했다면 그럴 수도 있습니다. 예약한 메모리는 나눠 쓰지 않습니다.
    - text: {en: The extra reports stay pending, ko: 늦게 온 리포트가 기다립니다}
      right: true
      reply:
        en: They stay pending until enough memory is available.
        ko: 누가 자리를 낼 때까지 기다립니다.
  then:
    - docker service scale --detach reports=10
    - wait 10s
  outcome:
    - service: reports
      replicas: 10
      running: "< 10"
    - service: orders-db
      running: all
  explanation:
    en: |
      Scheduling is first come, first served, which is how the database lost its node last night. Do not let a
      critical service share a node with services that can reserve all its resources.
    ko: |
      먼저 온 쪽이 임자입니다. 어젯밤 데이터베이스도 그렇게 자리를 잃었습니다. 꼭 다시 떠야 하는 서비스는, 자리를 다
      차지할 수도 있는 서비스와 같은 노드에 두지 마세요.
