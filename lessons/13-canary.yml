# A release that stays healthy but logs errors: compare it with the old one, abort it, and promote the fix.
title:
  en: Canary releases
  ko: 카나리 릴리스
about:
  en: Give a new release to one replica, compare it with the old one, and abort or promote it.
  ko: 새 릴리스를 레플리카 하나에만 배포하고, 이전 릴리스와 비교한 다음 중단하거나 승격합니다.
minutes: 5

start:
  nodes: 3
  do:
    - docker service create --detach --name api --replicas 4 shop/api:1
    - wait 30s
  images: |
    images:
      shop/api:
        tags:
          "1":
          "2":
            logs:
              - {every: 1s..2s, stream: stderr, line: "ERROR GET /cart 500: the price list is missing"}
          "3":
        logs:
          - {every: 2s..4s, line: "INFO GET /cart 200"}

steps:
  - name: start
    text:
      en: |
        Swarm rolls back a release that crashes. It does not notice a release that runs but returns errors. A canary
        limits the damage: only a few replicas get the new release, and the update waits for your decision.

        Start a canary of version 2. Type `:canary api shop/api:2`, and confirm with `Enter`.
      ko: |
        스웜은 비정상 종료하는 릴리스를 롤백하지만, 실행되면서 오류를 반환하는 릴리스는 알아채지 못합니다. 카나리는
        일부 레플리카에만 새 릴리스를 배포하고 결정을 기다리므로 피해를 줄입니다.

        버전 2의 카나리를 시작하세요. `:canary api shop/api:2`를 입력하고 `Enter`로 확인합니다.
    goal:
      - {tasks: 1, service: api, image: "shop/api:2", state: running, for: 10s, say: {en: one replica has run version 2 for 10 seconds, ko: 레플리카 하나가 버전 2로 10초 동안 실행됨}}
      - {tasks: 3, service: api, image: "shop/api:1", state: running, say: {en: three replicas still run version 1, ko: 레플리카 셋은 버전 1로 계속 실행됨}}
    wrong:
      - when: [{tasks: ">= 2", service: api, image: "shop/api:2", state: running}]
        say:
          en: More than one replica runs version 2, so more users see its errors. Restart the step with `F2`, then `a`.
          ko: 둘 이상의 레플리카가 버전 2를 실행해 더 많은 사용자가 오류를 겪습니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try: [docker service update --detach --image shop/api:2 api]
    hints:
      - {en: You can also press `i` on the service and choose Canary., ko: 서비스에서 `i`를 누르고 카나리를 선택해도 됩니다.}
      - {en: Press `:` to open the command line., ko: "`:`를 눌러 명령줄을 여세요."}
      - {en: "Type `:canary api shop/api:2`, then press `Enter` twice.", ko: "`:canary api shop/api:2`를 입력하고 `Enter`를 두 번 누르세요."}
    solution:
      docker: [":canary api shop/api:2"]
      keys: [":canary api shop/api:2<enter>", <enter>]
    explanation:
      en: |
        One of four replicas runs version 2, so it gets about a quarter of the requests. Swarm has no canary feature.
        skep started an ordinary update with a delay of 30 days, so Swarm waits after the first replica.
      ko: |
        레플리카 넷 중 하나가 버전 2를 실행하므로 요청의 4분의 1쯤을 받습니다. 스웜에는 카나리 기능이 없습니다. skep이
        지연 시간 30일로 일반 업데이트를 시작했기 때문에 스웜이 첫 레플리카 뒤에서 기다립니다.

  - name: abort
    text:
      en: |
        The rollout screen (`z`) compares the old and the new release. Both are healthy, but look at ERRORS/MIN and at
        the logs of the new task.

        Abort the canary with `X` on that screen, or with `:rollout abort api`.
      ko: |
        롤링 업데이트 화면(`z`)은 이전 릴리스와 새 릴리스를 비교합니다. 둘 다 정상으로 보이지만 분당 오류 수와 새 태스크의
        로그를 확인해 보세요.

        그 화면에서 `X`를 누르거나 `:rollout abort api`를 입력해 카나리를 중단하세요.
    goal:
      - {service: api, image: "shop/api:1"}
      - {tasks: 4, service: api, image: "shop/api:1", state: running, say: {en: four replicas run version 1, ko: 레플리카 넷이 버전 1로 실행됨}}
    wrong:
      - when: [{tasks: ">= 2", service: api, image: "shop/api:2", state: running}]
        say:
          en: Version 2 is spreading to more replicas. Roll it back with `^l`.
          ko: 버전 2가 더 많은 레플리카로 퍼지고 있습니다. `^l`로 롤백하세요.
        try: [":rollout promote api"]
    hints:
      - {en: A ▲ marks each value in which the new release is worse., ko: 새 릴리스가 더 나쁜 값에는 ▲가 표시됩니다.}
      - {en: The key is a capital letter., ko: 키는 대문자입니다.}
      - {en: "Type `:rollout abort api`, then press `Enter` twice.", ko: "`:rollout abort api`를 입력하고 `Enter`를 두 번 누르세요."}
    solution:
      docker: [":rollout abort api"]
      keys: [":rollout abort api<enter>", <enter>]
    explanation:
      en: Only the canary replica was replaced. The other three never stopped, and never ran the bad release.
      ko: 카나리 레플리카만 교체되었습니다. 나머지 셋은 멈춘 적도, 잘못된 릴리스를 실행한 적도 없습니다.

  - name: promote
    text:
      en: |
        Version 3 has the fix. This time, let skep promote it: one replica, then half, then all, with ten seconds for
        each step. Type `:canary api shop/api:3 1,50%,100% 10s`.

        If a new task fails, skep aborts the canary. To go to the next step early, press `+`.
      ko: |
        버전 3에는 수정이 들어 있습니다. 이번에는 skep이 승격하게 하세요. 레플리카 하나, 절반, 전체 순서로 단계마다
        10초씩 지켜봅니다. `:canary api shop/api:3 1,50%,100% 10s`를 입력하세요.

        새 태스크가 실패하면 skep이 카나리를 중단합니다. 다음 단계로 먼저 넘어가려면 `+`를 누르세요.
    goal:
      - once:
          - {tasks: 1, service: api, image: "shop/api:3", state: running}
          - {service: api, update-delay: 720h}
        say: {en: version 3 started as a canary, ko: 버전 3을 카나리로 시작함}
      - {tasks: 4, service: api, image: "shop/api:3", state: running, say: {en: four replicas run version 3, ko: 레플리카 넷이 버전 3으로 실행됨}}
    wrong:
      - when:
          - {tasks: ">= 2", service: api, image: "shop/api:3", state: running}
          - never: [{service: api, update-delay: 720h}]
        say:
          en: You updated the service without a canary. Restart the step with `F2`, then `a`.
          ko: 카나리 없이 서비스를 업데이트했습니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try: [docker service update --detach --image shop/api:3 api]
    hints:
      - {en: The steps and the bake time follow the image., ko: 이미지 뒤에 단계와 관찰 시간을 씁니다.}
      - {en: Separate the steps with commas and no spaces., ko: 단계는 공백 없이 쉼표로 구분합니다.}
      - {en: "Type `:canary api shop/api:3 1,50%,100% 10s`, confirm, and wait.", ko: "`:canary api shop/api:3 1,50%,100% 10s`를 입력하고 확인한 다음 기다리세요."}
    solution:
      docker: [":canary api shop/api:3 1,50%,100% 10s"]
      keys: [":canary api shop/api:3 1,50%,100% 10s<enter>", <enter>]
    explanation:
      en: |
        Each step ran without failures, so the next one began. After the last step, skep restores the service's own
        update settings. In a script, use `skep deploy --steps 1,50%,100% --bake 10s`.
      ko: |
        각 단계가 실패 없이 끝나 다음 단계가 시작되었습니다. 마지막 단계가 끝나면 skep이 서비스의 원래 업데이트 설정을
        복원합니다. 스크립트에서는 `skep deploy --steps 1,50%,100% --bake 10s`를 사용하세요.

