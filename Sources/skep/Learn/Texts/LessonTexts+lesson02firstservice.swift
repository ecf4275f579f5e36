// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson02firstservice = [
        "lessons/02-first-service.yml": ###"""
# The first service, and what happens when one of its containers is taken away.
title:
  en: The first service, and killing it
  ko: 첫 서비스, 그리고 컨테이너 없애 보기
about:
  en: You say how many copies should run; Swarm sees to it, also when one dies.
  ko: 몇 개가 돌아야 하는지만 말하면, 하나가 죽어도 스웜이 그 수를 지킵니다.
minutes: 8
knows: [docker node ls]

start:
  nodes: 1
  do:
    - wait 10s

steps:
  - name: create
    text:
      en: |
        A service is what you hand to Swarm instead of a container: an image, and how many copies of it
        should run. Each copy is called a replica, and is an ordinary container.

        Make one called `timecheck` with one replica of `diamol/ch12-timecheck:1.0`. It writes the time
        every few seconds. The command is `docker service create --name NAME --replicas NUMBER IMAGE`;
        in this console it stands behind a colon: `:docker service create …`
      ko: |
        스웜에는 컨테이너를 직접 맡기지 않습니다. 대신 "이 이미지를 몇 개 돌려 달라"고 적은 서비스를 맡기지요.
        그렇게 도는 하나하나를 레플리카라고 부르는데, 알고 보면 평범한 컨테이너입니다.

        `diamol/ch12-timecheck:1.0` 레플리카 하나짜리 서비스를 `timecheck`라는 이름으로 만들어 보세요. 몇 초마다
        시각을 남기는 프로그램입니다. 명령은 `docker service create --name 이름 --replicas 개수 이미지`이고,
        이 콘솔에서는 콜론 뒤에 씁니다. `:docker service create …`
    goal:
      - service: timecheck
        image: diamol/ch12-timecheck:1.0
        replicas: 1
        running: all
    wrong:
      - when:
          - service: timecheck
            image: diamol/ch12-timecheck:latest
        say:
          en: |
            Without a tag docker takes `latest`, and this image has no such tag: the tasks are rejected. Take
            the service away with `docker service rm timecheck`, and write `:1.0` behind the image's name.
          ko: |
            태그를 안 쓰면 도커는 `latest`를 찾는데, 이 이미지에는 그 태그가 없어서 태스크가 거부되고 있습니다.
            `docker service rm timecheck`로 지우고, 이미지 이름 뒤에 `:1.0`을 붙여 다시 만드세요.
        try:
          - docker service create --detach --name timecheck diamol/ch12-timecheck
      - when:
          - not: [{service: timecheck}]
          - services: ">= 1"
            image: diamol/ch12-timecheck:1.0
        say:
          en: The service runs, but under another name. Make one that is called `timecheck`; the other may stay.
          ko: 서비스는 잘 도는데 이름이 다르네요. `timecheck`라는 이름으로 하나 더 만드세요. 지금 것은 그냥 두어도 됩니다.
        try:
          - docker service create --detach --name time diamol/ch12-timecheck:1.0
    hints:
      - en: The name comes first, behind `--name`; the image is the last word of the line.
        ko: 이름은 `--name` 뒤에 쓰고, 이미지는 줄의 맨 끝에 옵니다.
      - en: Press `:` and begin with `docker service create --name timecheck`. Tab completes words.
        ko: "`:`를 누르고 `docker service create --name timecheck`로 시작하세요. 탭 키가 단어를 채워 줍니다."
      - en: "What is missing then: `--replicas 1 diamol/ch12-timecheck:1.0`. Enter shows what would happen; enter again does it."
        ko: 나머지는 `--replicas 1 diamol/ch12-timecheck:1.0`입니다. 엔터를 누르면 무슨 일이 생길지 보여 주고, 한 번 더 누르면 실행합니다.
    solution:
      docker:
        - docker service create --name timecheck --replicas 1 diamol/ch12-timecheck:1.0
      keys:
        - ":docker service create --name timecheck --replicas 1 diamol/ch12-timecheck:1.0<enter>"
        - <enter>
    explanation:
      en: |
        Swarm noted what you want, found a node with room, had it fetch the image, and started one container.
        `docker service ls` says `1/1`: one runs, one is wanted. Those two numbers are what Swarm compares all
        day long.
      ko: |
        스웜은 원하는 상태를 적어 두고, 자리가 있는 노드를 골라 이미지를 받게 한 뒤 컨테이너 하나를 띄웠습니다.
        `docker service ls`에 `1/1`이라고 나옵니다. 하나가 돌고, 하나를 원한다는 뜻이지요. 스웜이 하루 종일
        비교하는 것이 바로 이 두 숫자입니다.

  - name: kill
    text:
      en: |
        Now take the container away behind Swarm's back, as a crash would.

        `docker container rm -f $(docker container ls --last 1 -q)` removes the newest container by force. In
        the console, enter on the service lists its tasks, and `^d` kills the one that is selected. Then look
        at `docker service ps timecheck`.
      ko: |
        이번에는 스웜 몰래 컨테이너를 없애 봅시다. 프로그램이 갑자기 죽은 것과 같은 상황입니다.

        `docker container rm -f $(docker container ls --last 1 -q)`는 가장 최근 컨테이너를 강제로 지웁니다. 콘솔에서는
        서비스에서 엔터를 누르면 태스크가 나오고, `^d`가 고른 태스크를 죽입니다. 그다음 `docker service ps timecheck`를
        보세요.
    goal:
      - tasks: ">= 1"
        service: timecheck
        state: running
        since-begin: new
        say: {en: a new container runs, ko: 새 컨테이너가 실행 중}
      - service: timecheck
        running: all
    wrong:
      - when:
          - not: [{service: timecheck}]
        say:
          en: |
            That was the service, not its container: Swarm no longer wants any, so nothing comes back. Undo
            brings it back.
          ko: |
            컨테이너가 아니라 서비스를 지웠네요. 이제 스웜이 원하는 것이 없으니 아무것도 살아나지 않습니다.
            되돌리기를 누르면 돌아옵니다.
        try:
          - docker service rm timecheck
      - when:
          - service: timecheck
            replicas: 0
        say:
          en: |
            With `0` replicas nothing is missing, so Swarm starts nothing. The container must go while one is
            still wanted: undo, and remove the container itself.
          ko: |
            레플리카를 `0`으로 하면 모자란 것이 없으니 스웜도 새로 띄우지 않습니다. 하나를 원하는 상태 그대로
            컨테이너만 사라져야 합니다. 되돌린 다음 컨테이너 자체를 지우세요.
        try:
          - docker service scale --detach timecheck=0
    hints:
      - en: The service stays as it is. Only one of its containers has to go.
        ko: 서비스는 그대로 두고, 거기 딸린 컨테이너 하나만 없애면 됩니다.
      - en: "`docker container ls` lists the containers; `docker container rm -f ID` removes one although it runs."
        ko: "`docker container ls`로 목록을 보고, `docker container rm -f ID`로 도는 중인 것도 지울 수 있습니다."
      - en: "Type `:docker container rm -f $(docker container ls --last 1 -q)`, then enter twice."
        ko: "`:docker container rm -f $(docker container ls --last 1 -q)`를 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker container rm -f $(docker container ls --last 1 -q)
      keys:
        - <enter>
        - ^d
        - <enter>
    explanation:
      en: |
        One was wanted and none ran, so Swarm made another task, with a new container. `docker service ps`
        keeps the old one in its list: that is where you look when something dies at night. You manage the
        number; Swarm manages the containers.
      ko: |
        하나를 원하는데 도는 것이 없으니, 스웜이 새 태스크와 새 컨테이너를 만들었습니다. 죽은 쪽도 `docker service ps`
        목록에 남아 있어서, 밤사이 무슨 일이 있었는지 여기서 알 수 있습니다. 사람은 개수를 정하고, 컨테이너는 스웜이
        챙깁니다.

