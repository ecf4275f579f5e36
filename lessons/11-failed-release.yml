# Release a version that starts healthy and then fails, with two values of `failure_action`.
# Saved progress refers to the names of the steps, so they must not change.
title:
  en: Automatic rollbacks
  ko: 자동 롤백
about:
  en: Let Swarm detect a broken release and roll it back quickly.
  ko: 스웜이 고장 난 릴리스를 감지해 빠르게 롤백하게 합니다.
minutes: 15
knows:
  - "docker stack deploy -c"
  - ":cat"
  - ":edit"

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
          image: diamol/numbers-api:v3
          deploy:
            replicas: 6
            update_config:
              parallelism: 2
              delay: 15s
              order: stop-first
              monitor: 30s
              failure_action: pause
            rollback_config:
              parallelism: 6
              order: start-first
          healthcheck:
            test: [CMD, dotnet, Utilities.HttpCheck.dll]
            interval: 2s
            retries: 2
            start_period: 5s
    solutions/1.yml: |
      version: "3.7"
      services:
        numbers-api:
          image: diamol/numbers-api:v5
          deploy:
            replicas: 6
            update_config:
              parallelism: 2
              delay: 15s
              order: stop-first
              monitor: 30s
              failure_action: pause
            rollback_config:
              parallelism: 6
              order: start-first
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
              parallelism: 2
              delay: 15s
              order: stop-first
              monitor: 30s
              failure_action: rollback
            rollback_config:
              parallelism: 6
              order: start-first
          healthcheck:
            test: [CMD, dotnet, Utilities.HttpCheck.dll]
            interval: 2s
            retries: 2
            start_period: 5s
    solutions/3.yml: |
      version: "3.7"
      services:
        numbers-api:
          image: diamol/numbers-api:v5
          deploy:
            replicas: 6
            update_config:
              parallelism: 2
              delay: 15s
              order: stop-first
              monitor: 30s
              failure_action: rollback
            rollback_config:
              parallelism: 6
              order: start-first
          healthcheck:
            test: [CMD, dotnet, Utilities.HttpCheck.dll]
            interval: 2s
            retries: 2
            start_period: 5s
    solutions/4.yml: |
      version: "3.7"
      services:
        numbers-api:
          image: diamol/numbers-api:v5
          deploy:
            replicas: 6
            update_config:
              parallelism: 2
              delay: 15s
              order: stop-first
              monitor: 30s
              failure_action: rollback
              max_failure_ratio: 0.4
            rollback_config:
              parallelism: 6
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
          image: diamol/numbers-api:v5
          deploy:
            replicas: 8
            update_config:
              parallelism: 2
              delay: 15s
              order: stop-first
              monitor: 30s
              failure_action: rollback
              max_failure_ratio: 0.4
            rollback_config:
              parallelism: 6
              order: start-first
          healthcheck:
            test: [CMD, dotnet, Utilities.HttpCheck.dll]
            interval: 2s
            retries: 2
            start_period: 5s

