// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson27nobodytriesanymore = [
        "lessons/27-nobody-tries-any-more.yml": ###"""
# The restart policy has ended; the reason for the failures stands in the log of the last task.
title:
  en: Nobody tries any more
  ko: 아무도 다시 해 보지 않는 서비스
about:
  en: The import is at 0/1, and nothing at all happens to it.
  ko: 주문을 가져오는 작업이 0/1인데, 아무 일도 일어나지 않습니다.
kind: trouble
minutes: 7

start:
  nodes: 3
  images: |
    images:
      shop/import:
        tags: ["4.*"]
        size: 60MB
        health_check: {test: [CMD, import, check], interval: 4s, retries: 2}
        health: {fails_after: 0s, unless: {QUEUE: orders-new}}
        exits:
          - {after: 2s..3s, code: 3, when: {QUEUE: orders-old}}
        logs:
          - start: 0s
            line: "reading from queue {{.Env.QUEUE|(none)}}"
          - start: 1s
            stream: stderr
            line: "error: queue orders-old has moved to orders-new"
  do:
    - docker service create --detach --name import --env QUEUE=orders-old --restart-condition on-failure --restart-max-attempts 3 shop/import:4.2
    - docker service create --name web --replicas 3 --publish 8080:80 nginx:1.28
    - wait 6h

steps:
  - name: import
    text:
      en: |
        "The import stands at 0/1 since midnight. I kept looking at it for ten minutes: Swarm isn't even trying!
        Isn't that its whole job?"

        You have won when `import` runs and reads from a queue that is there.
      ko: |
        "`import` 작업이 자정부터 0/1이에요. 10분을 지켜봤는데 스웜이 해 보지도 않아요! 그게 스웜이 하는 일
        아니에요?"

        `import`가 돌면서, 실제로 있는 큐에서 읽고 있으면 해결입니다.
    goal:
      - service: import
        running: all
    wrong:
      - when:
          - service: import
          - not: [{service: import, env: {QUEUE: ""}}]
        say:
          en: |
            Now nobody tells it any more where to read, and without a queue it does not become healthy. The log of
            the tasks that failed at midnight names the one that it should have.
          ko: |
            이제 어디서 읽을지 아무도 안 알려 줍니다. 큐를 모르면 제대로 뜨지도 못합니다. 어느 큐여야 하는지는
            자정에 실패한 태스크의 로그에 적혀 있습니다.
        try:
          - docker service update --detach --env-rm QUEUE import
      - when:
          - service: import
            replicas: ">= 2"
          - tasks: ">= 1"
            service: import
            since-begin: new
            state: failed
        say:
          en: |
            More of them, and each ends the same way. Ask one that has failed what it died of.
          ko: |
            수만 늘었지 끝은 다 똑같습니다. 이미 실패한 것에게 왜 죽었는지 물어보세요.
        try:
          - docker service scale --detach import=3
          - wait 15s
      - when:
          - tasks: ">= 1"
            service: import
            since-begin: new
            state: failed
        say:
          en: |
            Now it tries again, up to four times, and then it will be quiet as before: whatever stopped it at
            midnight is still so. What did the tasks say before they ended?
          ko: |
            이제 다시 해 보기는 하는데, 네 번이면 또 조용해집니다. 자정에 멈추게 한 원인이 그대로니까요. 태스크가
            끝나기 전에 뭐라고 했나요?
        try:
          - docker service update --detach --force import
          - wait 15s
    hints:
      - en: Swarm has tried. Look at the tasks that are over, not only at those that run.
        ko: 스웜은 해 봤습니다. 도는 태스크만 보지 말고 끝난 태스크도 보세요.
      - en: |
          `docker service ps import` has four tasks that failed, and none that waits: it may be restarted three
          times, and that was it. Why they failed stands in `docker service logs import`.
        ko: |
          `docker service ps import`에 실패한 태스크가 넷이고 기다리는 것은 없습니다. 재시작은 세 번까지인데 다 쓴
          거지요. 왜 실패했는지는 `docker service logs import`에 있습니다.
      - en: |
          The queue has another name since midnight. `e` on the service sets a variable, as
          `docker service update --env-add QUEUE=orders-new import` does.
        ko: |
          자정부터 큐 이름이 바뀌었습니다. 서비스에서 `e`를 누르면 환경 변수를 고칠 수 있고,
          `docker service update --env-add QUEUE=orders-new import`도 같은 일을 합니다.
    solution:
      docker:
        - docker service update --detach --env-add QUEUE=orders-new import
      keys:
        - ":docker service update --env-add QUEUE=orders-new import<enter>"
        - <enter>
    explanation:
      en: |
        With `--restart-max-attempts 3` a place gets four tasks in all. Then Swarm leaves it alone, and nothing
        waits, so nothing says `Pending` either. A change of the service begins the count anew, which is why the
        new variable was enough.

        Where to see it: 0/1 and only `Failed` in `docker service ps`; `w` says "3 of 3 restarts used". A limit keeps
        a broken program from spinning all night, but then something else must tell you. `skep status` does.
      ko: |
        `--restart-max-attempts 3`이면 한 자리에 태스크가 모두 네 번까지 생깁니다. 그다음에는 스웜도 손을 놓습니다.
        기다리는 것이 없으니 `Pending`도 안 보이지요. 서비스를 고치면 횟수를 처음부터 세므로, 변수만 바꿔도 다시
        떴습니다.

        0/1인데 `docker service ps`에 `Failed`만 있으면 이 경우입니다. `w`를 누르면 재시작을 다 썼다고 나옵니다. 횟수
        제한은 고장 난 프로그램이 밤새 헛도는 것을 막아 줍니다. 대신 누군가는 알려 줘야 하는데, `skep status`가 그 일을
        합니다.

question:
  text:
    en: |
      A colleague starts a second import, with the old queue, and with `--restart-condition none`. How many tasks will
      there be in all?
    ko: |
      동료가 같은 작업을 하나 더 띄웁니다. 옛 큐 그대로, `--restart-condition none`으로요. 태스크는 모두 몇 개가
      생길까요?
  answers:
    - text: {en: One, ko: 한 개}
      right: true
      reply:
        en: Yes. It fails, and that is that.
        ko: 맞습니다. 한 번 실패하고 끝입니다.
    - text: {en: Four, ko: 네 개}
      reply:
        en: That was with three attempts to restart. `none` means that nothing is restarted at all.
        ko: 그건 재시작을 세 번 허락했을 때입니다. `none`이면 재시작을 아예 안 합니다.
    - text: {en: "One every few seconds, for ever", ko: "몇 초마다 하나씩, 끝없이"}
      reply:
        en: So it is if you say nothing about restarting. Here somebody did.
        ko: 재시작에 대해 아무 말도 안 하면 그렇게 됩니다. 이번에는 말을 했지요.
  then:
    - docker service create --detach --name import-two --env QUEUE=orders-old --restart-condition none shop/import:4.2
    - wait 15s
  outcome:
    - service: import-two
      running: 0
    - tasks: 1
      service: import-two
      say: {en: one task in all, ko: 태스크는 모두 1개}
  explanation:
    en: |
      `none` also means: when its node is drained, the task does not come back elsewhere. It is for work that is done
      once, and not for what should run.
    ko: |
      `none`이면 노드를 비울 때도 다른 곳에서 다시 뜨지 않습니다. 한 번 하고 끝낼 일에 쓰는 것이지, 계속 돌아야 하는 것에
      쓰는 게 아닙니다.
"""###,
    ]
}
