# Deploy an application from a stack file, update it from a second file, and remove it.
title:
  en: Deploy and update stacks
  ko: 스택 배포와 업데이트
about:
  en: Define an application in a file, and let Swarm apply your changes.
  ko: 애플리케이션을 파일 하나에 적습니다. 파일을 고치면 무엇을 바꿀지는 스웜이 알아냅니다.
minutes: 14

start:
  nodes: 3
  files:
    todo-list/v1.yml: {from: ../stacks/todo-list/v1.yml}
    todo-list/v2.yml: {from: ../stacks/todo-list/v2.yml}
    image-gallery/docker-compose.yml: {from: ../stacks/image-gallery/docker-compose.yml}
  do:
    - wait 10s

steps:
  - name: first
    text:
      en: |
        So far, you have created each service by hand. In production, you define services in a Compose file and deploy
        that file. The result is a stack: a named group of services and networks.

        The file `todo-list/v1.yml` defines a to-do app on port 8080. Deploy it as the stack `todo` with
        `docker stack deploy -c FILE NAME`. The console shows a plan first. Press Enter to accept it, and Enter again
        to confirm.
      ko: |
        지금까지는 서비스를 일일이 쳤습니다. 실무에서는 파일에 적어 두고, 그 파일을 스웜에 건넵니다. 컴포즈가 읽는
        바로 그 파일입니다. 그러면 서비스와 네트워크가 한 이름으로 묶인 스택이 생깁니다.

        수업 디렉터리에 `todo-list/v1.yml`이 있습니다. 8080에서 열리는 할 일 목록입니다.
        `docker stack deploy -c 파일 이름`으로 `todo`라는 스택을 만드세요. 먼저 계획이 나오고, 엔터로 동의하면 확인
        창에서 한 번 더 묻습니다.
    goal:
      - service: todo_todo-web
        stack: todo
        image: diamol/ch06-todo-list
        replicas: 1
        ports: "8080:80"
        running: all
    wrong:
      - when:
          - services: ">= 1"
            image: diamol/ch06-todo-list
          - not: [{stack: todo}]
        say:
          en: |
            The to-do app is running, but its stack has the wrong name and now uses port 8080. Remove it with
            `docker stack rm NAME`, and deploy the file again as `todo`.
          ko: |
            할 일 목록은 도는데 스택 이름이 다릅니다. 8080도 그쪽이 쥐고 있습니다. `docker stack rm 이름`으로 치우고,
            같은 파일을 `todo`로 다시 배포하세요.
        try:
          - docker stack deploy -c todo-list/v1.yml list
      - when:
          - {service: todo_todo-web}
          - not: [{service: todo_todo-web, replicas: 1}]
        say:
          en: |
            Version 1 has one replica. Deploy `todo-list/v1.yml` without changes. You need `v2.yml` only in the next
            step.
          ko: |
            버전 1은 레플리카가 하나입니다. `todo-list/v1.yml`을 그대로 배포하세요. `v2.yml`은 다음 단계에서 씁니다.
        try:
          - docker stack deploy -c todo-list/v2.yml todo
          - wait 20s
    hints:
      - en: Put the file after `-c`. The stack name is the last argument.
        ko: 파일은 `-c` 뒤에, 전체에 붙일 이름은 맨 끝에 씁니다.
      - en: The file is `todo-list/v1.yml`, and the name is `todo`. Press Tab to complete commands and file names.
        ko: "파일은 `todo-list/v1.yml`, 이름은 `todo`입니다. 탭 키가 명령과 파일 이름을 채워 줍니다."
      - en: Type `:docker stack deploy -c todo-list/v1.yml todo`, then press Enter three times.
        ko: "`:docker stack deploy -c todo-list/v1.yml todo`를 쓰고 엔터를 세 번 누르세요."
    solution:
      docker:
        - docker stack deploy -c todo-list/v1.yml todo
      keys:
        - ":docker stack deploy -c todo-list/v1.yml todo<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        The file defines one service, `todo-web`, which was created as `todo_todo-web`. The stack also got a default
        network, `todo_default`, so that its services can reach each other. `docker stack ls` lists stacks. The swarm
        stores the service specs, so it does not need the file to keep running.
      ko: |
        파일에는 `todo-web` 서비스 하나뿐인데, 스웜은 `todo_todo-web`을 만들고 시키지 않은 네트워크까지 만들었습니다.
        스택마다 `todo_default` 같은 네트워크가 생겨서 그 안의 서비스끼리 통합니다. 스택 목록은 `docker stack ls`로
        봅니다. 이제 파일이 없어져도 괜찮습니다. 내용은 클러스터가 기억합니다.

  - name: second
    text:
      en: |
        `todo-list/v2.yml` is the next version. It has 2 replicas, each limited to half a CPU and 100 MB of memory so
        that they cannot starve other containers. Print a file with `docker stack config -c FILE`, and look under
        `deploy:`.

        Update the stack `todo` to this version. There is no separate update command. Deploy again with the same name,
        and the plan shows the changes.
      ko: |
        `todo-list/v2.yml`은 다음 버전입니다. 레플리카가 2개이고, 하나가 프로세서 반 개와 메모리 100MB까지만 쓸 수
        있습니다. 하나가 폭주해도 이웃이 굶지 않게 하려는 것입니다. `docker stack config -c 파일`로 파일을 보면 모두
        `deploy:` 아래에 적혀 있습니다.

        돌고 있는 `todo` 스택을 이 버전으로 올려 보세요. "업데이트" 명령은 따로 없습니다. 같은 이름으로 다시 배포하면,
        계획이 무엇이 달라지는지 보여 줍니다.
    goal:
      - service: todo_todo-web
        limit-cpu: 0.5
        limit-memory: 100M
        say: {en: the limits are 0.5 CPU and 100 MB, ko: "한도 CPU 0.5, 메모리 100MB"}
      - service: todo_todo-web
        replicas: 2
        updated: all
      - not: [{service: todo_todo-web, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: todo_todo-web}]
              - {service: todo_todo-web, since-begin: new}
        say:
          en: |
            You removed `todo_todo-web`, which causes downtime and deletes its history. Change the running service
            instead. Restart the step with `F2`, then `a`.
          ko: |
            `todo_todo-web` 서비스를 지웠습니다. 그러면 서비스가 중단되고 이력도 사라집니다. 실행 중인 서비스를
            변경해야 합니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker stack rm todo
          - wait 20s
          - docker stack deploy -c todo-list/v2.yml todo
          - wait 40s
      - when:
          - networks: ">= 1"
            since-begin: new
        say:
          en: |
            A different name creates a second stack, which cannot publish port 8080 because `todo` uses it. Deploy
            `v2.yml` as `todo`, and remove the leftover stack with `docker stack rm NAME`.
          ko: |
            이름이 다르면 다른 스택입니다. 게다가 8080은 `todo`가 쓰고 있어서 새 스택은 받지 못합니다. `v2.yml`을
            `todo`라는 이름으로 배포하세요. 남은 찌꺼기는 `docker stack rm 이름`으로 치웁니다.
        try:
          # A second stack fails on the port conflict and leaves this network behind.
          - docker network create --driver overlay todo2_default
      - when:
          - service: todo_todo-web
            replicas: ">= 2"
          - not: [{service: todo_todo-web, limit-memory: 100M}]
        say:
          en: |
            You added replicas, but no limits. The change is also not in a file, so the next deployment will revert
            it. Deploy `todo-list/v2.yml`, which sets both.
          ko: |
            레플리카는 늘었지만 한도가 없습니다. 게다가 어느 파일에도 없는 변경이라, 다음에 누가 배포하면 사라집니다.
            모두 적혀 있는 `todo-list/v2.yml`을 배포하세요.
        try:
          - docker service scale --detach todo_todo-web=2
    hints:
      - en: Use the same command as before, with a different file.
        ko: 아까 그 줄에서 파일만 바뀝니다.
      - en: The stack name must be `todo` again, so that Swarm updates the existing stack.
        ko: 스택 이름은 이번에도 `todo`여야 합니다. 그래야 스웜이 무엇과 비교할지 압니다.
      - en: Type `:docker stack deploy -c todo-list/v2.yml todo`, then press Enter three times.
        ko: "`:docker stack deploy -c todo-list/v2.yml todo`를 쓰고 엔터를 세 번 누르세요."
    solution:
      docker:
        - docker stack deploy -c todo-list/v2.yml todo
      keys:
        - ":docker stack deploy -c todo-list/v2.yml todo<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        A deployment compares the file with the running stack and applies only the differences. Limits are set when a
        container is created, so the old one was replaced, as `docker service ps todo_todo-web` shows. Deploying the
        same file again replaces nothing, unless a newer image is available.
      ko: |
        배포는 파일을 실행 중인 스택과 비교해서 다른 것만 바꿉니다. 한도는 컨테이너를 만들 때 정해지므로 옛 컨테이너는
        새것으로 바뀌었습니다. `docker service ps todo_todo-web`에서 볼 수 있습니다. 같은 파일을 또 배포해도, 그사이
        새 이미지가 나오지 않았다면 바뀌는 것은 없습니다.

  - name: gallery
    text:
      en: |
        Stack files are most useful for larger applications. `image-gallery/docker-compose.yml` defines three services
        with ten containers in total, plus their limits, ports and network. You set these up by hand in the last two
        lessons.

        Deploy it as a new stack named `gallery`. Then list its services with `docker stack services gallery`, and its
        tasks with `docker stack ps gallery`.
      ko: |
        서비스 하나라면 파일이 없어도 그만입니다. 갤러리는 다릅니다. `image-gallery/docker-compose.yml`에는 서비스 셋,
        컨테이너로는 열 개가 한도와 포트, 사이를 잇는 네트워크까지 적혀 있습니다. 지난 두 수업에서 손으로 친
        것들입니다.

        `gallery`라는 별도의 스택으로 배포하세요. `docker stack services gallery`로 서비스를,
        `docker stack ps gallery`로 컨테이너를 볼 수 있습니다.
    goal:
      - stack: gallery
        services: 3
        running: all
    wrong:
      - when:
          - stack: todo
            services: ">= 2"
        say:
          en: |
            You deployed the gallery into the `todo` stack, because the name determines which stack is updated. Remove
            it with `docker stack rm todo`, then deploy each file under its own name.
          ko: |
            갤러리가 `todo`에 들어가 버렸습니다. 파일이 어느 스택으로 갈지는 이름이 정합니다. `docker stack rm todo`로
            한꺼번에 치우고, 파일마다 제 이름으로 배포하세요.
        try:
          - docker stack deploy -c image-gallery/docker-compose.yml todo
    hints:
      - en: Use the same command again, with a different file and a different name.
        ko: 이번에도 같은 줄인데, 파일도 이름도 바뀝니다.
      - en: The file is `image-gallery/docker-compose.yml`, and the name is `gallery`.
        ko: "파일은 `image-gallery/docker-compose.yml`, 이름은 `gallery`입니다."
      - en: Type `:docker stack deploy -c image-gallery/docker-compose.yml gallery`, then press Enter three times.
        ko: "`:docker stack deploy -c image-gallery/docker-compose.yml gallery`를 쓰고 엔터를 세 번 누르세요."
    solution:
      docker:
        - docker stack deploy -c image-gallery/docker-compose.yml gallery
      keys:
        - ":docker stack deploy -c image-gallery/docker-compose.yml gallery<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        One command started ten containers on three nodes. You can review the file, compare its versions and keep it
        with your source code, so it also documents what runs in production.
      ko: |
        한 줄로 컨테이너 열 개가 컴퓨터 세 대에 떴습니다. 무엇보다 파일이라서 읽고, 비교하고, 소스와 함께 보관할 수
        있습니다. 운영에서 뭐가 돌고 있는지 궁금하면 파일을 열면 됩니다.

  - name: remove
    text:
      en: |
        The to-do app is moving to another cluster. Remove the stack `todo` and all its resources, but keep the
        gallery running. Use `docker stack rm NAME`. Check the name first, because on a real swarm Docker removes the
        stack without confirmation.
      ko: |
        할 일 목록은 다른 클러스터로 이사합니다. `todo` 스택을 딸린 것까지 모두 지우고, 갤러리는 그대로 두세요.
        `docker stack rm 이름`을 씁니다. 실제 스웜에서는 도커가 확인 없이 바로 지우니 이름부터 확인하세요.
    goal:
      - services: 0
        stack: todo
        say: {en: todo has no services, ko: todo의 서비스 없음}
      - networks: 0
        stack: todo
        say: {en: todo has no networks, ko: todo의 네트워크 없음}
      - stack: gallery
        services: 3
        running: all
    wrong:
      - when:
          - services: 0
            stack: todo
          - networks: ">= 1"
            stack: todo
          - passed: 5s
        say:
          en: |
            You removed the service, but its network still exists. Unused resources like this pile up over time. Run
            `docker stack rm todo` to remove the rest.
          ko: |
            서비스는 없어졌는데 네트워크가 남았습니다. 클러스터에 정체 모를 것들이 쌓이는 게 이런 식입니다.
            `docker stack rm todo`가 나머지를 치워 줍니다.
        try:
          - docker service rm todo_todo-web
          - wait 5s
      - when:
          - services: 0
            stack: gallery
        say:
          en: |
            You removed the gallery instead. Its file makes it easy to restore: deploy
            `image-gallery/docker-compose.yml` as `gallery` again, or undo.
          ko: |
            갤러리를 지웠습니다. 파일이 있으니 큰일은 아닙니다. `image-gallery/docker-compose.yml`을 `gallery`로 다시
            배포하거나, 되돌리기를 누르세요.
        try:
          - docker stack rm gallery
      - when:
          - {stack: gallery, services: "< 3"}
        say:
          en: |
            You removed one of the gallery's services. Deploy `image-gallery/docker-compose.yml` as `gallery` again,
            or undo.
          ko: |
            갤러리의 서비스를 지웠습니다. `image-gallery/docker-compose.yml`을 `gallery`로 다시 배포하거나 되돌리세요.
        try:
          - docker service rm gallery_accesslog
          - docker stack rm todo
          - wait 20s
    hints:
      - en: You do not need to remove each service. One command removes the whole stack.
        ko: 서비스를 하나씩 지우지 마세요. 무엇이 딸려 있는지는 스택이 압니다.
      - en: "`docker stack ls` lists the stack names. Remove `todo`."
        ko: "`docker stack ls`에 이름이 나옵니다. 지울 것은 `todo`입니다."
      - en: Type `:docker stack rm todo` and press Enter. Then type `todo` to confirm and press Enter.
        ko: "`:docker stack rm todo`를 쓰고 엔터, `todo`를 한 번 더 치고 엔터를 누르세요."
    solution:
      docker:
        - docker stack rm todo
      keys:
        - ":docker stack rm todo<enter>"
        - todo<enter>
    explanation:
      en: |
        The service, its containers and the network were removed. Removing a stack does not remove volumes, because
        they may contain data that you cannot recreate.
      ko: |
        서비스도, 컨테이너도, 네트워크도 사라졌습니다. 볼륨이 있었다면 그것만은 남습니다. 데이터는 다시 배포할 수 없기
        때문입니다.

