// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson11failedrelease = [
        "lessons/11-failed-release.yml": ###"""
# A version that looks well and is not: how the swarm takes it back, and how it does so without a gap.
title:
  en: The release that fails and rolls itself back
  ko: 실패하면 스스로 되돌아가는 릴리스
about:
  en: Version 5 is broken, and nobody knows. You let the swarm find out, and make its way back short.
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
        Version 3 runs, and version 5 has passed all its tests. What no test has found: its API stops working
        after a few requests. Release it as if you did not know.

        Merge into `stack.yml`, in `numbers/`: `docker-compose.yml`, `prod.yml`, `prod-healthcheck.yml`,
        `prod-update-config.yml`, and `v5-bad.yml`. Deploy it once as `numbers`. Then hands off: watch
        `numbers_numbers-api` with `z` until the swarm has done what it thinks right.
      ko: |
        지금은 버전 3이 돌고, 버전 5는 테스트를 모두 통과했습니다. 그런데 테스트가 놓친 결함이 있어요. API가 요청 몇 번이면
        멈춥니다. 모르는 셈 치고 내보내 봅시다.

        `numbers/`의 `docker-compose.yml`, `prod.yml`, `prod-healthcheck.yml`, `prod-update-config.yml`, `v5-bad.yml`을
        `stack.yml`로 합쳐 `numbers`로 한 번만 배포하세요. 그다음엔 손을 떼고 `numbers_numbers-api`에서 `z`를 눌러 스웜이
        어떻게 하는지 끝까지 지켜보세요.
    goal:
      - service: numbers_numbers-api
        update: rollback_completed
      - tasks: 6
        service: numbers_numbers-api
        image: diamol/numbers-api:v3
        state: running
        say: {en: six replicas of the API run version 3, ko: 버전 3으로 도는 API 여섯 개}
    wrong:
      - when:
          - service: numbers_numbers-api
            image: diamol/numbers-api:v5
            update-parallelism: 1
        say:
          en: |
            `prod-update-config.yml` is missing. Now each replica is watched for 5 seconds only, and this fault
            takes longer to show: the update marches on, and the replicas die behind its back. Bring version 3
            back, with undo or with the five files and `v3.yml`, and try again.
          ko: |
            `prod-update-config.yml`이 빠졌네요. 그러면 레플리카마다 5초만 지켜보는데, 이 결함은 더 늦게 드러납니다. 업데이트는
            계속 나아가고 뒤에서는 레플리카가 죽어 나가요. 되돌리기를 누르거나 다섯 파일에 `v3.yml`을 넣어 버전 3으로 돌아온 다음
            다시 해 보세요.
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
            You have given the same order twice. Swarm takes the second one as new, and what it remembers as the
            state before is now version 5 as well. There is nothing left to go back to. Undo, and deploy once.
          ko: |
            같은 주문을 두 번 넣었네요. 스웜은 두 번째도 새 주문으로 받아서, 기억하는 이전 상태마저 버전 5가 되었습니다. 되돌아갈
            곳이 없어진 거지요. 되돌리기를 누르고 한 번만 배포하세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/prod-update-config.yml -f numbers/v5-bad.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
          - wait 3s
          - docker service update --detach numbers_numbers-api
    hints:
      - en: It is the release of the last lesson, with another version at the end.
        ko: 지난 수업의 릴리스에서 마지막 버전 파일만 바꾸면 됩니다.
      - en: "`docker-compose`, then `-f` five times, each with a file from `numbers/`, then `config > stack.yml`."
        ko: "`docker-compose` 뒤에 `-f`와 `numbers/`의 파일을 다섯 번 쓰고, `config > stack.yml`로 끝냅니다."
      - en: "Then `docker stack deploy -c stack.yml numbers`, and some 30 seconds of patience."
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
        The new replicas started, said that they were well, and then failed, within the minute in which they are
        watched. One is enough: Swarm went back to version 3 without asking you.

        It was not pretty, though. All six had been exchanged before the fault showed, and the way back went one by
        one: for some seconds hardly any API was left. And no box foretells it on a real swarm, as it did here.
        `docker service inspect --pretty numbers_numbers-api` tells it afterwards.
      ko: |
        새 레플리카는 뜨고, 괜찮다고 답하고, 그러다 지켜보는 1분 안에 쓰러졌습니다. 하나면 충분해요. 스웜은 묻지도 않고 버전 3으로
        돌아갔습니다.

        다만 깔끔하진 않았어요. 결함이 드러났을 때는 이미 여섯 개가 다 바뀌었고, 하나씩 되돌리느라 몇 초 동안 API가 거의 없었습니다.
        진짜 스웜에는 미리 알려 주는 확인 창도 없어요. 지나간 일은 `docker service inspect --pretty numbers_numbers-api`에
        나옵니다.

  - name: back
    text:
      en: |
        `numbers/prod-rollback-config.yml` makes the way back short: all six at once, the new ones first. But which
        release needs it? Swarm returns to the old description, and goes by the rollback settings that stand
        there. So they belong into the release that works.

        Release `v3.yml` again, with this file before it: six files. That also mends the web page, which is still
        at version 5: every service goes back for itself, and the page had no trouble.
      ko: |
        `numbers/prod-rollback-config.yml`은 돌아오는 길을 줄여 줍니다. 여섯 개를 한꺼번에, 새것부터 띄우지요. 그럼 어느
        릴리스에 넣어야 할까요? 스웜은 이전 정의로 돌아가면서 거기 적힌 롤백 설정을 따릅니다. 그러니 잘 도는 쪽에 미리
        넣어 두어야 해요.

        이 파일을 `v3.yml` 앞에 넣어 여섯 파일로 다시 내보내세요. 웹도 버전 3으로 돌아옵니다. 롤백은 서비스마다 따로라서,
        탈이 없던 웹은 버전 5에 남아 있었거든요.
    goal:
      - service: numbers_numbers-api
        image: diamol/numbers-api:v3
        rollback-parallelism: 6
        rollback-order: start-first
        running: all
      - tasks: 3
        service: numbers_numbers-web
        image: diamol/numbers-web:v3
        state: running
        say: {en: three of the page run version 3, ko: 버전 3으로 도는 웹 셋}
    wrong:
      - when:
          - tasks: ">= 1"
            service: numbers_numbers-api
            image: diamol/numbers-api:v5
            since-begin: new
        say:
          en: |
            That was version 5 again, with the new settings beside it. When it fails, Swarm returns to the old
            description, which knows nothing of them: slowly, as before. When it has come to rest, release `v3.yml`
            with them.
          ko: |
            새 설정을 버전 5와 함께 내보냈네요. 실패하면 스웜은 이전 정의로 돌아가는데, 거기에는 이 설정이 없습니다. 그래서 이번에도
            느려요. 잠잠해지면 `v3.yml`과 함께 내보내세요.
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
            Version 3 everywhere, that is right. But its way back is still the slow one: `prod-rollback-config.yml`
            is missing in the merge. Put it in, and deploy again.
          ko: |
            모두 버전 3이 된 것은 맞습니다. 그런데 돌아오는 길은 아직 느린 그대로예요. `prod-rollback-config.yml`이 빠졌습니다.
            넣어서 다시 배포하세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml -f numbers/prod-healthcheck.yml -f numbers/v3.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
    hints:
      - en: The same two commands. Version 3 is not broken, so nothing can happen to you.
        ko: 같은 명령 두 개입니다. 버전 3은 멀쩡하니 걱정할 것 없어요.
      - en: "After `-f numbers/prod-update-config.yml` come `-f numbers/prod-rollback-config.yml` and `-f numbers/v3.yml`."
        ko: "`-f numbers/prod-update-config.yml` 뒤에 `-f numbers/prod-rollback-config.yml`과 `-f numbers/v3.yml`을 쓰세요."
      - en: "Bring the old line back with `:` and the up key, change its end, and deploy `stack.yml`."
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
        No container of the API was replaced: how updates go is a matter between you and the swarm, and containers
        do not have to know. You have packed the parachute before the jump, which is the right order.
      ko: |
        API 컨테이너는 하나도 바뀌지 않았습니다. 업데이트하는 방식은 스웜이 알면 되지, 컨테이너가 알 필요는 없거든요. 낙하산은
        뛰어내리기 전에 챙기는 게 맞습니다.

  - name: mend
    text:
      en: |
        The fault is found: version 5 works if `Broken=false` is set, and `numbers/v5.yml` sets it. Release that.

        You have merged six files, and each one can be forgotten. `numbers/prod-full.yml` holds all of production
        in one. So three are enough now: `docker-compose.yml`, `prod-full.yml` and `v5.yml`.
      ko: |
        원인을 찾았습니다. `Broken=false`를 넣으면 버전 5도 잘 돈다고 해요. `numbers/v5.yml`에 들어 있으니 이걸 내보냅시다.

        여섯 파일을 합치다 보면 언젠가 하나는 빠뜨립니다. 그래서 운영 설정을 `numbers/prod-full.yml` 하나에 모았어요. 이제
        `docker-compose.yml`, `prod-full.yml`, `v5.yml` 셋이면 됩니다.
    goal:
      - service: numbers_numbers-api
        env: {Broken: "false"}
        update-failure-action: rollback
        rollback-parallelism: 6
      - tasks: 6
        service: numbers_numbers-api
        image: diamol/numbers-api:v5
        state: running
        say: {en: six replicas of the API run version 5, ko: 버전 5로 도는 API 여섯 개}
      - tasks: 3
        service: numbers_numbers-web
        image: diamol/numbers-web:v5
        state: running
        say: {en: three of the page run version 5, ko: 버전 5로 도는 웹 셋}
    wrong:
      - when:
          - service: numbers_numbers-api
            image: diamol/numbers-api:v5
          - not: [{service: numbers_numbers-api, env: {Broken: "false"}}]
        say:
          en: |
            That is `v5-bad.yml`, which lacks the setting. Lean back: the parachute is packed this time. When
            version 3 is back, release `v5.yml`.
          ko: |
            `Broken=false`가 빠진 `v5-bad.yml`을 내보냈네요. 느긋하게 지켜보세요. 이번엔 낙하산이 있습니다. 버전 3으로 돌아오면 `v5.yml`을
            내보내세요.
        try:
          - docker-compose -f numbers/docker-compose.yml -f numbers/prod-full.yml -f numbers/v5-bad.yml config > stack.yml
          - docker stack deploy -c stack.yml numbers
    hints:
      - en: The merge has become short. The order is still the same, from the general to the special.
        ko: 합칠 파일이 줄었습니다. 순서는 여전히 공통 내용부터 개별 내용까지예요.
      - en: "`docker-compose` with three `-f`, then `config > stack.yml`."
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
        Version 5, at last, and this time it stays. Whether a release works is not for the tests alone to say: the
        health check asks where it counts, and the swarm acts on the answer.
      ko: |
        드디어 버전 5이고, 이번에는 버팁니다. 릴리스가 괜찮은지는 테스트만으로 알 수 없어요. 헬스 체크가 진짜 현장에서 물어보고,
        스웜이 그 답에 따라 움직입니다.