steps:
  - name: fail
    text:
      en: |
        Version 5 fails after a few requests. `delay` in `update_config` is the time between two batches, and
        `failure_action` decides what Swarm does after a failure.

        Use `:edit stack.yml` to change only the image tag, to `v5`. Run `:docker stack deploy -c stack.yml numbers`
        and confirm it. Then press `5` and Enter.
      ko: |
        버전 5는 요청을 몇 번 받으면 고장 납니다. `update_config`의 `delay`는 배치 사이의 대기 시간이고,
        `failure_action`은 실패했을 때 스웜이 할 일을 정합니다.

        `:edit stack.yml`로 이미지 태그만 `v5`로 바꾸세요.
        `:docker stack deploy -c stack.yml numbers`를 실행하고 확인한 뒤 `5`와 엔터를 누르세요.
    goal:
      - service: numbers_numbers-api
        image: diamol/numbers-api:v5
        update: paused
        say: {en: Swarm pauses the update to version 5, ko: 스웜이 버전 5 업데이트를 일시 중지}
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
          - service: numbers_numbers-api
            update-failure-action: rollback
        say:
          en: |
            You are a step ahead. See first what `failure_action: pause` does. Set it again, and deploy `v5`.
          ko: |
            한 단계 앞서갔습니다. 먼저 `failure_action: pause`가 하는 일을 보세요. 그 값으로
            되돌리고 `v5`를 배포하세요.
        try:
          - docker service update --detach --update-failure-action rollback numbers_numbers-api
    hints:
      - en: "Deploy once and wait. The new tasks pass their first health checks, and fail a few seconds later."
        ko: "한 번만 배포하고 기다리세요. 새 태스크는 처음 헬스 체크를 통과하고 몇 초 뒤에 실패합니다."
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
        A new task failed within the 30 seconds of `monitor`. With `pause`, the default, Swarm stops the update. Two
        replicas keep failing, and four still run version 3. Without `delay`, Swarm would have replaced all six before
        the first one failed.
      ko: |
        새 태스크가 `monitor`의 30초 안에 실패했습니다. 기본값인 `pause`에서는 스웜이 업데이트를 멈춥니다.
        레플리카 두 개는 계속 실패하고, 네 개는 여전히 버전 3입니다. `delay`가 없었다면 첫 실패가 나기 전에
        여섯 개가 모두 교체됐을 것입니다.

  - name: back
    text:
      en: |
        Repair the service, and prepare it for the next bad release. In `stack.yml`, set the image tag back to `v3`,
        and set `failure_action` to `rollback`. Deploy again.
      ko: |
        서비스를 복구하고 다음 고장에 대비하세요. `stack.yml`에서 이미지 태그를 `v3`으로 되돌리고
        `failure_action`을 `rollback`으로 바꾼 뒤 다시 배포하세요.
    goal:
      - service: numbers_numbers-api
        update-failure-action: rollback
        say: {en: "the service is deployed with failure_action: rollback", ko: "failure_action: rollback 설정으로 배포"}
      - service: numbers_numbers-api
        image: diamol/numbers-api:v3
        replicas: 6
        updated: all
        running: all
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
          - {service: numbers_numbers-api, image: "diamol/numbers-api:v5", update-failure-action: rollback}
        say:
          en: |
            The tag is still `v5`. A rollback restores only the previous spec, which is now version 5 too. Set the tag
            to `v3`, and deploy again.
          ko: |
            태그가 아직 `v5`입니다. 롤백은 바로 이전 정의만 복원하는데, 이제 그것도 버전 5입니다. 태그를
            `v3`으로 바꾸고 다시 배포하세요.
        try:
          - docker service update --detach --update-failure-action rollback numbers_numbers-api
    hints:
      - en: "Use `:edit stack.yml`, and change two lines."
        ko: "`:edit stack.yml`로 두 줄을 바꾸세요."
      - en: "`:cat solutions/2.yml` shows the finished file. Deploy yours with `:docker stack deploy -c stack.yml numbers`."
        ko: "완성된 파일은 `:cat solutions/2.yml`로 볼 수 있습니다. 배포는 `:docker stack deploy -c stack.yml numbers`입니다."
    solution:
      docker:
        - cat solutions/2.yml > stack.yml
        - docker stack deploy -c stack.yml numbers
        - wait 20s
      keys:
        - ":cat solutions/2.yml > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        Version 3 works again. Swarm keeps only one previous spec, so a rollback helps only if the release before the
        bad one works.
      ko: |
        버전 3이 다시 동작합니다. 스웜은 이전 정의를 하나만 보관하므로, 고장 난 릴리스 바로 앞의 릴리스가 정상이어야
        롤백이 도움이 됩니다.

  - name: mend
    text:
      en: |
        Release the broken version again. Change only the image tag to `v5`, and deploy once. Press `5` and Enter, and
        watch what Swarm does this time.
      ko: |
        고장 난 버전을 다시 내보내세요. 이미지 태그만 `v5`로 바꾸고 한 번만 배포하세요. `5`와 엔터를 누르고 이번에는
        스웜이 어떻게 하는지 지켜보세요.
    goal:
      - all:
          - once:
              - any:
                  - {tasks: ">= 1", image: "diamol/numbers-api:v5", state: failed, since-begin: new}
                  - {tasks: ">= 1", image: "diamol/numbers-api:v5", state: complete, since-begin: new}
          - {service: numbers_numbers-api, update: rollback_completed}
        say: {en: version 5 fails and Swarm rolls it back, ko: 버전 5가 실패해 스웜이 롤백}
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
          - {service: numbers_numbers-api, image: "diamol/numbers-api:v5", update-failure-action: pause}
        say:
          en: |
            This release has `failure_action: pause`, so it does not roll back. Restart the step with `F2`, then `a`,
            and deploy with `rollback`.
          ko: |
            이 릴리스는 `failure_action: pause`라서 롤백하지 않습니다. `F2`와 `a`로 단계를
            다시 시작하고 `rollback`으로 배포하세요.
        try:
          - docker service update --detach --image diamol/numbers-api:v5 --update-failure-action pause numbers_numbers-api
    hints:
      - en: "Do not deploy twice. The second deployment would make version 5 the previous spec."
        ko: "두 번 배포하지 마세요. 두 번째 배포는 버전 5를 이전 정의로 만듭니다."
      - en: "`:cat solutions/3.yml` shows the finished file. Deploy yours with `:docker stack deploy -c stack.yml numbers`."
        ko: "완성된 파일은 `:cat solutions/3.yml`로 볼 수 있습니다. 배포는 `:docker stack deploy -c stack.yml numbers`입니다."
    solution:
      docker:
        - cat solutions/3.yml > stack.yml
        - docker stack deploy -c stack.yml numbers
        - wait 20s
      keys:
        - ":cat solutions/3.yml > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        The first failed task made Swarm restore version 3. `rollback_config` has the same keys as `update_config`,
        and here replaces the new replicas at once. Swarm uses the `rollback_config` of the spec that it restores, so
        add it before you need it.
      ko: |
        태스크 하나가 실패하자 스웜이 버전 3을 복원했습니다. `rollback_config`의 키는
        `update_config`와 같고, 여기서는 새 레플리카를 한꺼번에 교체합니다. 스웜은 복원할 정의의
        `rollback_config`를 따르므로 미리 넣어 두세요.

  - name: tolerate
    text:
      en: |
        `max_failure_ratio` is the share of the tasks that may fail before Swarm acts. The default is 0. Add
        `max_failure_ratio: 0.4` to `update_config`, keep the tag `v5`, and deploy. Press `5` and Enter.
      ko: |
        `max_failure_ratio`는 스웜이 조치하기 전까지 실패해도 되는 태스크의 비율이며 기본값은 0입니다.
        `update_config`에 `max_failure_ratio: 0.4`를 넣고 태그는 `v5` 그대로 배포한 뒤 `5`와 엔터를 누르세요.
    goal:
      - all:
          - {tasks: ">= 3", image: "diamol/numbers-api:v3", state: running, since-begin: new}
          - {service: numbers_numbers-api, update: rollback_completed}
        say: {en: Swarm rolls back only after the second batch, ko: 스웜이 두 번째 배치 뒤에야 롤백}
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
    hints:
      - en: "Indent the new line like `failure_action`. If Swarm rolls back after the first batch, correct it and deploy again."
        ko: "새 줄은 `failure_action`과 같은 깊이로 들여 쓰세요. 첫 배치 뒤에 롤백되면 고쳐서 다시 배포하세요."
      - en: "`:cat solutions/4.yml` shows the finished file. Deploy yours with `:docker stack deploy -c stack.yml numbers`."
        ko: "완성된 파일은 `:cat solutions/4.yml`로 볼 수 있습니다. 배포는 `:docker stack deploy -c stack.yml numbers`입니다."
    solution:
      docker:
        - cat solutions/4.yml > stack.yml
        - docker stack deploy -c stack.yml numbers
        - wait 40s
      keys:
        - ":cat solutions/4.yml > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        Two failures of six are below 0.4, so Swarm continued with the next batch. The third failure exceeded the
        ratio. A ratio lets a large update survive one bad node, but a bad release reaches more replicas.
      ko: |
        여섯 개 중 두 개의 실패는 0.4보다 작아서 스웜이 다음 배치로 넘어갔고, 세 번째 실패에서 비율을 넘었습니다.
        비율을 두면 큰 업데이트가 불량 노드 하나를 견디지만, 고장 난 릴리스가 더 많은 레플리카에 퍼집니다.

