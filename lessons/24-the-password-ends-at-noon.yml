# Rotate a secret without downtime. By default, updating a single-replica service causes a short outage.
title:
  en: The password expires at noon
  ko: 비밀번호가 정오에 만료됩니다
about:
  en: Switch the shop to a new database password without downtime.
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
        "The old database password expires at noon, and the new one already works. Customers are buying all the time,
        so the shop can't go down, not even for a second!"

        The shop reads `/run/secrets/db-password`. Goal: that file comes from a new secret created from
        `new-password.txt`, and `shop` has a running task at all times.
      ko: |
        "지금 데이터베이스 비밀번호는 정오까지만 되고, 새 비밀번호는 벌써 됩니다. 손님이 계속 주문하고 있으니 쇼핑몰이
        1초도 끊기면 안 됩니다!"

        쇼핑몰은 `/run/secrets/db-password`를 읽습니다. 거기에 `new-password.txt`로 만든 새 비밀 값이 들어가고, 그동안
        `shop`의 태스크가 한 번도 끊기지 않았다면 해결입니다.
    goal:
      - service: shop
        secrets: ["*:/run/secrets/db-password"]
        updated: all
        say: {en: shop runs with its password file, ko: shop이 비밀번호 파일과 함께 실행 중}
      - secrets: ">= 1"
        since-begin: new
        services: [shop]
        say: {en: shop uses a new secret, ko: 새 비밀 값 사용}
      - not: [{service: shop, secrets: [db-password-1]}]
        say: {en: the old secret is detached, ko: 옛 비밀 값은 빠짐}
      # The task that used the old secret has stopped.
      - tasks: 0
        service: shop
        since-begin: same
        state: running
        say: {en: the old task has stopped, ko: 옛 태스크 종료}
      - never:
          - any:
              - service: shop
                running: 0
              - not: [{service: shop}]
        say: {en: shop was never down, ko: 끊긴 적 없음}
    wrong:
      - when:
          - once:
              - any:
                  - service: shop
                    running: 0
                  - not: [{service: shop}]
        say:
          en: |
            The shop was briefly down. It has one replica, and by default Swarm stops the old task before it starts
            the new one. Restart the step with `F2`, then `a`, and avoid the downtime.
          ko: |
            잠깐 쇼핑몰이 없었습니다. 레플리카가 하나인데, 따로 말하지 않으면 스웜은 옛 태스크를 먼저 멈추고 새것을
            띄웁니다. `F2`와 `a`로 처음부터 다시 해 보세요. 이번에는 끊기지 않게 하세요.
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
            The shop now has both secrets, but `/run/secrets/db-password` still contains the old one. Mount the new
            secret at that path instead. `source=…` is the secret name, and `target=…` is the file name.
          ko: |
            지금은 둘 다 들어 있는데, 쇼핑몰이 읽는 `/run/secrets/db-password`는 여전히 옛것입니다. 새것이 그 자리를
            차지해야 합니다. `source=…`에는 비밀 값 이름을, `target=…`에는 파일 이름을 쓰세요.
        try:
          - docker secret create db-password-2 new-password.txt
          - docker service update --detach --update-order start-first --secret-add db-password-2 shop
      - when:
          - {service: shop}
          - not: [{service: shop, secrets: ["*:/run/secrets/db-password"]}]
        say:
          en: |
            `/run/secrets/db-password` no longer exists, so the shop has no password. Mount the new secret with
            `target=db-password`.
          ko: |
            `/run/secrets/db-password`가 없어져서 쇼핑몰에 비밀번호가 없습니다. 새 비밀 값을 `target=db-password`로
            마운트하세요.
        try:
          - docker secret create db-password-2 new-password.txt
          - docker service update --detach --update-order start-first --secret-rm db-password-1 --secret-add db-password-2 shop
          - wait 30s
    hints:
      - en: Secrets are immutable. Create a new secret, and update the shop to use it.
        ko: 비밀 값은 내용을 바꿀 수 없습니다. 새로 하나 만들고, 쇼핑몰에 알려 줘야 합니다.
      - en: |
          The update replaces the only task. `--update-order` controls whether the new task starts before the old one
          stops.
        ko: |
          알려 주는 것이 곧 업데이트이고, 업데이트는 하나뿐인 태스크를 바꿉니다. 옛것의 끝과 새것의 시작 중 무엇이
          먼저일까요? `--update-order`가 정합니다.
      - en: |
          Run `docker secret create db-password-2 new-password.txt`. Then run one `docker service update` with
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
        The file name stays the same, so the application needs no changes. With `start-first`, the new task runs
        before the old one stops. Scaling to two replicas first also avoids downtime. To update many services at once,
        use `:rotate secret`.

        Detaching a secret does not delete it, and `:secrets` lists unused secrets too. Should you remove an old
        secret or keep it?
      ko: |
        파일 이름은 그대로이고 뒤에 있는 비밀 값만 바뀌었으니 프로그램은 몰라도 됩니다. `start-first`면 새
        태스크가 뜬 다음에 옛것이 끝납니다. 레플리카를 미리 둘로 늘려 두어도 끊기지 않습니다. 여러 서비스를
        한꺼번에 바꿀 때는 `:rotate secret`이 있습니다.

        비밀 값은 서비스에서 빼도 삭제되지 않으며, `:secrets`에는 쓰지 않는 비밀 값도 나옵니다. 옛 비밀 값은 지워야
        할까요, 남겨야 할까요?

question:
  text:
    en: |
      Someone removes `db-password-1`. An hour later, the new password appears to be wrong, and a colleague rolls back
      `shop`. What happens?
    ko: |
      누군가 정리한다고 `db-password-1`을 지웠습니다. 한 시간 뒤 새 비밀번호가 이상하다며 동료가 `shop`을
      롤백합니다. 어떻게 될까요?
  answers:
    - text: {en: The old password is restored, ko: 옛 비밀번호로 돌아갑니다}
      reply:
        en: The old spec is restored, but it only refers to the secret and does not contain it.
        ko: 옛 설정은 돌아옵니다. 그런데 설정에는 비밀 값의 이름만 있지 내용은 없습니다.
    - text: {en: Docker rejects the rollback, ko: 도커가 롤백을 거절합니다}
      reply:
        en: Docker rejects an update that refers to a missing secret, but it does not check this for a rollback.
        ko: 없는 비밀 값으로 업데이트하면 거절합니다. 롤백은 그렇게 꼼꼼히 보지 않습니다.
    - text: {en: The shop goes down, ko: 쇼핑몰이 멈춥니다}
      right: true
      reply:
        en: The current task stops, and its replacement cannot start without the old secret.
        ko: 지금 태스크는 끝나고, 옛 태스크는 비밀 값이 없어 뜨지 못합니다.
  then:
    - docker secret rm db-password-1
    - wait 10s
    - docker service rollback --detach shop
  outcome:
    - service: shop
      running: 0
  explanation:
    en: |
      Keep an old secret for as long as you might roll back. Rollbacks also have their own order: `--rollback-order`
      defaults to `stop-first`.
    ko: |
      되돌아갈지도 모르는 동안에는 옛 비밀 값을 남겨 두세요. 그리고 롤백에는 따로 순서가 있습니다. `--rollback-order`는
      말하지 않으면 `stop-first`입니다.