question:
  text:
    en: |
      Late at night a new colleague releases with `prod-full.yml`, but takes `v5-bad.yml` for the newest file. Then
      he goes to bed. What does the API run in the morning?
    ko: |
      늦은 밤, 새로 온 동료가 `prod-full.yml`로 릴리스를 하면서 `v5-bad.yml`을 최신 파일로 착각합니다. 그러고는 자러 갔어요.
      아침에 API는 무엇으로 돌고 있을까요?
  answers:
    - text: {en: "Version 3, the last one without a fault.", ko: "결함이 없던 버전 3."}
      reply:
        en: Swarm knows nothing of good and bad versions. It remembers one description, the one just before.
        ko: 스웜은 어느 버전이 좋았는지 모릅니다. 바로 직전 정의 하나만 기억해요.
    - text: {en: "Version 5 without that setting, up and down.", ko: "그 설정이 빠진 버전 5. 죽었다 살았다 합니다."}
      reply:
        en: So it would without `failure_action`. But `prod-full.yml` has it, and so the release is taken back.
        ko: "`failure_action`이 없었다면 그랬겠지요. `prod-full.yml`에 들어 있으니 릴리스가 취소됩니다."
    - text: {en: "Version 5 with `Broken=false`.", ko: "`Broken=false`가 든 버전 5."}
      right: true
      reply:
        en: Yes. What comes back is the whole description, with the setting that makes the image work.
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
      This time it takes a few seconds, and the API never quite disappears. In the morning `docker service ls` looks
      as if nothing had been. That is the danger in it: he will believe that his release is out. So after each one
      read the state, with `docker service inspect --pretty`.
    ko: |
      이번엔 몇 초면 끝나고, API가 통째로 사라지는 일도 없습니다. 아침에 `docker service ls`를 봐도 아무 일 없던 것 같지요.
      바로 그게 함정이에요. 동료는 릴리스가 나간 줄 압니다. 그러니 내보낸 뒤에는 `docker service inspect --pretty`로 상태를
      확인하세요.
"""###,
    ]
}
