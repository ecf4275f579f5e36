# Edit `update_config` in a stack file, deploy it, and watch the difference.
# Saved progress refers to the names of the steps, so they must not change.
title:
  en: Configure rolling updates
  ko: 롤링 업데이트 설정하기
about:
  en: Edit a stack file to control how fast a release rolls out, and in which order.
  ko: 스택 파일을 고쳐 롤링 업데이트의 속도와 순서를 정합니다.
minutes: 10
knows:
  - "docker stack deploy -c"

start:
  nodes: 3
  do:
    - docker stack deploy -c stack.yml numbers
    - wait 30s
  files:
    stack.yml: |
      version: "3.7"
      services:
        numbers-api:
          image: diamol/numbers-api:v1
          deploy:
            replicas: 6
            update_config:
              parallelism: 1
              order: stop-first
          healthcheck:
            test: [CMD, dotnet, Utilities.HttpCheck.dll]
            interval: 2s
            retries: 2
            start_period: 5s
    solutions/1.yml: |
      version: "3.7"
      services:
        numbers-api:
          image: diamol/numbers-api:v2
          deploy:
            replicas: 6
            update_config:
              parallelism: 1
              order: stop-first
          healthcheck:
            test: [CMD, dotnet, Utilities.HttpCheck.dll]
            interval: 2s
            retries: 2
            start_period: 5s
    solutions/2.yml: |
      version: "3.7"
      services:
        numbers-api:
          image: diamol/numbers-api:v3
          deploy:
            replicas: 6
            update_config:
              parallelism: 3
              order: stop-first
          healthcheck:
            test: [CMD, dotnet, Utilities.HttpCheck.dll]
            interval: 2s
            retries: 2
            start_period: 5s
    solutions/3.yml: |
      version: "3.7"
      services:
        numbers-api:
          image: diamol/numbers-api:v4
          deploy:
            replicas: 6
            update_config:
              parallelism: 3
              order: start-first
          healthcheck:
            test: [CMD, dotnet, Utilities.HttpCheck.dll]
            interval: 2s
            retries: 2
            start_period: 5s
    solutions/question.yml: |
      version: "3.7"
      services:
        numbers-api:
          image: diamol/numbers-api:v3
          deploy:
            replicas: 6
          healthcheck:
            test: [CMD, dotnet, Utilities.HttpCheck.dll]
            interval: 2s
            retries: 2
            start_period: 5s

