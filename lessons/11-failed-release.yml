# A version that starts healthy and then fails: automatic rollback, and how to avoid downtime during it.
title:
  en: Automatic rollbacks
  ko: 실패하면 스스로 되돌아가는 릴리스
about:
  en: Let Swarm detect a broken release and roll it back quickly.
  ko: 버전 5는 망가졌는데 아무도 모릅니다. 스웜이 알아채고 되돌리게 하고, 돌아오는 길을 짧게 만듭니다.
minutes: 15
knows:
  - docker stack deploy -c
  - docker service inspect --pretty
  - docker service ls
  - docker-compose -f FILE config > stack.yml

start:
  nodes: 3
  do:
    - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/v3.yml config > stack.yml
    - docker stack deploy -c stack.yml numbers
    - wait 30s
  files:
    numbers/docker-compose.yml: {from: ../stacks/numbers/docker-compose.yml}
    numbers/prod.yml: {from: ../stacks/numbers/prod.yml}
    numbers/prod-healthcheck.yml: {from: ../stacks/numbers/prod-healthcheck.yml}
    numbers/prod-update-config.yml: {from: ../stacks/numbers/prod-update-config.yml}
    numbers/prod-rollback-config.yml: {from: ../stacks/numbers/prod-rollback-config.yml}
    numbers/prod-full.yml: {from: ../stacks/numbers/prod-full.yml}
    numbers/v3.yml: {from: ../stacks/numbers/v3.yml}
    numbers/v5.yml: {from: ../stacks/numbers/v5.yml}
    numbers/v5-bad.yml: {from: ../stacks/numbers/v5-bad.yml}

