# Merge several Compose files into one release, and configure its rolling update.
title:
  en: Configure rolling updates
  ko: 여러 파일로 만드는 릴리스 하나
about:
  en: Merge Compose files into one release, and control how it rolls out.
  ko: 스택 파일을 겹쳐 릴리스 하나로 만들고, 롤링 업데이트의 속도와 순서를 정합니다.
minutes: 15
knows:
  - docker stack deploy -c
  - docker stack services
  - docker stack ps
  - docker stack rm

start:
  nodes: 3
  do:
    - wait 10s
  files:
    numbers/docker-compose.yml: {from: ../stacks/numbers/docker-compose.yml}
    numbers/prod.yml: {from: ../stacks/numbers/prod.yml}
    numbers/prod-healthcheck.yml: {from: ../stacks/numbers/prod-healthcheck.yml}
    numbers/prod-update-config.yml: {from: ../stacks/numbers/prod-update-config.yml}
    numbers/v2.yml: {from: ../stacks/numbers/v2.yml}
    numbers/v3.yml: {from: ../stacks/numbers/v3.yml}

steps:
  - name: merge
    text:
      en: |
        An application runs in several environments, so its definition is often split into layers.
        `numbers/docker-compose.yml` has the common settings, and `numbers/prod.yml` adds the production settings.

        `docker-compose -f FILE -f FILE config > stack.yml` merges files into one. Merge these two files in that
        order, then deploy `stack.yml` as the stack `numbers`.
      ko: |
        같은 프로그램도 노트북, 테스트, 운영에서 조금씩 다르게 돕니다. 그래서 앱 정의를 겹겹이 나눠 적습니다.
        `numbers/docker-compose.yml`에는 어디서나 같은 내용이, `numbers/prod.yml`에는 운영에서 더할 내용이 있습니다.

        `docker-compose -f 파일 -f 파일 config > stack.yml`이 둘을 겹쳐 파일 하나로 써 줍니다. 이 순서대로 합친 다음
        `stack.yml`을 `numbers`라는 스택으로 배포하세요.
    goal:
      - service: numbers_numbers-api
        image: diamol/numbers-api:v1
        replicas: 6
        running: all
      - service: numbers_numbers-web
        mode: global
        running: all
    wrong:
      - when:
          - service: numbers_numbers-web
            mode: replicated
        say:
          en: |
            You deployed only the common settings, with one replica per service. `prod.yml` makes the web service
            global, and a service's mode cannot be changed. Run `docker stack rm numbers` first, which causes
            downtime. Then merge both files and deploy.
          ko: |
            어디서나 같은 내용만 배포돼서 노트북처럼 하나씩만 돕니다. `prod.yml`이 빠졌습니다. 거기에는 웹을 노드마다
            띄우라고 적혀 있는데, 이 방식은 나중에 못 바꿉니다. `docker stack rm numbers`로 먼저 지우세요. 그동안
            서비스는 중단됩니다. 그다음 둘을 합쳐 다시 배포하세요.
        try:
          - docker stack deploy -c numbers/docker-compose.yml numbers
      - when:
          - service: "*_numbers-api"
          - not: [{service: numbers_numbers-api}]
        say:
          en: |
            The stack has the wrong name. Remove it with `docker stack rm NAME`, because it uses port 80 on every node
            and would block a second stack. Then deploy `stack.yml` as `numbers`.
          ko: |
            잘 도는데 스택 이름이 다릅니다. 그대로 두고 하나 더 올리면 노드마다 80번 포트가 겹치니, `docker stack rm 이름`으로
            먼저 지우고 `stack.yml`을 `numbers`로 배포하세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml config > stack.yml
          - docker stack deploy -c stack.yml number
      - when:
          - {service: numbers_numbers-api}
          - not: [{service: numbers_numbers-api, image: "diamol/numbers-api:v1"}]
        say:
          en: |
            You included a version file, which is for a later step. Merge only `docker-compose.yml` and `prod.yml`,
            and deploy again.
          ko: |
            나중 단계에서 쓸 버전 파일을 넣었습니다. `docker-compose.yml`과 `prod.yml`만 합쳐 다시 배포하세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/v2.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
          - wait 40s
    hints:
      - en: You need two commands. The first only writes a file and does not use the swarm.
        ko: 명령은 두 개입니다. 첫 번째는 파일만 쓸 뿐 스웜과는 상관없습니다.
      - en: "`docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml config > stack.yml`"
        ko: "`docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml config > stack.yml`"
      - en: Then run `docker stack deploy -c stack.yml numbers`. Start both commands with `:`.
        ko: "그다음 `docker stack deploy -c stack.yml numbers`입니다. 둘 다 `:` 뒤에 씁니다."
    solution:
      docker:
        - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml config > stack.yml
        - docker stack deploy -c stack.yml numbers
      keys:
        - ":docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml config > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        `docker stack services numbers` shows two modes. A `replicated` service runs the number of replicas you
        choose, here six for the API. A `global` service runs one task per node, so the web service responds on port
        80 of every node without the routing mesh. Newer Docker versions can also merge files without Compose:
        `docker stack config -c FILE -c FILE`.
      ko: |
        `docker stack services numbers`를 보면 모드가 둘입니다. `replicated`는 개수를 정하는 방식으로, API 여섯
        개입니다. `global`은 노드마다 하나씩입니다. 그래서 웹은 스웜의 인그레스 네트워크를 거치지 않고 노드의 80번
        포트로 바로 답합니다. 요즘 도커라면 Compose 없이 `docker stack config -c 파일 -c 파일`로도 합칠 수 있습니다.

  - name: check
    text:
      en: |
        Version 2 is ready in `numbers/v2.yml`. A container that has started does not necessarily work, so Swarm needs
        a health check. `numbers/prod-healthcheck.yml` checks the API every two seconds.

        Merge four files this time: the previous two, then the health check, then the version. Deploy `stack.yml`
        again. Watch the update with `docker stack ps numbers`, or press `z` on a service.
      ko: |
        버전 2가 나왔습니다. `numbers/v2.yml`입니다. 그런데 잘 도는지 스웜이 어떻게 알까요? 떴다고 다 제 일을 하는 건
        아니기 때문입니다. `numbers/prod-healthcheck.yml`은 2초마다 API에게 괜찮은지 물어보게 합니다.

        이번에는 넷을 합치세요. 아까 그 둘, 헬스 체크, 마지막에 버전입니다. 그리고 `stack.yml`을 다시 배포하세요.
        진행은 `docker stack ps numbers`로, 또는 서비스에서 `z`를 눌러 볼 수 있습니다.
    goal:
      - tasks: 6
        service: numbers_numbers-api
        image: diamol/numbers-api:v2
        state: running
        say: {en: six API replicas run version 2, ko: 버전 2로 도는 API 여섯 개}
      - tasks: 3
        service: numbers_numbers-web
        image: diamol/numbers-web:v2
        state: running
        say: {en: three web tasks run version 2, ko: 버전 2로 도는 웹 셋}
      - service: numbers_numbers-api
        health-check: true
        updated: all
        say: {en: the API has a health check, ko: API에게 괜찮은지 묻는 헬스 체크}
      - not: [{service: numbers_numbers-api, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - {service: numbers_numbers-api, since-begin: new}
        say:
          en: |
            You removed `numbers_numbers-api`, which causes downtime and deletes its history. Change the running
            service instead. Restart the step with `F2`, then `a`.
          ko: |
            `numbers_numbers-api` 서비스를 지웠습니다. 그러면 서비스가 중단되고 이력도 사라집니다. 실행 중인 서비스를
            변경해야 합니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker stack rm numbers
          - wait 20s
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/v2.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
          - wait 40s
      - when:
          - service: numbers_numbers-api
            image: diamol/numbers-api:v2
            health-check: false
        say:
          en: |
            Version 2 is rolling out without a health check, because you left out `prod-healthcheck.yml`. Add it
            before `v2.yml`, and deploy again.
          ko: |
            버전 2가 올라가지만, 잘 도는지 아무도 묻지 않습니다. 합칠 때 `prod-healthcheck.yml`이 빠졌습니다. `v2.yml`
            앞에 넣고 한 번 더 배포하세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/v2.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
      - when:
          - service: numbers_numbers-api
            image: diamol/numbers-api:v1
            since-begin: changed
        say:
          en: |
            The health check was added, but version 1 is still running. Later files override earlier ones, and
            `docker-compose.yml` specifies version 1. Put that file first and `v2.yml` last.
          ko: |
            헬스 체크는 들어갔는데 버전이 그대로 1입니다. 합칠 때는 뒤에 온 파일이 이기는데, `docker-compose.yml`에
            버전 1이라고 적혀 있습니다. 그 파일을 맨 앞에, `v2.yml`을 맨 뒤에 두세요.
        try:
          - docker-compose -f numbers/v2.yml -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
      - when:
          - not: [{service: numbers_numbers-api}]
        say:
          en: |
            You removed the stack, so the application is down. A rolling update releases a new version without
            removing anything. Restart the step with `F2`, then `a`.
          ko: |
            스택을 지워서 쓰던 사람들까지 다 끊겼습니다. 새 버전을 올릴 때는 아무것도 지우지 않습니다. 그러려고 롤링
            업데이트가 있는 것입니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker stack rm numbers
    hints:
      - en: Use the two commands from the last step, and add two more `-f` options to the first.
        ko: 앞 단계의 명령 두 개 그대로입니다. 첫 번째에 `-f`가 둘 더 붙을 뿐입니다.
      - en: "The order is `docker-compose.yml`, `prod.yml`, `prod-healthcheck.yml`, `v2.yml`, all in `numbers/`."
        ko: "순서는 `docker-compose.yml`, `prod.yml`, `prod-healthcheck.yml`, `v2.yml`이고 모두 `numbers/`에 있습니다."
      - en: Press `:` and then the Up key to recall earlier commands. Add two `-f` options before `config`.
        ko: "`:` 다음에 위 화살표를 누르면 전에 쓴 줄이 나옵니다. `config` 앞에 `-f`를 두 번 더 넣으세요."
    solution:
      docker:
        - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/v2.yml config > stack.yml
        - docker stack deploy -c stack.yml numbers
      keys:
        - ":docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/v2.yml config > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        By default, Swarm updates one replica at a time. It stops an old task, starts a new one, and waits until the
        new task is healthy before it continues. This is safe but slow. Six replicas take about 30 seconds, and only
        five are available during that time.
      ko: |
        기본적으로 스웜은 레플리카를 하나씩 업데이트합니다. 이전 태스크를 멈추고 새 태스크를 시작한 뒤, 새 태스크가
        정상이 되어야 다음으로 넘어갑니다. 안전하지만 느립니다. 레플리카 여섯 개에 30초쯤 걸리고, 그동안 다섯 개만
        응답합니다.

  - name: pace
    text:
      en: |
        `numbers/prod-update-config.yml` improves the rollout. It updates three replicas at a time (`parallelism`),
        starts new tasks before stopping old ones (`order: start-first`), monitors each for a minute (`monitor`), and
        rolls back if one fails (`failure_action: rollback`).

        Release `numbers/v3.yml` with these settings. Merge five files, with the update settings before the version.
      ko: |
        더 잘할 수 있습니다. `numbers/prod-update-config.yml`이 방식을 정합니다. 한 번에 셋씩(`parallelism`), 새것을
        먼저 띄우고 예전 것을 멈추고(`order: start-first`), 1분씩 지켜보다가(`monitor`), 하나라도 실패하면 모두
        되돌립니다(`failure_action: rollback`).

        이 파일을 넣어 `numbers/v3.yml`을 내보내세요. 모두 다섯 파일이고, 새 파일은 버전 바로 앞에 넣습니다.
    goal:
      - tasks: 6
        service: numbers_numbers-api
        image: diamol/numbers-api:v3
        state: running
        say: {en: six API replicas run version 3, ko: 버전 3으로 도는 API 여섯 개}
      - tasks: 3
        service: numbers_numbers-web
        image: diamol/numbers-web:v3
        state: running
        say: {en: three web tasks run version 3, ko: 버전 3으로 도는 웹 셋}
      - service: numbers_numbers-api
        update-parallelism: 3
        update-order: start-first
        update-failure-action: rollback
      - not: [{service: numbers_numbers-api, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: numbers_numbers-api}]
              - {service: numbers_numbers-api, since-begin: new}
        say:
          en: |
            You removed `numbers_numbers-api`, which causes downtime and deletes its history. Change the running
            service instead. Restart the step with `F2`, then `a`.
          ko: |
            `numbers_numbers-api` 서비스를 지웠습니다. 그러면 서비스가 중단되고 이력도 사라집니다. 실행 중인 서비스를
            변경해야 합니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker stack rm numbers
          - wait 20s
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/v3.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
          - wait 40s
      - when:
          - service: numbers_numbers-api
            image: diamol/numbers-api:v3
            update-parallelism: 1
        say:
          en: |
            Version 3 is rolling out one replica at a time, because you left out `prod-update-config.yml`. Add it and
            deploy again. Replicas that already run version 3 are not replaced.
          ko: |
            버전 3이 올라가고는 있는데 여전히 하나씩입니다. 합칠 때 `prod-update-config.yml`이 빠졌습니다. 넣어서 한
            번 더 배포하세요. 이미 버전 3인 레플리카는 그대로 둡니다.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/v3.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
    hints:
      - en: Use the command from the last step, with one more file and a different version.
        ko: 앞 단계의 줄에 파일을 하나 더 넣고 버전만 바꾸면 됩니다.
      - en: Put `-f numbers/prod-update-config.yml` before `-f numbers/v3.yml`.
        ko: "`-f numbers/v3.yml` 앞에 `-f numbers/prod-update-config.yml`을 넣으세요."
      - en: "Merge these five files from `numbers/`: `docker-compose`, `prod`, `prod-healthcheck`, `prod-update-config`, `v3`. Then deploy."
        ko: "`numbers/`의 다섯 개는 `docker-compose`, `prod`, `prod-healthcheck`, `prod-update-config`, `v3`입니다. 그다음 배포하세요."
    solution:
      docker:
        - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/v3.yml config > stack.yml
        - docker stack deploy -c stack.yml numbers
      keys:
        - ":docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/v3.yml config > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        With these settings, an update takes two batches. Up to nine replicas run at once, and never fewer than six.
        This requires spare capacity on the nodes, and an application that can run two versions side by side. The
        status stays `updating` for another minute while Swarm monitors the new tasks.
        `docker service inspect --pretty numbers_numbers-api` shows these settings.
      ko: |
        이 설정에서는 업데이트가 두 번 만에 끝납니다. 레플리카는 최대 아홉 개까지 실행되고, 여섯 개 밑으로는 내려가지
        않습니다. 대신 노드에 자리가 있어야 하고, 두 버전이 함께 돌아도 괜찮은 앱이어야 합니다. 스웜이 지켜보는 1분
        동안은 상태가 `updating`으로 남습니다. 설정은 `docker service inspect --pretty numbers_numbers-api`로 볼 수
        있습니다.

question:
  text:
    en: |
      Customers preferred version 2. A colleague merges the files for that version but forgets
      `prod-update-config.yml`. How are the six replicas replaced?
    ko: |
      손님들이 버전 2가 더 좋았다고 합니다. 동료가 서둘러 파일을 합치다가 `prod-update-config.yml`을 빠뜨렸습니다.
      레플리카 여섯 개는 어떻게 바뀔까요?
  answers:
    - text: {en: "Three at a time, like last time", ko: "지난번처럼 셋씩."}
      reply:
        en: The service had that setting, but a deployment makes the service match the file, which no longer has it.
        ko: 서비스에 그 설정이 있긴 했습니다. 하지만 배포하면 서비스가 파일대로 바뀌는데, 파일에는 그 설정이 없습니다.
    - text: {en: "One at a time, stopping the old task first", ko: "하나씩, 예전 것부터 멈추면서."}
      right: true
      reply:
        en: Correct. Settings that are missing from the file return to their defaults.
        ko: 맞습니다. 어느 파일에도 없는 설정은 기본값으로 돌아갑니다.
    - text: {en: "Not at all, because the settings are missing", ko: 안 바뀝니다. 설정이 없기 때문입니다.}
      reply:
        en: Every update setting has a default, so none is required.
        ko: 설정마다 기본값이 있어서, 없어도 스웜은 알아서 진행합니다.
  then:
    - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/v2.yml config > stack.yml
    - docker stack deploy -c stack.yml numbers
  outcome:
    - service: numbers_numbers-api
      update-parallelism: 1
      update-order: stop-first
    - tasks: 6
      service: numbers_numbers-api
      image: diamol/numbers-api:v2
      state: running
  explanation:
    en: |
      Press `z` on `numbers_numbers-api` to watch the update. Automatic rollback is also disabled now, so a failure
      would leave the update paused partway. Every release needs all the layers, or a single file with all the
      settings. The next lesson uses such a file.
    ko: |
      `numbers_numbers-api`에서 `z`를 누르고 하나씩 바뀌는 모습을 보세요. 안전망도 함께 사라졌습니다. 이제는 실패해도
      되돌리지 않고 중간에 멈추기만 합니다. 그러니 릴리스마다 모든 파일을 빠짐없이 합치거나, 전부 담긴 파일 하나를
      쓰세요. 다음 수업에 그런 파일이 나옵니다.
