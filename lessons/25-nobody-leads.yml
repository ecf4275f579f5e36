# Two of three managers are down. Tasks keep running, but the swarm accepts no changes.
title:
  en: The site is up, but commands fail
  ko: 사이트는 정상인데 명령이 실패합니다
about:
  en: The site responds, but every docker command returns an error.
  ko: 페이지는 잘 뜨는데, 도커 명령은 치는 족족 오류입니다.
kind: trouble
minutes: 10

start:
  nodes: 5
  do:
    - docker service create --name web --replicas 4 --publish 8080:80 nginx:1.28
    - wait 20s
    - ":fault kill node2,node3"
    - wait 90s

steps:
  - name: leader
    text:
      en: |
        "A fuse blew in the rack with `node2` and `node3`. The site is still up, so I wasn't worried. But I can't
        scale, I can't deploy, I can't even list the nodes!"

        Goal: the swarm accepts commands again and tolerates one manager failure, and `web` runs 4 replicas.
      ko: |
        "`node2`랑 `node3`가 있는 랙에서 퓨즈가 나갔습니다. 사이트는 떠 있길래 괜찮은 줄 알았는데, 스케일도 안 되고
        배포도 안 되고 노드 목록조차 안 나옵니다!"

        스웜이 다시 말을 듣고, 매니저를 하나 더 잃어도 버틸 수 있고, `web`의 레플리카 4개가 돌면 해결입니다.
    goal:
      - swarm: true
        quorum: true
        say: {en: the swarm accepts commands, ko: 스웜이 명령을 받음}
      - any:
          - {swarm: true, managers: 3, reachable: 3}
          - {swarm: true, managers: 4..5, reachable: ">= 4"}
          - {swarm: true, managers: 6..7, reachable: ">= 5"}
        say: {en: the swarm tolerates one manager failure, ko: 매니저 하나의 장애를 견딤}
      - service: web
        replicas: 4
        running: all
        say: {en: web runs 4 replicas, ko: web 레플리카 4개 실행}
    wrong:
      - when:
          - swarm: true
            quorum: true
            managers: 1
        say:
          en: |
            The swarm accepts commands again and has kept all services. But `node1` is the only manager, so losing it
            would lose the swarm's state. Promote more nodes. Any node that is up can be a manager.
          ko: |
            말은 듣습니다. 서비스도 그대로이고, 이제 `node1` 혼자 결정합니다. 그런데 이것마저 죽으면 끝입니다. 동료를
            붙여 주세요. 살아 있는 노드라면 무엇이든 매니저가 될 수 있습니다.
        try:
          - ":force-new-cluster node1"
          - wait 30s
      - when:
          - swarm: true
            quorum: true
            reachable: 2
        say:
          en: |
            Two of three managers are a majority, so the swarm accepts commands again. But one more failure would lose
            the quorum. Bring back a third manager.
          ko: |
            셋 중 둘이면 과반수라서 다시 말을 듣습니다. 하지만 아슬아슬한 과반수입니다. 하나만 더 잃으면 처음으로
            돌아갑니다. 하나 더 필요합니다.
        try:
          - ":fault start node2"
          - wait 60s
      - when:
          - swarm: true
            quorum: false
            reachable: 0
        say:
          en: |
            `node1` was the last running manager. Restarting it does not restore the majority, and now one more node
            is down. The problem is the other two managers.
          ko: |
            무엇이 돌아야 하는지 아는 마지막 매니저가 `node1`이었습니다. 껐다 켠다고 과반수가 생기지는 않고, 꺼진
            컴퓨터만 하나 늘었습니다. 모자란 것은 나머지 둘입니다.
        try:
          - ":fault kill node1"
      - when:
          - {swarm: true, managers: 4..5, reachable: 3}
        say:
          en: |
            Three managers are reachable, but the quorum is now three, because a failed manager still counts. Restart
            the failed manager, or demote it.
          ko: |
            매니저 셋이 응답하지만, 고장 난 매니저도 수에 포함되므로 쿼럼도 셋입니다. 고장 난 매니저를 다시 켜거나
            강등하세요.
        try:
          - ":fault start node2"
          - wait 60s
          - docker node promote node4
          - wait 30s
    hints:
      - en: Containers keep running without a manager, but commands need managers. How many do they need?
        ko: 이미 도는 컨테이너에는 매니저가 필요 없습니다. 그럼 무엇에 필요할까요? 그리고 몇이나 필요할까요?
      - en: |
          `:managers` lists the managers. The quorum is two of three, and only one is up. Either bring a manager back,
          or force a new cluster on the remaining one.
        ko: |
          `:managers`는 누가 투표하는지 보여 줍니다. 셋 중 둘이 찬성해야 하는데 하나만 남았습니다. 누가 돌아오든지,
          남은 하나로 새로 시작하든지 해야 합니다.
      - en: |
          Run `:fault start node2`, and the same for `node3`, to restore power. If both were permanently lost, you
          would run `:force-new-cluster node1`, which cannot be undone, then `docker node promote node4 node5`.
        ko: |
          `:fault start node2`, 그리고 `node3`도 똑같이 하면 퓨즈를 고친 셈입니다. 만약 불에 탔다면 되돌릴 수 없는
          `:force-new-cluster node1` 다음에 `docker node promote node4 node5`입니다.
    solution:
      docker:
        - ":fault start node2,node3"
        - wait 60s
      keys:
        - ":fault start node2,node3<enter>"
        - <enter>
    explanation:
      en: |
        Changes need a majority of managers: two of three, or three of five. Without it, running tasks continue, but
        nothing is scaled, scheduled or replaced. `4/4` was only the last known status.

        If the managers come back, the swarm recovers. Only if they are permanently lost, run
        `docker swarm init --force-new-cluster` on a remaining manager (here, `:force-new-cluster`), which keeps
        services and nodes. This cannot be undone, and it splits the swarm if other managers still run. Then promote
        new managers. To diagnose this, look for "The swarm does not have a leader", and check the manager count in
        the top line.
      ko: |
        매니저들은 과반수로 결정합니다. 셋이면 둘, 다섯이면 셋입니다. 과반수가 안 되면 아무것도 기록할 수 없어서
        늘리지도, 배치하지도, 바꾸지도 못합니다. 도는 것은 계속 돌고, 죽은 것은 죽은 채로 있습니다. 화면의 `4/4`는
        마지막으로 알려진 숫자일 뿐이었습니다.

        컴퓨터가 돌아오면 그걸로 끝입니다. 영영 못 돌아올 때만 남은 하나에서
        `docker swarm init --force-new-cluster`(여기서는 `:force-new-cluster`)를 합니다. 서비스와 노드는 남습니다.
        되돌릴 수 없고, 다른 매니저가 살아 있으면 스웜이 둘로 나뉩니다. 그다음 새 매니저를 승격하세요. 도커가 "The
        swarm does not have a leader"라고 하면 이 상황입니다. 화면 맨 위에도 매니저 수가 나옵니다.

