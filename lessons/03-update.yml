# Read a service's logs, update its image, and roll it back.
title:
  en: Logs, updates and rollbacks
  ko: 로그, 업데이트, 롤백
about:
  en: Debug a crash with logs, run a rolling update, and roll it back.
  ko: 로그로 서비스가 죽는 이유를 찾고, 새 버전을 차례차례 올렸다가 한 줄로 되돌립니다.
minutes: 12

start:
  nodes: 3
  images: |
    images:
      shop/greeter:
        note: Greets in English or Korean, and exits immediately for any other language.
        tags: ["1.0"]
        size: 12MB
        exits:
          # The first matching rule applies. With these two values, the program never exits.
          - {after: 10000h, code: 0, when: {LANGUAGE: en}}
          - {after: 10000h, code: 0, when: {LANGUAGE: ko}}
          - {after: 1s..1.5s, code: 2}
        logs:
          - start: 0s
            line: 'greeter: LANGUAGE is "{{.Env.LANGUAGE|-}}"; there are "en" and "ko"'
          - every: 5s..7s
            line: "greeter: {{choice hello|good to see you|안녕하세요|반가워요}}"
  do:
    - docker service create --detach --name timecheck --replicas 3 diamol/ch12-timecheck:1.0
    - docker service create --detach --name greeter --env LANGUAGE=klingon shop/greeter:1.0
    - wait 30s

