# Create a service, then see how Swarm replaces a container that is removed.
title:
  en: Run your first service
  ko: 첫 서비스 실행하기
about:
  en: Set the number of replicas, and watch Swarm replace a killed container.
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
        In a swarm, you create services instead of containers. A service specifies an image and how many copies to
        run. Each copy is called a replica and runs as an ordinary container.

        Create a service named `timecheck` with one replica of `diamol/ch12-timecheck:1.0`, which logs the time every
        few seconds. The command is `docker service create --name NAME --replicas NUMBER IMAGE`. In this console,
        start it with a colon: `:docker service create …`
      ko: |
        스웜에는 컨테이너를 직접 맡기지 않습니다. 대신 "이 이미지를 몇 개 돌려 달라"고 적은 서비스를 맡깁니다. 그렇게
        도는 하나하나를 레플리카라고 부르는데, 알고 보면 평범한 컨테이너입니다.

        `diamol/ch12-timecheck:1.0` 레플리카 하나짜리 서비스를 `timecheck`라는 이름으로 만들어 보세요. 몇 초마다
        시각을 남기는 프로그램입니다. 명령은 `docker service create --name 이름 --replicas 개수 이미지`이고, 이
        콘솔에서는 콜론 뒤에 씁니다. `:docker service create …`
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
            Without a tag, Docker uses `latest`. This image has no such tag, so the tasks are rejected. Remove the
            service with `docker service rm timecheck`, and create it again with `:1.0` after the image name.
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
          en: The service is running, but it has the wrong name. Create a service named `timecheck`. You can keep the other one.
          ko: 서비스는 잘 도는데 이름이 다릅니다. `timecheck`라는 이름으로 하나 더 만드세요. 지금 것은 그냥 두어도 됩니다.
        try:
          - docker service create --detach --name time diamol/ch12-timecheck:1.0
    hints:
      - en: Put the service name after `--name`. The image is the last argument.
        ko: 이름은 `--name` 뒤에 쓰고, 이미지는 줄의 맨 끝에 옵니다.
      - en: Press `:` and start with `docker service create --name timecheck`. Press Tab to complete words.
        ko: "`:`를 누르고 `docker service create --name timecheck`로 시작하세요. 탭 키가 단어를 채워 줍니다."
      - en: End the command with `--replicas 1 diamol/ch12-timecheck:1.0`. Press Enter to preview it, and Enter again to run it.
        ko: 나머지는 `--replicas 1 diamol/ch12-timecheck:1.0`입니다. 엔터를 누르면 무슨 일이 생길지 보여 주고, 한 번 더 누르면 실행합니다.
    solution:
      docker:
        - docker service create --name timecheck --replicas 1 diamol/ch12-timecheck:1.0
      keys:
        - ":docker service create --name timecheck --replicas 1 diamol/ch12-timecheck:1.0<enter>"
        - <enter>
    explanation:
      en: |
        Swarm stored the desired state and chose a node with free capacity. The node pulled the image and started a
        container. `docker service ls` shows `1/1`: one replica running, one desired. Swarm continuously compares
        these two numbers.
      ko: |
        스웜은 원하는 상태를 적어 두고, 자리가 있는 노드를 골라 이미지를 받게 한 뒤 컨테이너 하나를 띄웠습니다.
        `docker service ls`에 `1/1`이라고 나옵니다. 하나가 돌고, 하나를 원한다는 뜻입니다. 스웜이 하루 종일 비교하는
        것이 바로 이 두 숫자입니다.

  - name: kill
    text:
      en: |
        Now simulate a crash by removing the container directly.

        `docker container rm -f $(docker container ls --last 1 -q)` force-removes the newest container. Do not copy it
        to a real machine, where that may be any container. You can also press Enter on the service to list its tasks,
        then `^d` to kill the selected task. Afterward, check `docker service ps timecheck`.
      ko: |
        이번에는 스웜 몰래 컨테이너를 없애 보세요. 프로그램이 갑자기 죽은 것과 같은 상황입니다.

        `docker container rm -f $(docker container ls --last 1 -q)`는 가장 최근 컨테이너를 강제로 지웁니다. 실제
        컴퓨터에서는 엉뚱한 컨테이너가 지워질 수 있으니 그대로 쓰지 마세요. 콘솔에서는 서비스에서 엔터를 누르면
        태스크가 나오고, `^d`가 고른 태스크를 죽입니다. 그다음 `docker service ps timecheck`를 보세요.
    goal:
      # A task that Swarm stops is `shutdown`. Only a container that crashes or is killed ends in these states.
      - any:
          - {tasks: ">= 1", service: timecheck, state: failed}
          - {tasks: ">= 1", service: timecheck, state: complete}
        say: {en: the container was killed, ko: 컨테이너가 강제 종료됨}
      - tasks: ">= 1"
        service: timecheck
        state: running
        since-begin: new
        say: {en: a new container is running, ko: 새 컨테이너가 실행 중}
      - service: timecheck
        replicas: 1
        running: all
    wrong:
      - when:
          - not: [{service: timecheck}]
        say:
          en: |
            You removed the service instead of its container, so Swarm has nothing to replace. Use undo to restore the
            service.
          ko: |
            컨테이너가 아니라 서비스를 지웠습니다. 이제 스웜이 원하는 것이 없으니 아무것도 살아나지 않습니다.
            되돌리기를 누르면 돌아옵니다.
        try:
          - docker service rm timecheck
      - when:
          - service: timecheck
            replicas: 0
        say:
          en: |
            With `0` desired replicas, none is missing, so Swarm does not start one. Undo, then remove the container
            itself while the service still has one desired replica.
          ko: |
            레플리카를 `0`으로 하면 모자란 것이 없으니 스웜도 새로 띄우지 않습니다. 하나를 원하는 상태 그대로
            컨테이너만 사라져야 합니다. 되돌린 다음 컨테이너 자체를 지우세요.
        try:
          - docker service scale --detach timecheck=0
      - when:
          - {service: timecheck, replicas: ">= 2"}
        say:
          en: |
            Scaling up adds a container, but does not replace one. Run `docker service scale timecheck=1`, then kill
            the container.
          ko: |
            레플리카를 늘리면 컨테이너가 추가될 뿐 교체되지는 않습니다. `docker service scale timecheck=1`을 실행한
            다음 컨테이너를 강제 종료하세요.
        try:
          - docker service scale --detach timecheck=2
          - wait 20s
      - when:
          - {service: timecheck, since-begin: new}
        say:
          en: |
            You recreated the service, so Swarm did not have to recover from a crash. Keep the service, and kill only
            its container.
          ko: |
            서비스를 다시 만들었으므로 스웜이 장애를 복구한 것이 아닙니다. 서비스는 그대로 두고 컨테이너만 강제
            종료하세요.
        try:
          - docker service rm timecheck
          - docker service create --detach --name timecheck diamol/ch12-timecheck:1.0
          - wait 20s
      - when:
          - {tasks: ">= 1", service: timecheck, state: running, since-begin: new}
          - {tasks: 0, service: timecheck, state: failed}
          - {tasks: 0, service: timecheck, state: complete}
        say:
          en: |
            Swarm replaced the container because you requested a change, such as a forced update. That is not a crash.
            Kill the container itself.
          ko: |
            강제 업데이트 같은 변경을 요청했기 때문에 스웜이 컨테이너를 교체했습니다. 이것은 장애가 아닙니다. 컨테이너
            자체를 강제 종료하세요.
        try:
          - docker service update --detach --force timecheck
          - wait 20s
    hints:
      - en: Leave the service unchanged, and remove only its container.
        ko: 서비스는 그대로 두고, 거기 딸린 컨테이너 하나만 없애면 됩니다.
      - en: "`docker container ls` lists containers. `docker container rm -f ID` removes a container even if it is running."
        ko: "`docker container ls`로 목록을 보고, `docker container rm -f ID`로 도는 중인 것도 지울 수 있습니다."
      - en: Type `:docker container rm -f $(docker container ls --last 1 -q)`, then press Enter twice.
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
        One replica was desired and none was running, so Swarm created a replacement task with a new container.
        `docker service ps` still lists the old task, which helps you investigate failures later. You set the number
        of replicas, and Swarm manages the containers.
      ko: |
        하나를 원하는데 도는 것이 없으니, 스웜이 새 태스크와 새 컨테이너를 만들었습니다. 죽은 쪽도 `docker service ps`
        목록에 남아 있어서, 밤사이 무슨 일이 있었는지 여기서 알 수 있습니다. 사람은 개수를 정하고, 컨테이너는 스웜이
        챙깁니다.

question:
  text:
    en: You scale the service to 3 replicas. A moment later, two containers crash at the same time. How many end up running?
    ko: 레플리카를 3으로 늘리고, 잠시 뒤 컨테이너 두 개가 한꺼번에 죽습니다. 결국 몇 개가 돌고 있을까요?
  answers:
    - text: {en: One, ko: 한 개}
      reply:
        en: Only one is left for a moment. But three are desired, and Swarm keeps checking for missing replicas.
        ko: 잠깐은 하나만 남습니다. 하지만 원하는 수는 셋이고, 스웜은 계속해서 비교합니다.
    - text: {en: Three, ko: 세 개}
      right: true
      reply:
        en: Two replicas are missing, so Swarm starts two.
        ko: 둘이 모자라니 둘을 새로 띄웁니다.
    - text: {en: Five, ko: 다섯 개}
      reply:
        en: Swarm only replaces missing replicas. It does not start more than the desired number.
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
      Watch the tasks: two stop, two new ones start, and the service returns to `3/3` without any action from you.
    ko: |
      태스크를 지켜보세요. 둘이 끝나고 둘이 새로 시작해서 다시 `3/3`이 됩니다. 아무도 자다가 일어날 필요가 없었습니다.