question:
  text:
    en: |
      Later, only `node1` loses power. It may or may not be the leader. What happens to the swarm?
    ko: |
      퓨즈는 이제 멀쩡합니다. 이번에는 `node1`만 전원이 나갑니다. 리더든 아니든 상관없습니다. 스웜은 어떻게 될까요?
  answers:
    - text: {en: It rejects commands until node1 is back, ko: node1이 돌아올 때까지 말을 안 듣습니다}
      reply:
        en: The swarm does not depend on a specific manager. It only needs more than half of them.
        ko: 특별한 매니저는 없습니다. 절반 넘게 살아 있느냐만 중요합니다.
    - text: {en: It continues after a short pause, ko: 잠깐 멈칫하고 계속 갑니다}
      right: true
      reply:
        en: Two of three managers are a majority, and they elect a new leader if necessary.
        ko: 셋 중 둘이면 과반수이고, 리더가 없어졌으면 새로 뽑습니다.
    - text: {en: The two remaining managers cannot agree, ko: 둘이 남아서 결론을 못 냅니다}
      reply:
        en: Both managers must agree, and they do. The quorum is lost only if another one fails.
        ko: 둘 다 찬성하면 되고, 그렇게 합니다. 거기서 하나를 더 잃으면 그때 끝입니다.
  then:
    - ":fault kill node1"
    - wait 60s
  outcome:
    - swarm: true
      quorum: true
    - node: node1
      status: down
    - service: web
      running: all
  explanation:
    en: |
      Electing a leader takes 10 to 20 seconds, and the tasks from `node1` are replaced about 30 seconds later. Three
      managers tolerate one failure, and five tolerate two. Put them in different racks.
    ko: |
      새 리더를 뽑는 데 10~20초, 그리고 30초쯤 뒤에는 `node1`의 태스크가 다른 곳에서 돕니다. 매니저 셋은 하나를,
      다섯은 둘을 잃어도 버팁니다. 서로 다른 랙에 두세요.