steps:
  - name: logs
    text:
      en: |
        This swarm has two services, and `greeter` keeps crashing and restarting. To find out why, read its logs.
        `docker service logs greeter` shows the output of its containers on all nodes, and `--since 10s` limits it to
        recent lines. You can also press `l` on the service.

        Find the cause and fix it. The setting is an environment variable, which you change with
        `docker service update --env-add NAME=VALUE greeter`.
      ko: |
        서비스 두 개가 돌고 있어야 하는데, `greeter`는 죽고 다시 뜨기를 되풀이합니다. 이유는 스웜도 모릅니다.
        프로그램만 압니다. `docker service logs greeter`는 컨테이너가 어느 노드에 있었든 남긴 말을 모아 보여 줍니다.
        `--since 10s`를 붙이면 최근 것만 나오고, 서비스에서 `l`을 눌러도 됩니다.

        이유를 읽고 고쳐 보세요. 그 설정은 환경 변수이고, `docker service update --env-add 이름=값 greeter`로
        바꿉니다.
    goal:
      - service: greeter
        replicas: ">= 1"
        running: all
      - any:
          - {service: greeter, env: {LANGUAGE: en}}
          - {service: greeter, env: {LANGUAGE: ko}}
        say: {en: greeter has a supported setting, ko: 프로그램이 아는 설정값}
      - not: [{service: greeter, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: greeter}]
              - {service: greeter, since-begin: new}
        say:
          en: |
            You removed `greeter`, which causes downtime and deletes its history. Change the running service instead.
            Restart the step with `F2`, then `a`.
          ko: |
            `greeter` 서비스를 지웠습니다. 그러면 서비스가 중단되고 이력도 사라집니다. 실행 중인 서비스를 변경해야
            합니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker service rm greeter
          - docker service create --detach --name greeter --env LANGUAGE=en shop/greeter:1.0
          - wait 40s
      - when:
          - {service: greeter, replicas: 0}
        say:
          en: |
            `greeter` has 0 replicas, so it is not running. Scale it back up with `docker service scale greeter=1`.
          ko: |
            `greeter` 서비스는 레플리카가 0개라서 실행되지 않습니다. `docker service scale greeter=1` 명령으로 다시
            늘리세요.
        try:
          - docker service update --detach --env-add LANGUAGE=en greeter
          - docker service scale --detach greeter=0
          - wait 20s
      - when:
          - not: [{service: greeter, env: {LANGUAGE: klingon}}]
          - not: [{service: greeter, env: {LANGUAGE: en}}]
          - not: [{service: greeter, env: {LANGUAGE: ko}}]
        say:
          en: |
            `greeter` still crashes because it does not support that language either. The log shows the two supported
            values in quotes. Use one of them exactly as written.
          ko: |
            여전히 죽습니다. 이번 값도 모르는 언어입니다. 로그에 아는 언어 둘이 따옴표 안에 나옵니다. 거기 적힌 그대로
            써야 합니다.
        try:
          - docker service update --detach --env-add LANGUAGE=english greeter
      - when:
          - service: greeter
            replicas: ">= 2"
            env: {LANGUAGE: klingon}
        say:
          en: |
            Adding replicas only causes more crashes, because all replicas have the same setting. The log shows what
            is wrong with it.
          ko: |
            못 뜨는 프로그램은 늘려 봐야 더 자주 죽을 뿐입니다. 모두 같은 설정을 쓰기 때문입니다. 무엇이 문제인지는
            로그에 있습니다.
        try:
          - docker service scale --detach greeter=3
      - when:
          - service: greeter
            since-begin: changed
            env: {LANGUAGE: klingon}
        say:
          en: |
            You changed the service, but `LANGUAGE` still has the unsupported value. Variable names are
            case-sensitive, so use uppercase as in the log.
          ko: |
            서비스는 바뀌었지만, 로그가 불평하는 `LANGUAGE` 값은 그대로입니다. 이름은 로그에 나온 대로 대문자로 써야
            합니다.
        try:
          - docker service update --detach --env-add language=en greeter
    hints:
      - en: Type `:docker service logs greeter` and look for an unexpected value in quotes.
        ko: "`:docker service logs greeter`를 치고, 따옴표 안에서 엉뚱한 단어를 찾아보세요."
      - en: "`LANGUAGE` is `klingon`, but the program supports only `en` and `ko`."
        ko: "`LANGUAGE`가 `klingon`인데, 프로그램이 아는 것은 `en`과 `ko`뿐입니다."
      - en: Type `:docker service update --env-add LANGUAGE=en greeter`, then press Enter twice.
        ko: "`:docker service update --env-add LANGUAGE=ko greeter`를 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker service update --env-add LANGUAGE=en greeter
      keys:
        - l
        - wait 3s
        - <esc>
        - ":docker service update --env-add LANGUAGE=en greeter<enter>"
        - <enter>
    explanation:
      en: |
        A container's environment cannot change after it is created, so Swarm replaced the container.
        `docker service ps greeter` still lists the old tasks with their exit codes, and you can still read their
        logs. You can also set a variable by pressing `e` on a service in the dashboard.
      ko: |
        컨테이너의 설정은 만들 때 굳어집니다. 그래서 스웜은 새 값을 가진 컨테이너로 갈아 끼웠습니다. 죽은 것들도
        `docker service ps greeter`에 종료 코드와 함께 남아 있고, 로그도 아직 읽을 수 있습니다. 대시보드의 서비스에서
        `e`를 눌러도 변수를 바꿀 수 있습니다.

  - name: update
    text:
      en: |
        Version 2.0 of `timecheck` is available. You do not need to stop the old version. Set the new image with
        `docker service update --image IMAGE SERVICE`.

        Update all three replicas to `diamol/ch12-timecheck:2.0`, and press `z` on the service to watch the rollout.
        Afterward, `docker service inspect timecheck -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}'` prints the
        desired image, and the logs show which version is running.
      ko: |
        `timecheck` 2.0이 나왔습니다. 옛것을 직접 멈출 필요는 없습니다.
        `docker service update --image 이미지 서비스`로 이제 어떤 이미지를 원하는지만 말하세요.

        레플리카 셋을 모두 `diamol/ch12-timecheck:2.0`으로 올려 보세요. 하나씩 바뀌는 모습은 서비스에서 `z`를 누르면
        보입니다. 끝나면 `docker service inspect timecheck -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}'`로 원하는
        이미지가 무엇인지, 로그로는 정말 어떤 버전이 말하고 있는지 확인해 보세요.
    goal:
      - service: timecheck
        image: diamol/ch12-timecheck:2.0
        running: all
      - tasks: ">= 3"
        service: timecheck
        image: diamol/ch12-timecheck:2.0
        state: running
        say: {en: three containers run 2.0, ko: 2.0 컨테이너 셋}
      - not: [{service: timecheck, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: timecheck}]
              - {service: timecheck, since-begin: new}
        say:
          en: |
            You removed `timecheck`, which causes downtime and deletes its history. Change the running service
            instead. Restart the step with `F2`, then `a`.
          ko: |
            `timecheck` 서비스를 지웠습니다. 그러면 서비스가 중단되고 이력도 사라집니다. 실행 중인 서비스를 변경해야
            합니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker service rm timecheck
          - docker service create --detach --name timecheck --replicas 3 diamol/ch12-timecheck:2.0
          - wait 40s
      - when:
          - service: timecheck
            update: paused
        say:
          en: |
            The update is paused because the image cannot be pulled, so the first new container never started. The
            other replicas still run the old version. Update the image again with the tag `2.0`.
          ko: |
            업데이트가 멈췄습니다. 그런 이미지는 어느 노드도 받을 수 없어서 첫 번째 새 컨테이너가 뜨지 못했습니다.
            나머지는 옛 버전으로 잘 돌고 있습니다. 태그를 `2.0`으로 해서 이미지를 다시 지정하세요.
        try:
          - docker service update --detach --image diamol/ch12-timecheck:v2 timecheck
      - when:
          - services: ">= 1"
            image: diamol/ch12-timecheck:2.0
            since-begin: new
          - service: timecheck
            image: diamol/ch12-timecheck:1.0
        say:
          en: |
            You created a second service with 2.0, and `timecheck` still runs 1.0. Update the existing service
            instead, so that its clients can keep using the same name.
          ko: |
            서비스가 둘이 되었습니다. 새것은 2.0이지만 `timecheck`는 아직 1.0입니다. 있던 서비스를 업데이트하세요.
            그래야 이름도 쓰는 사람도 그대로 이어집니다.
        try:
          - docker service create --detach --name timecheck2 diamol/ch12-timecheck:2.0
    hints:
      - en: Change only the image. The name and the number of replicas stay the same.
        ko: 바뀌는 것은 이미지뿐입니다. 이름도 레플리카 수도 그대로입니다.
      - en: The service name is the last argument, after the image.
        ko: 이미지 다음, 맨 끝에 서비스 이름이 옵니다.
      - en: Type `:docker service update --image diamol/ch12-timecheck:2.0 timecheck`, then press Enter twice.
        ko: "`:docker service update --image diamol/ch12-timecheck:2.0 timecheck`를 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker service update --image diamol/ch12-timecheck:2.0 timecheck
      keys:
        - ":docker service update --image diamol/ch12-timecheck:2.0 timecheck<enter>"
        - <enter>
        - <esc>
        - <down>
        - z
    explanation:
      en: |
        This is a rolling update. By default, Swarm stops one container and starts its replacement before moving to
        the next. The other replicas stay available, and both versions run for a while. `docker service ps timecheck`
        shows the task history. You can also change the image by pressing `i` on a service in the dashboard.
      ko: |
        이것이 롤링 업데이트입니다. 기본적으로 스웜은 컨테이너 하나를 멈추고 새것을 띄운 다음에 다음 차례로
        넘어갑니다. 나머지 레플리카는 계속 응답하고, 잠깐은 두 버전이 함께 실행됩니다. 과정은
        `docker service ps timecheck`에 남습니다. 대시보드의 서비스에서 `i`를 눌러도 이미지를 바꿀 수 있습니다.

  - name: rollback
    text:
      en: |
        Users report a bug in 2.0. Swarm keeps the previous service spec, so you do not need to look up the old
        version. `docker service rollback timecheck` restores that spec. You may also see the older form,
        `docker service update --rollback timecheck`. The shortcut is `^l` on the service.

        Roll all three replicas of `timecheck` back to 1.0.
      ko: |
        2.0에 실수가 있다는 연락이 왔습니다. 전에 무엇이 돌았는지 외울 필요는 없습니다. 스웜이 바로 전 정의를 갖고
        있습니다. `docker service rollback timecheck`로 돌아갑니다. 예전 방식인
        `docker service update --rollback timecheck`도 자주 보게 될 것입니다. 콘솔에서는 서비스에서 `^l`입니다.

        `timecheck` 레플리카 셋을 모두 1.0으로 되돌리세요.
    goal:
      - service: timecheck
        image: diamol/ch12-timecheck:1.0
        running: all
      - tasks: ">= 3"
        service: timecheck
        image: diamol/ch12-timecheck:1.0
        state: running
        say: {en: three containers run 1.0, ko: 1.0 컨테이너 셋}
      - not: [{service: timecheck, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: timecheck}]
              - {service: timecheck, since-begin: new}
        say:
          en: |
            You removed `timecheck`, which causes downtime and deletes its history. Change the running service
            instead. Restart the step with `F2`, then `a`.
          ko: |
            `timecheck` 서비스를 지웠습니다. 그러면 서비스가 중단되고 이력도 사라집니다. 실행 중인 서비스를 변경해야
            합니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker service rm timecheck
          - docker service create --detach --name timecheck --replicas 3 diamol/ch12-timecheck:1.0
          - wait 40s
      - when:
          - service: timecheck
            image: diamol/ch12-timecheck:2.0
            update: rollback_completed
        say:
          en: |
            The service rolled back, but not to 1.0. Swarm keeps only the spec from before your last change, and you
            made another change after the update. Set the image explicitly:
            `docker service update --image diamol/ch12-timecheck:1.0 timecheck`.
          ko: |
            되돌아가긴 했는데 1.0은 아닙니다. 스웜은 마지막 변경 바로 전의 정의 하나만 기억하는데, 그사이에 다른 것을
            바꾸셨습니다. 이럴 때는 원하는 것을 직접 말하세요.
            `docker service update --image diamol/ch12-timecheck:1.0 timecheck`
        try:
          - docker service scale --detach timecheck=4
          - wait 10s
          - docker service rollback --detach timecheck
    hints:
      - en: You do not need to specify an image or version. Swarm has stored the previous spec.
        ko: 이미지도 버전도 쓸 필요가 없습니다. 스웜이 알고 있습니다.
      - en: On the dashboard, select `timecheck` and press `^l` (Ctrl+L).
        ko: 대시보드에서 `timecheck`로 내려가 `^l`, 곧 컨트롤과 L을 함께 누르세요.
      - en: Or type `:docker service rollback timecheck`, then press Enter twice.
        ko: "`:docker service rollback timecheck`를 쓰고 엔터를 두 번 눌러도 됩니다."
    solution:
      docker:
        - docker service rollback timecheck
      keys:
        - wait 6s
        - <down>
        - ^l
        - <enter>
        - z
    explanation:
      en: |
        A rollback is also a rolling update, one replica at a time. It restores the whole spec, not just the image.
        Swarm keeps only one previous spec, so a second rollback would return the service to 2.0.
      ko: |
        돌아가는 길도 롤링 업데이트라서 하나씩 바뀝니다. 기억하는 정의는 하나뿐이라, 롤백을 두 번 하면 다시 2.0이
        됩니다. 그리고 이미지만이 아니라 서비스 정의 전체가 돌아옵니다.
    outcomes:
      - when:
          - not: [{service: timecheck, update: rollback_started}]
          - not: [{service: timecheck, update: rollback_completed}]
        say:
          en: |
            An ordinary update returned the service to 1.0. Setting the image works if you know the old version, but
            it restores no other settings. `docker service rollback` restores the whole previous spec. Swarm keeps
            only one previous spec.
          ko: |
            일반 업데이트로 서비스가 1.0으로 돌아왔습니다. 이전 버전을 안다면 이미지를 지정해도 되지만, 다른 설정은
            복원되지 않습니다. `docker service rollback`은 이전 정의 전체를 복원합니다. 스웜은 이전 정의를 하나만
            보관합니다.
        try:
          - docker service update --detach --image diamol/ch12-timecheck:1.0 timecheck

