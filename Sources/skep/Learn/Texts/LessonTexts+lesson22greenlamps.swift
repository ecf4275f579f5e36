// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson22greenlamps = [
        "lessons/22-green-lamps.yml": ###"""
# The lines between the data centres are cut; when they are mended, nothing moves back by itself.
title:
  en: Two machines with green lamps
  ko: 불은 켜져 있는데 죽었다는 기계
about:
  en: Swarm says that two nodes are down. Somebody stands next to them, and they are fine.
  ko: 스웜은 노드 둘이 죽었다는데, 옆에 서 있는 사람은 멀쩡하다고 합니다.
kind: trouble
minutes: 10

start:
  nodes: 5
  do:
    - docker service create --name web --replicas 10 --publish 8080:80 nginx:1.28
    - wait 20s
    - ":fault partition dc1 dc2"
    - ":fault partition dc1 dc3"
    - wait 2m

steps:
  - name: lamps
    text:
      en: |
        "`node4` and `node5` are down, you say? I'm standing in front of them. They hum, the lamps are green, and
        `docker ps` has nginx in it."

        You have won when all 5 nodes are ready, and `web` runs 10 replicas, some of them on `node4` and some on
        `node5` again.
      ko: |
        "`node4`랑 `node5`가 죽었다고요? 저 지금 그 앞에 서 있는데요. 팬도 돌고 불도 초록색이고, `docker ps`
        치면 nginx도 나와요."

        노드 5대가 모두 준비(ready) 상태이고, `web` 레플리카 10개가 `node4`와 `node5`에서도 다시 돌면 해결입니다.
    goal:
      - nodes: ">= 5"
        status: ready
        say: {en: all 5 nodes are ready, ko: 노드 5대 모두 ready}
      - service: web
        replicas: 10
        running: all
        say: {en: 10 replicas of web run, ko: web 10개 실행 중}
      - service: web
        nodes: [node4, node5]
        say: {en: on node4 and node5 too, ko: node4와 node5에서도 실행 중}
    wrong:
      - when:
          - any:
              - not: [{node: node4}]
              - not: [{node: node5}]
        say:
          en: |
            That was a healthy machine, and now it is no member any more: when the line is back it will have to
            join anew. Remove what is gone for good, not what cannot be reached. Undo brings it back.
          ko: |
            멀쩡한 기계를 스웜에서 빼 버렸네요. 선이 이어져도 처음부터 다시 참여해야 합니다. 영영 사라진 것만
            지우세요. 연락이 안 되는 것과는 다릅니다. 되돌리면 돌아옵니다.
        try:
          - docker node rm --force node4
      - when:
          - nodes: 5
            status: ready
          - any:
              - tasks: 0
                service: web
                node: node4
                state: running
              - tasks: 0
                service: web
                node: node5
                state: running
        say:
          en: |
            All five are there again, and two of them idle. Their work was given to the others, and Swarm does
            not move what runs. New tasks would spread: how do you get some without changing anything?
          ko: |
            다섯 대가 다 돌아왔는데 두 대는 놀고 있습니다. 일은 이미 다른 노드로 넘어갔고, 스웜은 돌고 있는 것을
            옮기지 않습니다. 새 태스크라면 고르게 퍼질 텐데, 아무것도 안 바꾸고 새로 만들려면 어떻게 할까요?
        try:
          - ":heal"
          - wait 30s
      - when:
          - service: web
            since-begin: changed
          - nodes: ">= 1"
            status: down
        say:
          en: |
            Whatever you do to the service, it can only use the nodes that the managers reach. First find out why
            two of them cannot be reached.
          ko: |
            서비스를 아무리 건드려도, 매니저가 연락할 수 있는 노드밖에 못 씁니다. 왜 두 대와 연락이 안 되는지부터
            알아보세요.
        try:
          - docker service update --detach --force web
    hints:
      - en: They run, and the managers do not hear from them. What lies between? `:zones` shows it.
        ko: 기계는 도는데 매니저에게는 소식이 안 옵니다. 그 사이에는 무엇이 있을까요? `:zones`에 나옵니다.
      - en: |
          `:zones` shows the data centres and the lines between them. There is more than one line. And look at
          what `node4` does after it has come back.
        ko: |
          `:zones`는 데이터 센터와 그 사이의 선을 보여 줍니다. 선은 하나가 아닙니다. 그리고 `node4`가 돌아온 뒤에
          무슨 일을 하는지도 보세요.
      - en: |
          `:heal` mends all lines, as the network's people would. Then `docker service update --force web`
          spreads the tasks anew.
        ko: |
          `:heal`은 네트워크 담당자처럼 모든 선을 고쳐 줍니다. 그다음 `docker service update --force web`으로
          태스크를 다시 고르게 펴세요.
    solution:
      docker:
        - ":heal"
        - wait 20s
        - docker service update --detach --force web
      keys:
        - ":heal<enter>"
        - <enter>
        - wait 20s
        - ":docker service update --force web<enter>"
        - <enter>
    explanation:
      en: |
        "Down" means: the managers have heard nothing for about 15 seconds. It says nothing about the machine.
        Swarm started replacements, and the old containers ran on behind the cut: `docker service ls` said
        `14/10`. That is harmless for a web page, and not for a job that sends invoices.

        When the line is back, a node first stops what is no longer wanted of it, and then waits for new tasks.
        `docker service update --force` makes some. Where to see it: `docker node ls` names the nodes; that all
        of them stand in other data centres than the managers is the hint, and `:zones` shows it.
      ko: |
        "Down"은 매니저가 15초쯤 소식을 못 들었다는 뜻일 뿐, 기계가 어떤지는 말해 주지 않습니다. 스웜은 대신할
        태스크를 띄웠고, 끊긴 저쪽의 컨테이너도 계속 돌았습니다. `docker service ls`에 `14/10`이라고 나온 까닭이지요.
        웹 페이지라면 괜찮지만, 청구서를 보내는 작업이라면 큰일입니다.

        선이 이어지면 노드는 이제 필요 없는 컨테이너부터 멈추고 새 일을 기다립니다. `docker service update
        --force`가 새 일을 만들어 줍니다. `docker node ls`에서 Down인 노드가 모두 매니저와 다른 데이터 센터에
        있다는 것이 단서이고, `:zones`가 그걸 보여 줍니다.