steps:
  - name: merge
    text:
      en: |
        The stack `numbers` was deployed from `stack.yml`. `:ls` lists your files, and `:cat stack.yml` shows this
        one. Find its `update_config`.

        Type `:edit stack.yml` to open it in your editor, change the image tag to `v2`, and save. Run
        `:docker stack deploy -c stack.yml numbers` and confirm it. Then press `5` and Enter to watch.
      ko: |
        `numbers` 스택은 `stack.yml`로 배포했습니다. `:ls`로 파일 목록을,
        `:cat stack.yml`로 내용을 보고 `update_config`를 찾으세요.

        `:edit stack.yml`로 편집기를 열어 이미지 태그를 `v2`로 바꾸고 저장하세요.
        `:docker stack deploy -c stack.yml numbers`를 실행하고 확인한 뒤 `5`와 엔터를 눌러
        지켜보세요.
    goal:
      - tasks: 6
        service: numbers_numbers-api
        image: diamol/numbers-api:v2
        state: running
        say: {en: six replicas run version 2, ko: 레플리카 여섯 개가 버전 2 실행}
      - not: [{service: numbers_numbers-api, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: numbers_numbers-api}]
              - {service: numbers_numbers-api, since-begin: new}
        say:
          en: |
            You removed the service, which causes downtime. A rolling update changes the running service instead.
            Restart the step with `F2`, then `a`.
          ko: |
            서비스를 지우면 중단이 생깁니다. 롤링 업데이트는 실행 중인 서비스를 바꿉니다. `F2`와 `a`를 차례로
            눌러 단계를 다시 시작하세요.
        try:
          - docker stack rm numbers
    hints:
      - en: "The editor is `$EDITOR`, or else vi. In vi, press `i` to type, then Esc and `:wq` to save and quit."
        ko: "편집기는 `$EDITOR`이고, 없으면 vi입니다. vi에서는 `i`를 눌러 입력하고, Esc와 `:wq`로 저장하고 나옵니다."
      - en: "Saving the file does not change the swarm. Deploy it, and confirm the plan with Enter."
        ko: "파일을 저장해도 스웜은 그대로입니다. 배포하고 엔터로 계획을 확인하세요."
      - en: "`:cat solutions/1.yml` shows the finished file. Deploy yours with `:docker stack deploy -c stack.yml numbers`."
        ko: "완성된 파일은 `:cat solutions/1.yml`로 볼 수 있습니다. 배포는 `:docker stack deploy -c stack.yml numbers`입니다."
    solution:
      docker:
        - cat solutions/1.yml > stack.yml
        - docker stack deploy -c stack.yml numbers
        - wait 20s
      keys:
        - ":cat solutions/1.yml > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        With `parallelism: 1` and `order: stop-first`, which are the defaults, Swarm stops one old task, starts a new
        one, and waits for its health check before it continues. That is slow, but five replicas stay available.
      ko: |
        기본값인 `parallelism: 1`과 `order: stop-first`에서는 이전 태스크 하나를 멈추고 새
        태스크를 시작한 뒤, 헬스 체크를 통과해야 다음으로 넘어갑니다. 느리지만 레플리카 다섯 개는 계속 응답합니다.

  - name: check
    text:
      en: |
        `parallelism` sets how many replicas are replaced at once. Use `:edit stack.yml` to set it to `3`, and the
        image tag to `v3`. Deploy again, and press `5` and Enter. How many replicas stay ready this time?
      ko: |
        `parallelism`은 한 번에 교체할 레플리카 수입니다. `:edit stack.yml`로 이 값을
        `3`으로, 이미지 태그를 `v3`으로 바꾸세요. 다시 배포하고 `5`와 엔터를 누르세요. 이번에는 레플리카 몇 개가 계속
        응답할까요?
    goal:
      - service: numbers_numbers-api
        update-parallelism: 3
        say: {en: "the service is deployed with parallelism: 3", ko: "parallelism: 3 설정으로 배포"}
      - tasks: 6
        service: numbers_numbers-api
        image: diamol/numbers-api:v3
        state: running
        say: {en: six replicas run version 3, ko: 레플리카 여섯 개가 버전 3 실행}
      - not: [{service: numbers_numbers-api, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: numbers_numbers-api}]
              - {service: numbers_numbers-api, since-begin: new}
        say:
          en: |
            You removed the service, which causes downtime. A rolling update changes the running service instead.
            Restart the step with `F2`, then `a`.
          ko: |
            서비스를 지우면 중단이 생깁니다. 롤링 업데이트는 실행 중인 서비스를 바꿉니다. `F2`와 `a`를 차례로
            눌러 단계를 다시 시작하세요.
        try:
          - docker stack rm numbers
      - when:
          - {service: numbers_numbers-api, image: "diamol/numbers-api:v3", update-parallelism: 1}
        say:
          en: |
            Version 3 still rolls out one replica at a time. Set `parallelism: 3` under `update_config`, and deploy
            again.
          ko: |
            버전 3이 여전히 하나씩 배포됩니다. `update_config` 아래에 `parallelism: 3`을
            적고 다시 배포하세요.
        try:
          - docker service update --detach --image diamol/numbers-api:v3 numbers_numbers-api
    hints:
      - en: "Change two lines. A new `update_config` alone replaces no task."
        ko: "두 줄을 바꾸세요. `update_config`만 바꾸면 태스크는 교체되지 않습니다."
      - en: "`:cat solutions/2.yml` shows the finished file. Deploy yours with `:docker stack deploy -c stack.yml numbers`."
        ko: "완성된 파일은 `:cat solutions/2.yml`로 볼 수 있습니다. 배포는 `:docker stack deploy -c stack.yml numbers`입니다."
    solution:
      docker:
        - cat solutions/2.yml > stack.yml
        - docker stack deploy -c stack.yml numbers
      keys:
        - ":cat solutions/2.yml > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        The update took two batches instead of six. However, each batch stopped three old tasks before the new ones
        were healthy, so the service ran at half of its capacity.
      ko: |
        여섯 번이 아니라 두 번 만에 끝났습니다. 하지만 새 태스크가 헬스 체크를 통과하기 전에 이전 태스크 세 개를
        멈추므로, 그동안 처리 용량은 절반이었습니다.

  - name: pace
    text:
      en: |
        `order` decides whether the old task stops before the new one starts. Set it to `start-first`, and the image
        tag to `v4`. Deploy again, press `5` and Enter, and compare the number of ready replicas.
      ko: |
        `order`는 새 태스크를 시작하기 전에 이전 태스크를 멈출지 정합니다. 이 값을 `start-first`로,
        이미지 태그를 `v4`로 바꾸세요. 다시 배포하고 `5`와 엔터를 눌러 응답하는 레플리카 수를 비교하세요.
    goal:
      - service: numbers_numbers-api
        update-order: start-first
        say: {en: "the service is deployed with order: start-first", ko: "order: start-first 설정으로 배포"}
      - tasks: 6
        service: numbers_numbers-api
        image: diamol/numbers-api:v4
        state: running
        say: {en: six replicas run version 4, ko: 레플리카 여섯 개가 버전 4 실행}
      - not: [{service: numbers_numbers-api, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: numbers_numbers-api}]
              - {service: numbers_numbers-api, since-begin: new}
        say:
          en: |
            You removed the service, which causes downtime. A rolling update changes the running service instead.
            Restart the step with `F2`, then `a`.
          ko: |
            서비스를 지우면 중단이 생깁니다. 롤링 업데이트는 실행 중인 서비스를 바꿉니다. `F2`와 `a`를 차례로
            눌러 단계를 다시 시작하세요.
        try:
          - docker stack rm numbers
      - when:
          - {service: numbers_numbers-api, image: "diamol/numbers-api:v4", update-order: stop-first}
        say:
          en: |
            The old tasks still stop first. Set `order: start-first` under `update_config`, and deploy again.
          ko: |
            여전히 이전 태스크가 먼저 멈춥니다. `update_config` 아래에
            `order: start-first`를 적고 다시 배포하세요.
        try:
          - docker service update --detach --image diamol/numbers-api:v4 numbers_numbers-api
    hints:
      - en: "Press `:` and the Up key to recall `:edit stack.yml` and the deploy command."
        ko: "`:` 다음에 위 화살표를 누르면 `:edit stack.yml`과 배포 명령을 다시 불러옵니다."
      - en: "`:cat solutions/3.yml` shows the finished file. Deploy yours with `:docker stack deploy -c stack.yml numbers`."
        ko: "완성된 파일은 `:cat solutions/3.yml`로 볼 수 있습니다. 배포는 `:docker stack deploy -c stack.yml numbers`입니다."
    solution:
      docker:
        - cat solutions/3.yml > stack.yml
        - docker stack deploy -c stack.yml numbers
      keys:
        - ":cat solutions/3.yml > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        Each old task stopped only after its replacement was healthy, so six replicas were always ready. Up to nine
        ran at once. This needs spare capacity, and an application that can run two versions side by side.
      ko: |
        새 태스크가 헬스 체크를 통과한 뒤에야 이전 태스크가 멈춰서, 레플리카 여섯 개가 항상 응답했습니다. 한때는 아홉
        개가 실행됐습니다. 그래서 노드에 여유가 있어야 하고, 두 버전이 함께 돌아도 되는 앱이어야 합니다.