question:
  text:
    en: A canary has one new replica out of four. You scale the service to six. Which release do the added replicas run?
    ko: 레플리카 넷 중 하나가 새 릴리스인 카나리가 있습니다. 서비스를 여섯으로 늘리면 추가된 레플리카는 어느 릴리스를 실행할까요?
  answers:
    - text: {en: The old release, ko: 이전 릴리스}
      reply: {en: Swarm creates every task from the current spec., ko: 스웜은 모든 태스크를 현재 정의로 만듭니다.}
    - text: {en: The new release, ko: 새 릴리스}
      right: true
      reply: {en: The canary is the current spec., ko: 카나리가 현재 정의입니다.}
  then:
    - docker service update --detach --update-delay 720h --image shop/api:1 api
    - wait 10s
    - docker service scale --detach api=6
  outcome: [{tasks: 4, service: api, image: "shop/api:1", state: running, say: {en: four replicas run version 1, ko: 레플리카 네 개가 버전 1 실행}}]
  explanation:
    en: |
      Here, version 1 was the canary. Both added replicas got it, and the scale also restarted the update, which
      replaced one more. Four of six replicas now run the canary. skep warns you before such a change.
    ko: |
      여기서는 버전 1이 카나리였습니다. 추가된 두 레플리카가 이를 실행했고, 스케일이 업데이트를 다시 시작해 하나가 더
      교체되었습니다. 이제 여섯 중 넷이 카나리를 실행합니다. skep은 이런 변경 전에 경고합니다.
