# Measure the requests that an update loses, and remove the cause.
title:
  en: Lost requests
  ko: 유실되는 요청
about:
  en: Measure how many requests an update loses, find the cause, and update without downtime.
  ko: 업데이트 중에 유실되는 요청을 측정하고, 원인을 찾아 중단 없이 업데이트합니다.
minutes: 5
knows:
  - docker service update --detach --image

start:
  nodes: 3
  do:
    - docker service create --detach --name web --publish 8080:80 shop/web:1
    - wait 30s
  images: |
    images:
      shop/web:
        tags: ["1", "2", "3"]
        ports: [80/tcp]
        start: 3s
        answers:
          - {path: /, status: 200, body: "<h1>Shop {{tag}}</h1>"}

steps:
  - name: measure
    text:
      en: |
        Swarm reports an update as completed even if users saw errors. A probe measures what users see. It sends 20
        requests per second and counts the failures.

        Press `z` on `web`, and type `:probe 8080`. Then release version 2 with `:set image web=shop/web:2`, and watch
        the probe row under the timeline.
      ko: |
        사용자가 오류를 겪어도 스웜은 업데이트가 완료되었다고 보고합니다. 프로브는 사용자가 겪는 일을 측정합니다. 초당
        요청 20개를 보내고 실패를 셉니다.

        `web`에서 `z`를 누르고 `:probe 8080`을 입력하세요. 그다음 `:set image web=shop/web:2`로 버전 2를 배포하고 타임라인
        아래의 프로브 줄을 지켜보세요.
    goal:
      - {service: web, image: "shop/web:2", update: completed, running: all}
      - once: [{page: "node1:8080", answers: false}]
        say: {en: the page was down during the update, ko: 업데이트 중에 페이지가 중단됨}
    wrong:
      - when: [{service: web, update-order: start-first}]
        say:
          en: That setting is the fix. Measure the default first. Restart the step with `F2`, then `a`.
          ko: 그 설정이 해결책입니다. 먼저 기본 설정을 측정하세요. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try: [docker service update --detach --update-order start-first web]
    hints:
      - {en: Start the probe before the update., ko: 업데이트 전에 프로브를 시작하세요.}
      - {en: "On the rollout screen, `b` also starts and stops the probe.", ko: 롤링 업데이트 화면에서는 `b`로도 프로브를 시작하고 멈춥니다.}
      - {en: "Type `:set image web=shop/web:2`, then press `Enter` twice.", ko: "`:set image web=shop/web:2`를 입력하고 `Enter`를 두 번 누르세요."}
    solution:
      docker: [docker service update --detach --image shop/web:2 web]
      keys: [z, ":probe 8080<enter>", ":set image web=shop/web:2<enter>", <enter>]
    explanation:
      en: |
        By default, Swarm stops the old task before it starts the new one. With one replica, no task served requests
        for about three seconds. A running probe marks that time with ✗, and names the task and the fix.
      ko: |
        스웜은 기본적으로 이전 태스크를 멈춘 다음 새 태스크를 시작합니다. 레플리카가 하나뿐이어서 약 3초 동안 요청을
        처리할 태스크가 없었습니다. 실행 중인 프로브는 그 시간을 ✗로 표시하고 태스크와 해결 방법을 알려 줍니다.

  - name: fix
    text:
      en: |
        With `--update-order start-first`, Swarm stops the old task only after the new one is running.

        Release version 3 without losing a request. Type
        `:docker service update --detach --update-order start-first --image shop/web:3 web`.
      ko: |
        `--update-order start-first`를 쓰면 스웜은 새 태스크가 실행된 뒤에야 이전 태스크를 멈춥니다.

        요청을 하나도 잃지 않고 버전 3을 배포하세요.
        `:docker service update --detach --update-order start-first --image shop/web:3 web`을 입력합니다.
    goal:
      - {service: web, image: "shop/web:3", update: completed, running: all}
      - never: [{page: "node1:8080", answers: false}]
        say: {en: the page is never down, ko: 페이지가 한 번도 중단되지 않음}
    wrong:
      - when: [{once: [{page: "node1:8080", answers: false}]}]
        say:
          en: The page was down again. Restart the step with `F2`, then `a`, and set the order with the image.
          ko: 페이지가 다시 중단되었습니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하고, 이미지와 함께 순서를 설정하세요.
        try: [docker service update --detach --image shop/web:3 web]
    hints:
      - {en: One command can change the order and the image., ko: 명령 하나로 순서와 이미지를 함께 바꿀 수 있습니다.}
      - {en: The probe's count of failures must not grow., ko: 프로브의 실패 수가 늘지 않아야 합니다.}
      - {en: Type the command from the text., ko: 본문의 명령을 입력하세요.}
    solution:
      docker: [docker service update --detach --update-order start-first --image shop/web:3 web]
      keys: [":docker service update --detach --update-order start-first --image shop/web:3 web<enter>", <enter>]
    explanation:
      en: |
        A task was running at all times. A real application needs two more things: a health check, so that it gets
        requests only when it is ready, and code that finishes its requests on SIGTERM.

        To test a real release, run `skep deploy --probe URL --max-errors 0`. Stop this probe with `:probe off`.
      ko: |
        항상 태스크 하나가 실행 중이었습니다. 실제 애플리케이션에는 두 가지가 더 필요합니다. 준비된 뒤에만 요청을 받게
        하는 헬스 체크와, SIGTERM을 받으면 처리 중인 요청을 마치는 코드입니다.

        실제 릴리스는 `skep deploy --probe URL --max-errors 0`으로 시험하세요. 이 프로브는 `:probe off`로 멈춥니다.

question:
  text:
    en: With start-first, the new task cannot start because its image does not exist. What do users see?
    ko: start-first에서 이미지가 없어 새 태스크가 시작되지 못합니다. 사용자에게는 무엇이 보일까요?
  answers:
    - text: {en: The old version, ko: 이전 버전}
      right: true
      reply: {en: The old task keeps running., ko: 이전 태스크가 계속 실행됩니다.}
    - text: {en: Errors, ko: 오류}
      reply: {en: That happens with stop-first., ko: 그것은 stop-first에서 일어나는 일입니다.}
  then: [docker service update --detach --update-order start-first --image shop/web:4 web]
  outcome: [{service: web, update: paused}, {page: "node1:8080"}]
  explanation:
    en: The update paused, and the old task still serves the page.
    ko: 업데이트는 일시 중지되었고 이전 태스크가 계속 페이지를 제공합니다.
