# A secret is replaced while somebody always answers; a service with one replica has a gap by default.
title:
  en: The password ends at noon
  ko: 정오에 끝나는 비밀번호
about:
  en: The database takes a new password from noon on, and nobody may notice.
  ko: 정오부터 데이터베이스 비밀번호가 바뀌는데, 아무도 몰라야 합니다.
kind: trouble
minutes: 8

start:
  nodes: 5
  files:
    old-password.txt: correct-horse
    new-password.txt: battery-staple
  do:
    - docker secret create db-password-1 old-password.txt
    - docker service create --name shop --publish 8080:80 --secret source=db-password-1,target=db-password shop/web:3.1
    - wait 1h

steps:
  - name: password
    text:
      en: |
        "The old database password ends at noon, the new one is valid already. Customers are buying all the
        time, so please: not a second without a shop!"

        The shop reads `/run/secrets/db-password`. You have won when what lies there comes from a new secret, made
        of `new-password.txt`, and `shop` has always had a running task meanwhile.
      ko: |
        "지금 데이터베이스 비밀번호는 정오까지만 되고, 새 비밀번호는 벌써 됩니다. 손님이 계속 주문하고 있으니
        쇼핑몰이 1초도 끊기면 안 돼요!"

        쇼핑몰은 `/run/secrets/db-password`를 읽습니다. 거기에 `new-password.txt`로 만든 새 시크릿이 들어가고,
        그동안 `shop`의 태스크가 한 번도 끊기지 않았다면 해결입니다.
    goal:
      - service: shop
        running: all
        say: {en: the shop runs, ko: shop 실행 중}
      - secrets: ">= 1"
        since-begin: new
        services: [shop]
        say: {en: with a new secret, ko: 새 시크릿 사용}
      - not: [{service: shop, secrets: [db-password-1]}]
        say: {en: without the old one, ko: 옛 시크릿은 빠짐}
      # The task that had the old one is over.
      - tasks: 0
        service: shop
        since-begin: same
        state: running
        say: {en: the old task is over, ko: 옛 태스크 종료}
      - never:
          - any:
              - service: shop
                running: 0
              - not: [{service: shop}]
        say: {en: never without a shop, ko: 끊긴 적 없음}
    wrong:
      - when:
          - once:
              - any:
                  - service: shop
                    running: 0
                  - not: [{service: shop}]
        say:
          en: |
            For a moment there was no shop. It has one replica, and Swarm stops the old task before it starts the
            new one, unless you ask for it the other way round. Begin the step anew: this time without the gap.
          ko: |
            잠깐 쇼핑몰이 없었습니다. 레플리카가 하나인데, 따로 말하지 않으면 스웜은 옛 태스크를 먼저 멈추고
            새것을 띄우거든요. `F2`와 `a`로 처음부터 다시 해 보세요. 이번에는 끊기지 않게요.
        try:
          - docker secret create db-password-2 new-password.txt
          - docker service update --detach --secret-rm db-password-1 --secret-add source=db-password-2,target=db-password shop
      - when:
          - service: shop
            running: all
            secrets: [db-password-1]
          - secrets: ">= 1"
            since-begin: new
            services: [shop]
        say:
          en: |
            Now the shop has both, side by side, and goes on reading `/run/secrets/db-password`, which is the old one.
            The new one must lie there in its place: `source=…` is the secret, `target=…` the file's name.
          ko: |
            지금은 둘 다 들어 있는데, 쇼핑몰이 읽는 `/run/secrets/db-password`는 여전히 옛것입니다. 새것이 그 자리를
            차지해야 합니다. `source=…`에는 시크릿 이름을, `target=…`에는 파일 이름을 쓰세요.
        try:
          - docker secret create db-password-2 new-password.txt
          - docker service update --detach --update-order start-first --secret-add db-password-2 shop
    hints:
      - en: A secret never changes. You need another one, and the shop has to be told.
        ko: 시크릿은 내용을 바꿀 수 없습니다. 새로 하나 만들고, 쇼핑몰에 알려 줘야 합니다.
      - en: |
          Telling it is an update, and an update replaces the only task. Which comes first, the end of the old
          one or the beginning of the new one? `--update-order` decides.
        ko: |
          알려 주는 것이 곧 업데이트이고, 업데이트는 하나뿐인 태스크를 바꿉니다. 옛것의 끝과 새것의 시작 중 무엇이
          먼저일까요? `--update-order`가 정합니다.
      - en: |
          `docker secret create db-password-2 new-password.txt`, then in one `docker service update`:
          `--update-order start-first`, `--secret-rm db-password-1`, and `--secret-add` with
          `source=db-password-2,target=db-password`.
        ko: |
          `docker secret create db-password-2 new-password.txt`를 하고, `docker service update` 한 번에
          `--update-order start-first`, `--secret-rm db-password-1`, 그리고
          `--secret-add source=db-password-2,target=db-password`를 함께 쓰세요.
    solution:
      docker:
        - docker secret create db-password-2 new-password.txt
        - docker service update --detach --update-order start-first --secret-rm db-password-1 --secret-add source=db-password-2,target=db-password shop
      keys:
        - ":docker secret create db-password-2 new-password.txt<enter>"
        - <enter>
        - ":docker service update --update-order start-first --secret-rm db-password-1 --secret-add source=db-password-2,target=db-password shop<enter>"
        - <enter>
    explanation:
      en: |
        The file keeps its name, and only the secret behind it is another one: the program need not know. With
        `start-first` the new task runs before the old one ends; two replicas would have done as well. For many
        services at once there is `:rotate secret`.

        The old secret is still there. Nobody uses it, as enter on it in `:secrets` shows. Remove it, or keep it?
      ko: |
        파일 이름은 그대로이고 뒤에 있는 시크릿만 바뀌었으니 프로그램은 몰라도 됩니다. `start-first`면 새
        태스크가 뜬 다음에 옛것이 끝납니다. 레플리카를 미리 둘로 늘려 두어도 끊기지 않습니다. 여러 서비스를
        한꺼번에 바꿀 때는 `:rotate secret`이 있습니다.

        옛 시크릿은 아직 남아 있습니다. `:secrets`에서 엔터를 눌러 보면 아무도 안 씁니다. 지울까요, 둘까요?