steps:
  - name: fail
    text:
      en: |
        Version 3 is running. Version 5 passed its tests, but its API fails after a few requests. Release it anyway to
        see how Swarm reacts.

        Merge these files from `numbers/` into `stack.yml`: `docker-compose.yml`, `prod.yml`, `prod-healthcheck.yml`,
        `prod-update-config.yml` and `v5-bad.yml`. Deploy it once as `numbers`. Then press `z` on
        `numbers_numbers-api`, and watch without making changes.
      ko: |
        지금은 버전 3이 돌고, 버전 5는 테스트를 모두 통과했습니다. 그런데 테스트가 놓친 결함이 있습니다. API가 요청 몇
        번이면 멈춥니다. 모르는 셈 치고 내보내 보세요.

        `numbers/`의 `docker-compose.yml`, `prod.yml`, `prod-healthcheck.yml`, `prod-update-config.yml`,
        `v5-bad.yml`을 `stack.yml`로 합쳐 `numbers`로 한 번만 배포하세요. 그다음엔 손을 떼고 `numbers_numbers-api`에서
        `z`를 눌러 스웜이 어떻게 하는지 끝까지 지켜보세요.
    goal:
      - service: numbers_numbers-api
        update: rollback_completed
      - tasks: 6
        service: numbers_numbers-api
        image: diamol/numbers-api:v3
        state: running
        say: {en: six API replicas run version 3, ko: 버전 3으로 도는 API 여섯 개}
      - all:
          - once: [{service: numbers_numbers-api, image: "diamol/numbers-api:v5", update-failure-action: rollback}]
          - once:
              - any:
                  - {tasks: ">= 1", image: "diamol/numbers-api:v5", state: failed}
                  - {tasks: ">= 1", image: "diamol/numbers-api:v5", state: complete}
        say: {en: version 5 failed and triggered the rollback, ko: 버전 5가 실패해 자동 롤백됨}
    wrong:
      - when:
          - service: numbers_numbers-api
            image: diamol/numbers-api:v5
            update-parallelism: 1
        say:
          en: |
            You left out `prod-update-config.yml`, so each replica is monitored for only 5 seconds. This bug takes
            longer to appear, so the update continues while replicas fail. Restore version 3 with undo, or deploy the
            five files with `v3.yml`. Then try again.
          ko: |
            `prod-update-config.yml`이 빠졌습니다. 그러면 레플리카마다 5초만 지켜보는데, 이 결함은 더 늦게 드러납니다.
            업데이트는 계속 나아가고 뒤에서는 레플리카가 죽어 나갑니다. 되돌리기를 누르거나 다섯 파일에 `v3.yml`을
            넣어 버전 3으로 돌아온 다음 다시 해 보세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/v5-bad.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
      - when:
          - service: numbers_numbers-api
            image: diamol/numbers-api:v5
            update: none
          - tasks: ">= 1"
            service: numbers_numbers-api
            image: diamol/numbers-api:v5
            state: running
        say:
          en: |
            You submitted the update twice. Swarm treats the second as a new update, so the previous spec is now also
            version 5 and a rollback cannot help. Undo, and deploy only once.
          ko: |
            같은 주문을 두 번 넣었습니다. 스웜은 두 번째도 새 주문으로 받아서, 기억하는 이전 상태마저 버전 5가
            되었습니다. 되돌아갈 곳이 없어진 것입니다. 되돌리기를 누르고 한 번만 배포하세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/v5-bad.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
          - wait 3s
          - docker service update --detach numbers_numbers-api
      - when:
          - {service: numbers_numbers-api, update: rollback_completed}
          - not:
              - once: [{service: numbers_numbers-api, image: "diamol/numbers-api:v5", update-failure-action: rollback}]
              - once:
                  - any:
                      - {tasks: ">= 1", image: "diamol/numbers-api:v5", state: failed}
                      - {tasks: ">= 1", image: "diamol/numbers-api:v5", state: complete}
        say:
          en: |
            The service rolled back, but not because Swarm detected a failure in version 5. Deploy the five files, and
            wait without making changes.
          ko: |
            서비스가 롤백되었지만 스웜이 버전 5의 실패를 감지한 것은 아닙니다. 다섯 파일을 배포한 다음 아무것도 바꾸지
            말고 기다리세요.
        try:
          - docker service update --detach --label-add note=test numbers_numbers-api
          - docker service rollback --detach numbers_numbers-api
          - wait 90s
    hints:
      - en: Use the commands from the last lesson, with a different version file at the end.
        ko: 지난 수업의 릴리스에서 마지막 버전 파일만 바꾸면 됩니다.
      - en: Type `docker-compose`, then five `-f` options with files from `numbers/`, then `config > stack.yml`.
        ko: "`docker-compose` 뒤에 `-f`와 `numbers/`의 파일을 다섯 번 쓰고, `config > stack.yml`로 끝냅니다."
      - en: Then run `docker stack deploy -c stack.yml numbers`, and wait about 30 seconds.
        ko: "그다음 `docker stack deploy -c stack.yml numbers`를 치고 30초쯤 기다리세요."
    solution:
      docker:
        - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/v5-bad.yml config > stack.yml
        - docker stack deploy -c stack.yml numbers
      keys:
        - ":docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/v5-bad.yml config > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        The new replicas became healthy, then failed within the one-minute monitoring period. One failure is enough,
        so Swarm rolled back to version 3.

        However, all six were replaced before the bug appeared, and the rollback went one at a time, so the API was
        almost down for a few seconds. The dialog can predict this failure only in a simulation. Check the result with
        `docker service inspect --pretty numbers_numbers-api`.
      ko: |
        새 레플리카는 뜨고, 괜찮다고 답하고, 그러다 지켜보는 1분 안에 쓰러졌습니다. 하나면 충분합니다. 스웜은 묻지도
        않고 버전 3으로 돌아갔습니다.

        다만 깔끔하진 않았습니다. 결함이 드러났을 때는 이미 여섯 개가 다 바뀌었고, 하나씩 되돌리느라 몇 초 동안 API가
        거의 없었습니다. 확인 창은 시뮬레이션에서만 이 실패를 예측할 수 있습니다. 지나간 일은
        `docker service inspect --pretty numbers_numbers-api`에 나옵니다.

  - name: back
    text:
      en: |
        `numbers/prod-rollback-config.yml` speeds up rollbacks: all six replicas at once, new tasks first. Swarm uses
        the rollback settings of the spec that it restores, so you must add them to the working release.

        Release `v3.yml` again with this file before it, six files in total. This also fixes the web service. It still
        runs version 5, because each service rolls back separately and the web service did not fail.
      ko: |
        `numbers/prod-rollback-config.yml`은 돌아오는 길을 줄여 줍니다. 여섯 개를 한꺼번에, 새것부터 띄웁니다. 그럼
        어느 릴리스에 넣어야 할까요? 스웜은 이전 정의로 돌아가면서 거기 적힌 롤백 설정을 따릅니다. 그러니 잘 도는 쪽에
        미리 넣어 두어야 합니다.

        이 파일을 `v3.yml` 앞에 넣어 여섯 파일로 다시 내보내세요. 웹도 버전 3으로 돌아옵니다. 롤백은 서비스마다
        따로라서, 탈이 없던 웹은 버전 5에 남아 있었습니다.
    goal:
      - service: numbers_numbers-api
        image: diamol/numbers-api:v3
        replicas: ">= 1"
        rollback-parallelism: 6
        rollback-order: start-first
        running: all
      - tasks: 3
        service: numbers_numbers-web
        image: diamol/numbers-web:v3
        state: running
        say: {en: three web tasks run version 3, ko: 버전 3으로 도는 웹 셋}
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
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/prod-rollback-config.yml -f numbers/v3.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
          - wait 40s
      - when:
          - tasks: ">= 1"
            service: numbers_numbers-api
            image: diamol/numbers-api:v5
            since-begin: new
        say:
          en: |
            You added the settings to version 5. When it fails, Swarm restores the previous spec, which does not have
            them, so the rollback is as slow as before. Wait for it to finish, then release `v3.yml` with the
            settings.
          ko: |
            새 설정을 버전 5와 함께 내보냈습니다. 실패하면 스웜은 이전 정의로 돌아가는데, 거기에는 이 설정이 없습니다.
            그래서 이번에도 느립니다. 잠잠해지면 `v3.yml`과 함께 내보내세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/prod-rollback-config.yml -f numbers/v5-bad.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
      - when:
          - service: numbers_numbers-api
            since-begin: changed
            image: diamol/numbers-api:v3
            rollback-parallelism: 1
        say:
          en: |
            Both services are set to version 3, but rollbacks are still slow because you left out
            `prod-rollback-config.yml`. Add it and deploy again.
          ko: |
            모두 버전 3이 된 것은 맞습니다. 그런데 돌아오는 길은 아직 느린 그대로입니다. `prod-rollback-config.yml`이
            빠졌습니다. 넣어서 다시 배포하세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/v3.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
    hints:
      - en: Use the same two commands. Version 3 works, so this release is safe.
        ko: 같은 명령 두 개입니다. 버전 3은 멀쩡하니 걱정할 것 없습니다.
      - en: After `-f numbers/prod-update-config.yml`, add `-f numbers/prod-rollback-config.yml` and `-f numbers/v3.yml`.
        ko: "`-f numbers/prod-update-config.yml` 뒤에 `-f numbers/prod-rollback-config.yml`과 `-f numbers/v3.yml`을 쓰세요."
      - en: Press `:` and the Up key to recall the merge command. Change the last files, then deploy `stack.yml`.
        ko: "`:`와 위 화살표로 전에 쓴 줄을 불러와 끝부분을 고치고, `stack.yml`을 배포하세요."
    solution:
      docker:
        - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/prod-rollback-config.yml -f numbers/v3.yml config > stack.yml
        - docker stack deploy -c stack.yml numbers
      keys:
        - ":docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/prod-rollback-config.yml -f numbers/v3.yml config > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        Changing only the update and rollback settings does not replace any containers. The rollback settings are now
        in place before the next release needs them.
      ko: |
        업데이트와 롤백 설정만 바꾸면 컨테이너는 교체되지 않습니다. 다음 릴리스에 필요한 롤백 설정이 이제 미리
        준비되었습니다.

  - name: mend
    text:
      en: |
        The bug has been found. Version 5 works with `Broken=false`, which `numbers/v5.yml` sets. Release that
        version.

        With six files, it is easy to forget one. `numbers/prod-full.yml` combines all production settings, so you now
        need only three: `docker-compose.yml`, `prod-full.yml` and `v5.yml`.
      ko: |
        원인을 찾았습니다. `Broken=false`를 넣으면 버전 5도 잘 돈다고 합니다. `numbers/v5.yml`에 들어 있으니 이걸
        내보내세요.

        여섯 파일을 합치다 보면 언젠가 하나는 빠뜨립니다. 그래서 운영 설정을 `numbers/prod-full.yml` 하나에
        모았습니다. 이제 `docker-compose.yml`, `prod-full.yml`, `v5.yml` 셋이면 됩니다.
    goal:
      - service: numbers_numbers-api
        env: {Broken: "false"}
        update-failure-action: rollback
        rollback-parallelism: 6
        updated: all
      - tasks: 6
        service: numbers_numbers-api
        image: diamol/numbers-api:v5
        state: running
        say: {en: six API replicas run version 5, ko: 버전 5로 도는 API 여섯 개}
      - tasks: 3
        service: numbers_numbers-web
        image: diamol/numbers-web:v5
        state: running
        say: {en: three web tasks run version 5, ko: 버전 5로 도는 웹 셋}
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
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod-full.yml -f numbers/v5.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
          - wait 40s
      - when:
          - service: numbers_numbers-api
            image: diamol/numbers-api:v5
          - not: [{service: numbers_numbers-api, env: {Broken: "false"}}]
        say:
          en: |
            You deployed `v5-bad.yml`, which does not have the fix. This time, Swarm rolls back quickly. When version
            3 is running again, release `v5.yml`.
          ko: |
            `Broken=false`가 빠진 `v5-bad.yml`을 내보냈습니다. 느긋하게 지켜보세요. 이번엔 낙하산이 있습니다. 버전
            3으로 돌아오면 `v5.yml`을 내보내세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod-full.yml -f numbers/v5-bad.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
    hints:
      - en: The merge command is shorter now. The order is still from general to specific.
        ko: 합칠 파일이 줄었습니다. 순서는 여전히 공통 내용부터 개별 내용까지입니다.
      - en: Type `docker-compose` with three `-f` options, then `config > stack.yml`.
        ko: "`docker-compose`에 `-f`를 세 번 쓰고 `config > stack.yml`로 끝냅니다."
      - en: "`docker-compose -f numbers/docker-compose.yml -f numbers/prod-full.yml -f numbers/v5.yml config > stack.yml`"
        ko: "`docker-compose -f numbers/docker-compose.yml -f numbers/prod-full.yml -f numbers/v5.yml config > stack.yml`"
    solution:
      docker:
        - docker-compose -f numbers/docker-compose.yml -f numbers/prod-full.yml -f numbers/v5.yml config > stack.yml
        - docker stack deploy -c stack.yml numbers
      keys:
        - ":docker-compose -f numbers/docker-compose.yml -f numbers/prod-full.yml -f numbers/v5.yml config > stack.yml<enter>"
        - ":docker stack deploy -c stack.yml numbers<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        Version 5 is now running and stays healthy. Tests cannot catch every bug. A health check tests the release in
        production, and Swarm acts on the result.
      ko: |
        드디어 버전 5이고, 이번에는 버팁니다. 릴리스가 괜찮은지는 테스트만으로 알 수 없습니다. 헬스 체크가 진짜
        현장에서 물어보고, 스웜이 그 답에 따라 움직입니다.

