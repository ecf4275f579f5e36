# The image tag does not exist, and the previous spec has the same tag.
title:
  en: The rollback fails too
  ko: 롤백도 실패합니다
about:
  en: A release failed, and the rollback failed in the same way.
  ko: 배포가 잘못됐고, 롤백도 똑같이 잘못됐습니다.
kind: trouble
minutes: 7

start:
  nodes: 5
  do:
    - docker service create --name timecheck --replicas 4 diamol/ch12-timecheck:1.0
    - wait 15s
    - docker service update --detach --image diamol/ch12-timecheck:v2.0 timecheck
    - wait 20s
    - docker service update --detach --force timecheck
    - wait 20s
    - docker service rollback --detach timecheck
    - wait 20s

steps:
  - name: tag
    text:
      en: |
        "I released version 2.0 and lost one replica. I tried again and lost another. So I rolled back, which always
        works. Not today!"

        Goal: all 4 replicas of `timecheck` run version 2.0.
      ko: |
        "2.0을 배포했더니 레플리카가 하나 없어졌습니다. 다시 했더니 둘이 없어졌습니다. 그래서 항상 통하던 롤백을
        눌렀는데, 오늘은 안 통합니다!"

        `timecheck` 레플리카 4개가 모두 2.0 버전으로 돌면 해결입니다.
    goal:
      - service: timecheck
        replicas: 4
        running: all
        say: {en: timecheck runs 4 replicas, ko: timecheck 레플리카 4개 실행}
      - all:
          - service: timecheck
            image: diamol/ch12-timecheck:2.0
          - tasks: 4
            service: timecheck
            image: diamol/ch12-timecheck:2.0
            state: running
        say: {en: all replicas run version 2.0, ko: 모두 2.0 버전}
    wrong:
      - when:
          - service: timecheck
            image: diamol/ch12-timecheck:v2.0
            running: 0
        say:
          en: |
            The remaining replicas have stopped, and new ones cannot start because the image does not exist. Undo, and
            read the errors of the rejected tasks.
          ko: |
            그나마 돌던 것까지 없어졌고 새로 뜨지도 않습니다. 모두 없는 이미지를 찾기 때문입니다. 되돌린 다음, 거부된
            태스크에 뭐라고 적혀 있는지 읽어 보세요.
        try:
          - docker service scale --detach timecheck=0
          - wait 10s
          - docker service scale --detach timecheck=4
      - when:
          - service: timecheck
            image: diamol/ch12-timecheck:1.0
        say:
          en: |
            The service is stable again, but on the old version. You still need to release the new one. How does this
            tag differ from the one that failed?
          ko: |
            옛 버전으로 드디어 조용해졌습니다. 이제 새 버전을 올려야 합니다. 있는 태그와 아까 요청한 태그는 무엇이
            다를까요?
        try:
          - docker service update --detach --image diamol/ch12-timecheck:1.0 timecheck
      - when:
          - service: timecheck
            since-begin: changed
            image: diamol/ch12-timecheck:v2.0
        say:
          en: |
            The image has not changed. A rollback restores the spec from before the last change, which was only a
            retry, so both specs have the same mistake. Set the image explicitly.
          ko: |
            여전히 같은 이미지입니다. 롤백은 마지막으로 바꾸기 직전으로 가는데, 마지막에 한 일이 "한 번 더"였습니다.
            똑같은 실수 둘 사이를 오가고 있습니다. 이미지를 직접 적어 주세요.
        try:
          - docker service rollback --detach timecheck
          - wait 10s
    hints:
      - en: The tasks are rejected, not failed. What does a node need to download before it can start a container?
        ko: 태스크가 실패한 게 아니라 거부(rejected)됐습니다. 컨테이너가 뜨기 전에 먼저 가져와야 하는 것이 있습니다.
      - en: |
          `docker service ps --no-trunc timecheck` reports "No such image". Compare that tag with the tag of the
          running tasks, `1.0`.
        ko: |
          `docker service ps --no-trunc timecheck`에 "No such image"라고 나옵니다. 그 태그를 잘 도는 쪽의 태그 `1.0`과
          비교해 보세요.
      - en: |
          The tag has no `v` prefix. Press `i` on the service, or run
          `docker service update --image diamol/ch12-timecheck:2.0 timecheck`.
        ko: |
          앞에 `v`가 없어야 합니다. 서비스에서 `i`를 누르거나,
          `docker service update --image diamol/ch12-timecheck:2.0 timecheck`를 쓰세요.
    solution:
      docker:
        - docker service update --detach --image diamol/ch12-timecheck:2.0 timecheck
      keys:
        - ":docker service update --image diamol/ch12-timecheck:2.0 timecheck<enter>"
        - <enter>
    explanation:
      en: |
        Swarm accepts any image name, and only a node finds out whether it exists. The first rejected task paused the
        update, which protected the other three. But each retry is a new update that costs another replica and
        overwrites the previous spec. After the second attempt, both specs had the `v`.

        To diagnose this, check each task's image in `docker service ps`. After a failed update, roll back or fix the
        cause instead of retrying.
      ko: |
        스웜은 이미지 이름을 뭐든 받아 줍니다. 정말 있는지는 노드가 가져와 봐야 압니다. 첫 태스크가 거부되자
        업데이트가 멈췄고 나머지 셋은 무사했습니다. 그런데 다시 시도하는 것도 하나의 변경이라 레플리카를 하나씩 더
        잃고, 스웜은 바로 앞의 것만 기억합니다. 두 번째부터는 바로 앞의 것도 `v2.0`이었던 것입니다.

        `docker service ps`에는 태스크마다 이미지가 나옵니다. 업데이트가 실패하면 먼저 되돌리거나 바로잡으세요. 그냥
        한 번 더 해 보지는 마세요.

question:
  text:
    en: |
      All four replicas run 2.0. Someone restarts them with `docker service update --force`, and then rolls back.
      Which version ends up running?
    ko: |
      넷 다 2.0으로 돌고 있습니다. 누군가 `docker service update --force`로 다시 시작하고, 궁금해서 롤백까지 눌러
      봅니다. 결국 어떤 버전이 돌까요?
  answers:
    - text: {en: "1.0", ko: "1.0"}
      reply:
        en: Swarm keeps only one previous spec, from before the last change, and that is no longer 1.0.
        ko: 예전에는 있었지만, 스웜은 마지막 변경 바로 앞의 것 하나만 간직합니다.
    - text: {en: "2.0", ko: "2.0"}
      right: true
      reply:
        en: The last change was the restart, and the service already ran 2.0 before that.
        ko: 마지막 변경은 재시작이었고, 그 앞도 이미 2.0이었습니다.
    - text: {en: "v2.0, which does not exist", ko: "없는 태그인 v2.0"}
      reply:
        en: That was the previous spec until the restart overwrote it.
        ko: 그 재시작만 없었다면 맞습니다. 재시작이 그걸 덮어썼습니다.
  then:
    - docker service update --detach --force timecheck
    - wait 30s
    - docker service rollback --detach timecheck
  outcome:
    - service: timecheck
      image: diamol/ch12-timecheck:2.0
      update: rollback_completed
      running: all
  explanation:
    en: |
      A rollback undoes the last change. It does not look for the last working version. If you need a specific
      version, set the image explicitly.
    ko: |
      롤백은 "마지막 변경 취소"이지 "잘 되던 때로 돌아가기"가 아닙니다. 원하는 버전이 있으면 이름을 적으세요.