question:
  text:
    en: |
      Somebody tidies up and removes `db-password-1`. An hour later the new password seems to be wrong, and a colleague
      rolls `shop` back. What happens?
    ko: |
      누군가 정리한다고 `db-password-1`을 지웠습니다. 한 시간 뒤 새 비밀번호가 이상하다며 동료가 `shop`을
      롤백합니다. 어떻게 될까요?
  answers:
    - text: {en: The old password is back, ko: 옛 비밀번호로 돌아갑니다}
      reply:
        en: The old spec is back. It names a secret, but it does not contain it.
        ko: 옛 설정은 돌아옵니다. 그런데 설정에는 시크릿의 이름만 있지 내용은 없습니다.
    - text: {en: Docker refuses the rollback, ko: 도커가 롤백을 거절합니다}
      reply:
        en: It would refuse an update to a secret that is not there. A rollback is not looked at so closely.
        ko: 없는 시크릿으로 업데이트하면 거절합니다. 롤백은 그렇게 꼼꼼히 보지 않습니다.
    - text: {en: The shop is gone, ko: 쇼핑몰이 멈춥니다}
      right: true
      reply:
        en: Yes. The new task ends, and the old one cannot start without its secret.
        ko: 맞습니다. 지금 태스크는 끝나고, 옛 태스크는 시크릿이 없어 뜨지 못합니다.
  then:
    - docker secret rm db-password-1
    - wait 10s
    - docker service rollback --detach shop
  outcome:
    - service: shop
      running: 0
  explanation:
    en: |
      Keep an old secret for as long as you might want to go back. And note that a rollback has an order of its own:
      `--rollback-order` is `stop-first`, unless you say otherwise.
    ko: |
      되돌아갈지도 모르는 동안에는 옛 시크릿을 남겨 두세요. 그리고 롤백에는 따로 순서가 있습니다. `--rollback-order`는
      말하지 않으면 `stop-first`입니다.