question:
  text:
    en: |
      `stack.yml` still has the tag `v5`. A colleague changes only `replicas` to `8`, deploys, and goes home. What
      runs a minute later?
    ko: |
      `stack.yml`의 태그는 아직 `v5`입니다. 동료가 `replicas`만 `8`로 바꿔 배포하고 퇴근합니다.
      1분 뒤에는 무엇이 실행 중일까요?
  answers:
    - text: {en: "Eight replicas of version 3", ko: "버전 3 레플리카 여덟 개"}
      reply:
        en: "A rollback restores the whole previous spec, including the number of replicas."
        ko: "롤백은 레플리카 수를 포함해 이전 정의 전체를 복원합니다."
    - text: {en: "Eight replicas of version 5, restarting repeatedly", ko: "재시작을 반복하는 버전 5 레플리카 여덟 개"}
      reply:
        en: "The file has `failure_action: rollback`, so Swarm rolls back."
        ko: "파일에 `failure_action: rollback`이 있으므로 스웜이 롤백합니다."
    - text: {en: "Six replicas of version 3", ko: "버전 3 레플리카 여섯 개"}
      right: true
      reply:
        en: "Version 5 fails again, and the rollback undoes the whole deployment."
        ko: "버전 5가 다시 실패하고, 롤백이 배포 전체를 취소합니다."
  then:
    - docker stack deploy -c solutions/question.yml numbers
  outcome:
    - all:
        - once: [{service: numbers_numbers-api, replicas: 8}]
        - {service: numbers_numbers-api, update: rollback_completed, replicas: 6, running: all}
      say: {en: Swarm rolls back to six replicas of version 3, ko: 스웜이 버전 3 레플리카 여섯 개로 롤백}
  explanation:
    en: |
      A rollback changes the swarm, but not your file. `docker service ls` looks normal afterward, so check every
      release with `docker service inspect --pretty`, and correct the file.
    ko: |
      롤백은 스웜만 바꾸고 파일은 바꾸지 않습니다. 그 뒤에도 `docker service ls`는 정상으로 보이므로,
      릴리스마다 `docker service inspect --pretty`로 확인하고 파일을 고치세요.