question:
  text:
    en: |
      The gallery's file specifies 3 replicas of `accesslog`. On a busy evening, someone manually scales it to 6. The
      next morning, the unchanged file is deployed again. How many replicas run afterward?
    ko: |
      갤러리 파일에는 `accesslog` 레플리카가 3개입니다. 바쁜 저녁에 누가 손으로 6개까지 늘렸습니다. 다음 날 아침,
      그대로인 파일을 다시 배포합니다. 이제 몇 개가 돌까요?
  answers:
    - text: {en: "Six, because the file has not changed", ko: "여섯 개. 파일이 바뀌지 않았으니까"}
      reply:
        en: Swarm compares the file with the running services, not with the previous file.
        ko: 스웜은 어제 파일이 아니라 지금 돌고 있는 것과 비교합니다.
    - text: {en: Three, ko: 세 개}
      right: true
      reply:
        en: The file defines the desired state, so deploying it reverts the manual change.
        ko: 파일에 적힌 대로 되어야 하니, 손으로 바꾼 것은 바로잡을 차이일 뿐입니다.
    - text: {en: "Nine, because three are added", ko: "아홉 개. 세 개가 더 뜨니까"}
      reply:
        en: The file sets the total number of replicas, not a number to add.
        ko: 파일은 몇 개여야 하는지를 말하지, 몇 개 더 띄우라고 하지 않습니다.
  then:
    - docker service scale --detach gallery_accesslog=6
    - wait 10s
    - docker stack deploy -c image-gallery/docker-compose.yml gallery
  outcome:
    - service: gallery_accesslog
      replicas: 3
      running: all
  explanation:
    en: |
      After an urgent manual change, update the stack file too. Otherwise, the next deployment reverts the change,
      possibly at a busy time.
    ko: |
      급해서 손으로 바꾼 것은 나중에 꼭 파일에도 적으세요. 안 그러면 다음 배포가 되돌려 놓습니다. 하필 다음번 바쁜
      저녁일 수도 있습니다.