question:
  text:
    en: |
      Customers preferred version 3. A colleague deploys it from a file that has no `update_config`. How are the six
      replicas replaced?
    ko: |
      고객들이 버전 3을 더 좋아합니다. 동료가 `update_config`가 없는 파일로 버전 3을 배포합니다. 레플리카
      여섯 개는 어떻게 교체될까요?
  answers:
    - text: {en: "Three at a time, like last time", ko: "지난번처럼 세 개씩"}
      reply:
        en: "A deployment makes the service match the file, which does not have that setting."
        ko: "배포하면 서비스가 파일대로 바뀌는데, 파일에는 그 설정이 없습니다."
    - text: {en: "One at a time, stopping the old task first", ko: "이전 태스크를 먼저 멈추면서 하나씩"}
      right: true
      reply:
        en: "Settings that are missing from the file return to their defaults."
        ko: "파일에 없는 설정은 기본값으로 돌아갑니다."
    - text: {en: "Not at all, because the settings are missing", ko: "설정이 없으므로 교체되지 않음"}
      reply:
        en: "Every update setting has a default, so none is required."
        ko: "설정마다 기본값이 있어서 없어도 됩니다."
  then:
    - docker stack deploy -c solutions/question.yml numbers
  outcome:
    - service: numbers_numbers-api
      update-parallelism: 1
      update-order: stop-first
      say: {en: the update settings are the defaults again, ko: 업데이트 설정이 기본값으로 돌아감}
    - tasks: 6
      service: numbers_numbers-api
      image: diamol/numbers-api:v3
      state: running
      say: {en: six replicas run version 3, ko: 레플리카 여섯 개가 버전 3 실행}
  explanation:
    en: |
      Press `5` to watch. Every release needs all of its settings. If you keep them in several files, pass each one
      with `-c`, or merge them with `docker-compose -f FILE -f FILE config > stack.yml`.
    ko: |
      `5`를 눌러 지켜보세요. 릴리스마다 모든 설정이 있어야 합니다. 설정을 여러 파일에 나눠 두었다면 파일마다 `-c`로
      넘기거나, `docker-compose -f 파일 -f 파일 config > stack.yml`로 합치세요.
