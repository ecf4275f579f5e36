# The new version fails a minute after it becomes healthy, long after the update has completed.
title:
  en: The site keeps going down
  ko: 사이트가 자꾸 중단됩니다
about:
  en: The update completed without errors, but the site is now intermittent.
  ko: 배포는 아무 불평 없이 끝났는데, 그 뒤로 페이지가 떴다 안 떴다 합니다.
kind: trouble
minutes: 9

start:
  nodes: 5
  speed: 4
  do:
    - docker service create --name numbers --replicas 3 --publish 8080:80 --health-interval 20s --health-retries 2 --update-parallelism 3 diamol/numbers-api:v4
    - wait 40s
    - docker service update --image diamol/numbers-api:v5 numbers
    - wait 5m

steps:
  - name: release
    text:
      en: |
        "The release went perfectly. All three replicas were replaced at once, I saw `update completed`, and I went
        for coffee. But users say the site goes down every other minute and then comes back!"

        Goal: all 3 replicas of `numbers` run a stable version. (This challenge runs at four times real time.)
      ko: |
        "배포는 완벽했습니다. 셋을 한꺼번에 바꾸고 `update completed`까지 보고 커피 마시러 갔습니다. 그런데 페이지가
        1~2분마다 사라졌다가 다시 뜬다는 것입니다!"

        `numbers`의 레플리카 3개가 모두 죽지 않는 버전으로 돌면 해결입니다. (여기서는 시간이 네 배로 빨리 갑니다.)
    goal:
      - service: numbers
        image: diamol/numbers-api:*
        replicas: ">= 3"
        running: all
        say: {en: 3 replicas are running, ko: 레플리카 3개 실행 중}
      - any:
          - all:
              - not: [{service: numbers, image: "diamol/numbers-api:v5"}]
              - tasks: 0
                service: numbers
                image: diamol/numbers-api:v5
                state: running
          - service: numbers
            env: {Broken: "false"}
            updated: all
        say: {en: the version is stable, ko: 죽지 않는 버전}
    wrong:
      - when:
          - service: numbers
            image: diamol/numbers-api:v5
            replicas: "> 3"
        say:
          en: |
            With more replicas, one is available more often. But each still fails a minute after it becomes healthy,
            so scaling does not fix the problem.
          ko: |
            많이 띄우면 그중 하나는 살아 있을 때가 많을 것입니다. 하지만 모두 정상이 된 지 1분이면 죽습니다. 같은
            고장을 더 많이 사들인 셈입니다.
        try:
          - docker service scale --detach numbers=6
      - when:
          - service: numbers
            image: diamol/numbers-api:v5
            since-begin: changed
        say:
          en: |
            The service still runs `v5`, which fails after two responses. A restart only gives it two more. Without a
            health check, it would keep running and return errors. Which version was stable?
          ko: |
            아직 `v5`이고, `v5`는 두 번 답하고 나면 고장 납니다. 다시 띄우면 두 번 더 답할 뿐이고, 헬스 체크를 끄면
            죽지 않는 대신 오류로 답합니다. 안 죽던 버전은 무엇이었을까요?
        try:
          - docker service update --detach --force numbers
      - when:
          - service: numbers
            image: diamol/numbers-api:v5
          - any:
              - {service: numbers, update: rollback_started}
              - {service: numbers, update: rollback_paused}
              - {service: numbers, update: rollback_completed}
        say:
          en: |
            The rollback restored `v5` again. A rollback reverts only the last change, which was yours and not the
            release. Set the old image explicitly: press `i` on the service and enter `diamol/numbers-api:v4`.
          ko: |
            되돌렸는데 또 `v5`입니다. 롤백은 마지막 변경 하나만 되돌리는데, 배포 뒤에 서비스를 또 바꿨습니다. 예전
            버전을 직접 지정하세요. 서비스에서 `i`를 누르고 `diamol/numbers-api:v4`를 쓰면 됩니다.
        try:
          - docker service update --detach --force numbers
          - docker service rollback --detach numbers
    hints:
      - en: A completed update does not mean that the tasks are still healthy. How old are the current tasks?
        ko: 완료된 업데이트는 그때 이야기입니다. 지금 태스크는 몇 분이나 살았을까요?
      - en: |
          `docker service ps numbers` shows tasks that are `Complete` a minute after they started. A web server does
          not exit by itself, so these were stopped by their health check. What do they have in common?
        ko: |
          `docker service ps numbers`에 돌기 시작한 지 1분 만에 `Complete`가 된 태스크가 줄줄이 있습니다. 웹 서버가 할
          일을 다 끝낼 리 없습니다. 헬스 체크가 멈춘 겁니다. 이 태스크들의 공통점은 무엇일까요?
      - en: |
          Roll back with `docker service rollback numbers`, or press `^l` on the service. If you have already changed
          or restarted the service, press `i` and set the image to `diamol/numbers-api:v4`.
        ko: |
          이전 버전으로 돌아가세요. `docker service rollback numbers`, 또는 서비스에서 `^l`입니다. 그사이 서비스를
          고쳤거나 재시작했다면 `i`로 이미지를 `diamol/numbers-api:v4`로 바꾸세요.
    solution:
      docker:
        - docker service rollback --detach numbers
      keys:
        - ^l
        - <enter>
    explanation:
      en: |
        After the last new task starts, Swarm monitors it for `--update-monitor`, five seconds by default. A later
        failure does not count against the update. Swarm just keeps replacing the task with the same version, so the
        update neither paused nor rolled back.

        To diagnose this, check the task ages in `docker service ps`, or the events. Set the monitoring period longer
        than your application takes to fail.
      ko: |
        마지막 새 태스크가 돈 뒤로 스웜은 `--update-monitor`만큼 지켜봅니다. 따로 정하지 않으면 5초입니다. 그 뒤에
        죽는 것은 업데이트 실패가 아니라 보통 고장이라서, 같은 버전으로 끝없이 갈아 끼웁니다. 그래서 멈추지도,
        되돌아가지도 않았습니다.

        `docker service ps`에 나오는 태스크의 나이나 이벤트가 단서입니다. 모니터 시간은 프로그램이 본색을 드러내는 데
        걸리는 시간보다 길게 잡으세요.