question:
  text:
    en: |
      Three replicas of 1.0 are running. Someone updates `timecheck` to version 3.0, which does not exist yet. What is
      running a minute later?
    ko: |
      누군가 `timecheck`를 3.0으로 업데이트합니다. 그런데 3.0은 아직 만들지도 않았습니다. 지금은 1.0 셋이 돌고
      있습니다. 1분 뒤에는 무엇이 돌고 있을까요?
  answers:
    - text: {en: "Nothing, because all three were replaced", ko: 아무것도 돌지 않습니다. 셋 다 바뀌었으니까}
      reply:
        en: Swarm replaces replicas one at a time, and the first failure pauses the update.
        ko: 한 번에 하나씩 바꾸고, 처음 실패하는 순간 멈춥니다.
    - text: {en: "Three replicas of 1.0, after an automatic rollback", ko: 1.0 셋. 스웜이 알아서 되돌립니다}
      reply:
        en: Automatic rollback must be enabled, as described in lesson 11. By default, a failed update pauses.
        ko: 서비스에 그렇게 정해 두었다면 맞습니다. 11과에서 해 볼 것입니다. 따로 정하지 않으면 그 자리에서 멈추기만 합니다.
    - text: {en: Two replicas of 1.0, ko: 1.0 둘}
      right: true
      reply:
        en: Swarm stopped one replica, its replacement cannot start, and the update pauses.
        ko: 하나를 멈춰 자리를 냈는데 후임이 뜨지 못하니, 업데이트가 거기서 멈춥니다.
  then:
    - docker service update --detach --image diamol/ch12-timecheck:3.0 timecheck
  outcome:
    - service: timecheck
      update: paused
    - tasks: 2
      service: timecheck
      image: diamol/ch12-timecheck:1.0
      state: running
      say: {en: two containers run 1.0, ko: 1.0 컨테이너 둘}
  explanation:
    en: |
      `docker service ls` shows `2/3`, and `docker service ps timecheck` shows the reason: `No such image`. Your users
      were not affected. To recover, run `docker service rollback timecheck`.
    ko: |
      `docker service ls`에는 `2/3`, `docker service ps timecheck`에는 그 이유가 `No such image`라고 나옵니다. 쓰는
      사람들은 아무것도 눈치채지 못했습니다. 빠져나오는 한 줄은 이미 알고 있습니다.
      `docker service rollback timecheck`입니다.