question:
  text:
    en: The number goes up to 3, and a moment later two containers die at once. How many run in the end?
    ko: 레플리카를 3으로 늘리고, 잠시 뒤 컨테이너 두 개가 한꺼번에 죽습니다. 결국 몇 개가 돌고 있을까요?
  answers:
    - text: {en: One, ko: 한 개}
      reply:
        en: One is what is left for a moment. But three are wanted, and Swarm compares again and again.
        ko: 잠깐은 하나만 남습니다. 하지만 원하는 수는 셋이고, 스웜은 계속해서 비교합니다.
    - text: {en: Three, ko: 세 개}
      right: true
      reply:
        en: Yes. Two are missing, so two are started.
        ko: 맞습니다. 둘이 모자라니 둘을 새로 띄웁니다.
    - text: {en: Five, ko: 다섯 개}
      reply:
        en: Swarm replaces what is missing, and never starts more than are wanted.
        ko: 스웜은 모자란 만큼만 채웁니다. 원하는 수보다 많이 띄우지는 않습니다.
  then:
    - docker service scale --detach timecheck=3
    - wait 10s
    - docker container rm -f $(docker container ls --last 2 -q)
  outcome:
    - service: timecheck
      replicas: 3
      running: all
  explanation:
    en: |
      Watch the tasks: two end, two begin, and the number is `3/3` again. Nobody had to be woken up.
    ko: |
      태스크를 지켜보세요. 둘이 끝나고 둘이 새로 시작해서 다시 `3/3`이 됩니다. 아무도 자다가 일어날 필요가 없었지요.
"""###,
    ]
}