question:
  text:
    en: |
      Tonight, someone releases `v5` again with `--update-monitor 2m` and `--update-failure-action rollback`, then
      goes to bed. What is running in the morning?
    ko: |
      오늘 밤 누가 `v5`를 또 배포합니다. 이번에는 `--update-monitor 2m`과 `--update-failure-action rollback`을
      붙였고, 다들 잠들었습니다. 아침에는 무엇이 돌고 있을까요?
  answers:
    - text:
        en: "`v5`, restarting repeatedly"
        ko: "`v5`가 떴다 죽었다 합니다"
      reply:
        en: That happened today. This time, Swarm is still monitoring when the first task fails.
        ko: 그건 오늘 이야기입니다. 이번에는 첫 태스크가 죽을 때 스웜이 아직 지켜보고 있습니다.
    - text:
        en: The previous version
        ko: 그 이전 버전
      right: true
      reply:
        en: The first failure occurs within the two minutes and triggers a rollback.
        ko: 2분 안에 첫 실패가 나고, 업데이트가 스스로 되돌아갑니다.
    - text:
        en: Nothing, because the update is paused
        ko: 업데이트가 멈춰서 아무것도 안 돕니다
      reply:
        en: The update would pause with the default failure action, `pause`.
        ko: "`pause`였다면 멈췄을 겁니다. 아무 말도 안 하면 그렇게 됩니다."
  then:
    - docker service update --detach --env-rm Broken --update-monitor 2m --update-failure-action rollback --image diamol/numbers-api:v5 numbers
  outcome:
    - service: numbers
      update: rollback_completed
      running: all
    - tasks: ">= 1"
      service: numbers
      image: diamol/numbers-api:v5
      since-begin: new
      say: {en: v5 was deployed, ko: v5를 시도했음}
  explanation:
    en: |
      Press `z` on the service to watch. Three new tasks become healthy, and the first fails a minute later. The site
      is down for about 30 seconds, and then the old version is restored automatically.
    ko: |
      서비스에서 `z`를 눌러 지켜보세요. 새 태스크 셋이 정상이 되고, 1분 뒤에 첫 번째가 죽습니다. 30초쯤 아무도 답하지
      않다가 옛 버전이 돌아옵니다. 아무도 일어날 필요가 없었습니다.