question:
  text:
    en: |
      The line to `dc2`, where `node4` stands, is cut once more. After a minute, what does `docker service ls` say about
      the 10 replicas of `web`?
    ko: |
      `node4`가 있는 `dc2`로 가는 선이 또 끊깁니다. 1분 뒤 `docker service ls`는 `web`의 레플리카 10개를 뭐라고
      할까요?
  answers:
    - text: {en: Fewer than 10 of 10, ko: 10개보다 적다고 합니다}
      reply:
        en: That would be so if nobody replaced them. Swarm does, as soon as it calls the node down.
        ko: 아무도 대신 띄우지 않는다면 그렇겠지요. 스웜은 노드를 Down으로 보는 순간 새로 띄웁니다.
    - text: {en: Exactly 10 of 10, ko: 정확히 10개라고 합니다}
      reply:
        en: Ten are within reach. But the last word from `node4` was that its tasks run, and they do.
        ko: 연락되는 것은 열 개입니다. 하지만 `node4`의 마지막 소식은 "잘 돌고 있다"였고, 실제로도 돕니다.
    - text: {en: More than 10 of 10, ko: 10개보다 많다고 합니다}
      right: true
      reply:
        en: Yes. The replacements count, and so do those behind the cut, of which nobody has heard that they ended.
        ko: 맞습니다. 새로 띄운 것도 세고, 끝났다는 소식이 없는 저쪽 것도 셉니다.
  then:
    - ":fault partition dc1 dc2"
    - wait 40s
  outcome:
    - node: node4
      status: down
    - service: web
      running: all
  explanation:
    en: |
      More running than wanted is a sign of its own: somewhere a node lives that the managers do not hear.
    ko: |
      원하는 수보다 많이 돌고 있다면 그것도 신호입니다. 매니저가 듣지 못하는 노드가 어딘가에 살아 있다는 뜻이지요.
"""###,
    ]
}