question:
  text:
    en: |
      Late at night, a new colleague deploys with `prod-full.yml` but picks `v5-bad.yml` by mistake, then goes to bed.
      What is the API running in the morning?
    ko: |
      늦은 밤, 새로 온 동료가 `prod-full.yml`로 릴리스를 하면서 `v5-bad.yml`을 최신 파일로 착각합니다. 그러고는 자러
      갔습니다. 아침에 API는 무엇으로 돌고 있을까요?
  answers:
    - text: {en: "Version 3, the last version without the bug", ko: "결함이 없던 버전 3."}
      reply:
        en: Swarm does not track which versions worked. It keeps only the previous spec.
        ko: 스웜은 어느 버전이 좋았는지 모릅니다. 바로 직전 정의 하나만 기억합니다.
    - text: {en: "Version 5 without the fix, restarting repeatedly", ko: "그 설정이 빠진 버전 5. 죽었다 살았다 합니다."}
      reply:
        en: That would happen without `failure_action`. But `prod-full.yml` sets it, so Swarm rolls back.
        ko: "`failure_action`이 없었다면 그랬을 것입니다. `prod-full.yml`에 들어 있으니 릴리스가 취소됩니다."
    - text: {en: Version 5 with `Broken=false`, ko: "`Broken=false`가 든 버전 5."}
      right: true
      reply:
        en: Correct. A rollback restores the whole spec, including the variable that fixes the bug.
        ko: 맞습니다. 이미지만이 아니라 정의 전체가 돌아오니, 잘 돌게 해 주는 설정도 함께 돌아옵니다.
  then:
    - docker-compose -f numbers/docker-compose.yml -f numbers/prod-full.yml -f numbers/v5-bad.yml config > stack.yml
    - docker stack deploy -c stack.yml numbers
  outcome:
    - service: numbers_numbers-api
      update: rollback_completed
      env: {Broken: "false"}
      running: all
  explanation:
    en: |
      This rollback takes a few seconds, and the API is never completely down. In the morning, `docker service ls`
      looks normal, so your colleague may think that the release succeeded. After every release, check the update
      status with `docker service inspect --pretty`.
    ko: |
      이번엔 몇 초면 끝나고, API가 통째로 사라지는 일도 없습니다. 아침에 `docker service ls`를 봐도 아무 일 없던 것
      같습니다. 바로 그게 함정입니다. 동료는 릴리스가 나간 줄 압니다. 그러니 내보낸 뒤에는
      `docker service inspect --pretty`로 상태를 확인하세요.
