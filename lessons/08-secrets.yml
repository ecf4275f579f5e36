# Give a service a password that only its containers can read, then rotate it.
title:
  en: Secrets
  ko: 비밀 값
about:
  en: Give a password only to the containers that need it, then rotate it.
  ko: 필요한 컨테이너만 읽을 수 있게 비밀번호를 맡기고, 끊김 없이 새것으로 바꿉니다.
minutes: 10
knows:
  - docker stack deploy -c
  - docker stack rm
  - docker stack ps
  - docker config inspect --pretty
  - docker config rm
  - docker service update

start:
  nodes: 1
  do:
    - docker config create todo-list-config todo-list/configs/config.json
    - docker stack deploy -c todo-list/v3.yml todo
    - wait 20s
  files:
    todo-list/v3.yml: {from: ../stacks/todo-list/v3.yml}
    todo-list/v4.yml: {from: ../stacks/todo-list/v4.yml}
    todo-list/configs/config.json: {from: ../stacks/todo-list/configs/config.json}
    todo-list/secrets/secrets.json: {from: ../stacks/todo-list/secrets/secrets.json}
    todo-list/secrets/secrets-noon.json: |
      {
        "ConnectionStrings": {
          "ToDoDb": "Server=todo-db;Database=todo;User Id=postgres;Password=good-from-noon-on;"
        }
      }

steps:
  - name: store
    text:
      en: |
        The to-do app will soon use a database, so it needs a password. Anyone with access to the swarm can read a
        config. A secret works like a config, but it can be read only inside the containers that are granted access.

        Store `todo-list/secrets/secrets.json` as `todo-list-secret`. The command is similar to the one for configs:
        `docker secret create NAME FILE`.
      ko: |
        할 일 목록이 곧 데이터베이스를 쓰게 되어 비밀번호가 필요합니다. 컨피그 객체에 넣으면 누구나 읽을 수 있습니다.
        비밀 값은 컨피그 객체와 똑같은데 문이 잠겨 있습니다. 한번 넣으면, 허락받은 컨테이너 안에서만 다시 볼 수 있습니다.

        `todo-list/secrets/secrets.json`을 `todo-list-secret`이라는 이름으로 맡기세요. 한 단어만 빼면 아는 명령입니다.
        `docker secret create 이름 파일`입니다.
    goal:
      - secret: todo-list-secret
    wrong:
      - when:
          - configs: ">= 1"
            contains: "*Password=*"
        say:
          en: |
            You created a config, so `docker config inspect --pretty` shows the password in plain text. Remove it with
            `docker config rm`, and use `docker secret create`. In production, you would also change the password,
            because someone may have seen it.
          ko: |
            비밀 값이 아니라 컨피그 객체를 만들었습니다. `docker config inspect --pretty`만 쳐도 비밀번호가 보입니다.
            `docker config rm`으로 지우고 `docker secret create`로 다시 맡기세요. 실무였다면 이미 새어 나간 셈 치고
            비밀번호부터 바꿔야 합니다.
        try:
          - docker config create todo-list-secret todo-list/secrets/secrets.json
      - when:
          - secrets: ">= 1"
          - not: [{secret: todo-list-secret}]
        say:
          en: |
            You stored the secret under a name that the stack file does not use. Store it again as `todo-list-secret`.
            You can keep the other secret.
          ko: |
            잘 맡겼는데 이름이 다릅니다. 스택 파일은 `todo-list-secret`을 찾습니다. 그 이름으로 한 번 더 맡기세요.
            지금 것은 그냥 두어도 됩니다.
        try:
          - docker secret create secrets.json todo-list/secrets/secrets.json
    hints:
      - en: Use the command that creates a config, but change the resource type.
        ko: 컨피그 객체를 맡길 때 쓴 명령을 떠올려 보세요. 종류만 바꾸면 됩니다.
      - en: Press `:` and start with `docker secret create todo-list-secret`.
        ko: "`:`를 누르고 `docker secret create todo-list-secret`으로 시작하세요."
      - en: Add the file, `todo-list/secrets/secrets.json`, then press Enter twice.
        ko: "그 뒤에 파일 `todo-list/secrets/secrets.json`을 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker secret create todo-list-secret todo-list/secrets/secrets.json
      keys:
        - ":docker secret create todo-list-secret todo-list/secrets/secrets.json<enter>"
        - <enter>
    explanation:
      en: |
        Try to read the secret with `docker secret inspect --pretty todo-list-secret`. It shows only metadata, such as
        the name and creation time, even to you. The managers store the content encrypted. In production, save the
        password in a password manager, then delete the unprotected file.
      ko: |
        이제 읽어 보세요. `docker secret inspect --pretty todo-list-secret`은 이름과 만든 때만 알려 줍니다. 맡긴
        본인도 내용을 다시 볼 수 없습니다. 매니저는 암호화해서 보관합니다. 실무에서는 비밀번호를 비밀번호 관리자에
        보관한 다음, 보호되지 않는 원본 파일을 지우세요.

  - name: use
    text:
      en: |
        A container can read a secret only if its service refers to it. `todo-list/v4.yml` mounts the secret at
        `/app/config/secrets.json`, next to the config.

        Deploy that file to the stack `todo`. Run `docker stack ps todo` to see the old container replaced by one that
        has the password.
      ko: |
        비밀 값은 서비스가 달라고 해야 그 컨테이너에 들어갑니다. `todo-list/v4.yml`이 그렇게 합니다. 컨피그 객체 옆,
        `/app/config/secrets.json`에 넣어 달라고 적혀 있습니다.

        이 파일을 `todo` 스택에 배포하세요. `docker stack ps todo`를 보면 예전 컨테이너가 물러나고, 비밀번호를 받은 새
        컨테이너가 들어섭니다.
    goal:
      - service: todo_todo-web
        secrets: ["todo-list-secret:/app/config/secrets.json"]
        replicas: ">= 1"
        updated: all
        say: {en: the app runs with todo-list-secret, ko: todo-list-secret을 받아 실행 중}
    wrong:
      - when:
          - {service: todo_todo-web, replicas: 0}
        say:
          en: |
            `todo_todo-web` has 0 replicas, so it is not running. Scale it back up with
            `docker service scale todo_todo-web=1`.
          ko: |
            `todo_todo-web` 서비스는 레플리카가 0개라서 실행되지 않습니다. `docker service scale todo_todo-web=1`
            명령으로 다시 늘리세요.
        try:
          - docker stack deploy -c todo-list/v4.yml todo
          - docker service scale --detach todo_todo-web=0
          - wait 20s
      - when:
          - service: todo_todo-web
            env: {ConnectionStrings__ToDoDb: ""}
        say:
          en: |
            The app can read the password from its environment, but so can anyone who runs
            `docker service inspect todo_todo-web`. Environment variables also tend to leak into logs. Deploy
            `v4.yml`, which does not set the variable and so removes it.
          ko: |
            환경 변수로 넣어도 앱은 잘 읽습니다. 그런데 `docker service inspect todo_todo-web`을 치는 사람도 다 읽을
            수 있고, 로그에 찍히는 일도 흔합니다. `v4.yml`을 배포하세요. 파일에 없는 변수라 함께 사라집니다.
        try:
          - docker service update --detach --env-add "ConnectionStrings__ToDoDb=Server=todo-db;Password=for-practice-only" todo_todo-web
      - when:
          - not: [{service: todo_todo-web}]
        say:
          en: |
            You removed the service, but the secret still exists because it is not part of the stack. You can deploy
            `v4.yml` right away.
          ko: |
            서비스가 사라졌습니다. 비밀 값은 그대로 있습니다. 스택이 아니라 스웜이 갖고 있기 때문입니다. 바로
            `v4.yml`을 배포하면 됩니다.
        try:
          - docker stack rm todo
      - when:
          - {service: todo_todo-web, secrets: [todo-list-secret]}
          - not: [{service: todo_todo-web, secrets: ["todo-list-secret:/app/config/secrets.json"]}]
        say:
          en: |
            The secret is not mounted at `/app/config/secrets.json`, so the app does not read it. Deploy `v4.yml`,
            which sets that path.
          ko: |
            비밀 값이 `/app/config/secrets.json`에 마운트되지 않아서 앱이 읽지 않습니다. 그 경로가 지정된 `v4.yml`을
            배포하세요.
        try:
          - docker service update --detach --secret-add todo-list-secret todo_todo-web
          - wait 20s
    hints:
      - en: Use the same command as for every other version of this stack.
        ko: 이 스택을 새 버전으로 바꿀 때마다 쓰던 그 명령입니다.
      - en: Type `docker stack deploy -c`, then the file, then `todo`.
        ko: "`docker stack deploy -c` 다음에 파일, 그다음에 `todo`입니다."
      - en: Type `:docker stack deploy -c todo-list/v4.yml todo`, then press Enter three times.
        ko: "`:docker stack deploy -c todo-list/v4.yml todo`를 쓰고 엔터를 세 번 누르세요."
    solution:
      docker:
        - docker stack deploy -c todo-list/v4.yml todo
      keys:
        - ":docker stack deploy -c todo-list/v4.yml todo<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        Inside the container, the secret is plain text, as `docker exec $(docker ps -lq) cat /app/config/secrets.json`
        shows. The file is kept in memory, never on disk, and only on nodes that run the service. Anyone who can run
        `exec` can read it, so restrict that access.
      ko: |
        컨테이너 안에서는 잠금이 풀려 있습니다. `docker exec $(docker ps -lq) cat /app/config/secrets.json`을 치면
        비밀번호가 그대로 나옵니다. 이 파일은 디스크가 아니라 메모리에만 있고, 그 컨테이너가 도는 노드에만 전달됩니다.
        그러니 `exec`를 할 수 있는 사람을 잘 가려야 합니다.

  - name: rotate
    text:
      en: |
        The database password changes at noon. The new one is in `todo-list/secrets/secrets-noon.json`. Secrets are
        immutable, like configs, so store it as `todo-list-secret-2`.

        Then swap the secrets in a single `docker service update`. `--secret-rm NAME` removes the old one, and
        `--secret-add source=NAME,target=PATH` adds the new one. Keep the path `/app/config/secrets.json`, which is
        where the app reads it.
      ko: |
        정오에 데이터베이스 비밀번호가 바뀝니다. 새 비밀번호는 `todo-list/secrets/secrets-noon.json`에 있습니다.
        컨피그 객체처럼 새 이름으로 맡기세요. `todo-list-secret-2`로 하세요.

        그다음 `docker service update` 한 줄로 바꿔 끼웁니다. `--secret-rm 이름`이 예전 것을 빼고,
        `--secret-add source=이름,target=경로`가 새것을 넣습니다. 앱이 찾는 경로 `/app/config/secrets.json`은 그대로
        두어야 합니다.
    goal:
      - service: todo_todo-web
        replicas: ">= 1"
        secrets: ["todo-list-secret-2:/app/config/secrets.json"]
        updated: all
        say: {en: the app has todo-list-secret-2 at the same path, ko: 같은 경로에 todo-list-secret-2를 받아 실행 중}
      - not: [{service: todo_todo-web, secrets: [todo-list-secret]}]
        say: {en: the app no longer uses the old secret, ko: 예전 비밀 값은 빠짐}
      - not: [{service: todo_todo-web, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - any:
              - not: [{service: todo_todo-web}]
              - {service: todo_todo-web, since-begin: new}
        say:
          en: |
            You removed `todo_todo-web`, which causes downtime and deletes its history. Change the running service
            instead. Restart the step with `F2`, then `a`.
          ko: |
            `todo_todo-web` 서비스를 지웠습니다. 그러면 서비스가 중단되고 이력도 사라집니다. 실행 중인 서비스를
            변경해야 합니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker stack rm todo
          - wait 20s
          - docker stack deploy -c todo-list/v4.yml todo
          - docker secret create todo-list-secret-2 todo-list/secrets/secrets-noon.json
          - docker service update --detach --secret-rm todo-list-secret --secret-add source=todo-list-secret-2,target=/app/config/secrets.json todo_todo-web
          - wait 40s
      - when:
          - {service: todo_todo-web, replicas: 0}
        say:
          en: |
            `todo_todo-web` has 0 replicas, so it is not running. Scale it back up with
            `docker service scale todo_todo-web=1`.
          ko: |
            `todo_todo-web` 서비스는 레플리카가 0개라서 실행되지 않습니다. `docker service scale todo_todo-web=1`
            명령으로 다시 늘리세요.
        try:
          - docker secret create todo-list-secret-2 todo-list/secrets/secrets-noon.json
          - docker service update --detach --secret-rm todo-list-secret --secret-add source=todo-list-secret-2,target=/app/config/secrets.json todo_todo-web
          - docker service scale --detach todo_todo-web=0
          - wait 20s
      - when:
          - refused: "*conflicting target*"
        say:
          en: |
            The old secret is still mounted at that path, and two secrets cannot share a path. Remove it in the same
            command with `--secret-rm todo-list-secret`.
          ko: |
            그 경로에는 예전 비밀 값이 아직 있습니다. 한 자리에 파일 둘을 놓을 수는 없습니다. 같은 줄에
            `--secret-rm todo-list-secret`도 붙이세요.
        try:
          - docker secret create todo-list-secret-2 todo-list/secrets/secrets-noon.json
          - docker service update --secret-add source=todo-list-secret-2,target=/app/config/secrets.json todo_todo-web
      - when:
          - service: todo_todo-web
            secrets: [todo-list-secret-2]
          - not: [{service: todo_todo-web, secrets: [todo-list-secret]}]
          - not: [{service: todo_todo-web, secrets: ["todo-list-secret-2:/app/config/secrets.json"]}]
        say:
          en: |
            The app cannot find the new secret. Without `target=`, it is mounted at `/run/secrets/todo-list-secret-2`.
            Remove it and add it again in one command, with `target=/app/config/secrets.json`.
          ko: |
            새 비밀 값이 들어갔지만 앱이 찾는 곳이 아닙니다. `target=`이 없으면 `/run/secrets/todo-list-secret-2`에
            놓입니다. `target=/app/config/secrets.json`을 붙여, 한 줄에서 뺐다가 다시 넣으세요.
        try:
          - docker secret create todo-list-secret-2 todo-list/secrets/secrets-noon.json
          - docker service update --detach --secret-rm todo-list-secret --secret-add todo-list-secret-2 todo_todo-web
      - when:
          - service: todo_todo-web
            secrets: [todo-list-secret, todo-list-secret-2]
        say:
          en: |
            The container now has both secrets, but the app still reads the old one. The new one is mounted at
            `/run/secrets/todo-list-secret-2`. Remove the old secret, and use `target=` to mount the new one at its
            path.
          ko: |
            둘 다 들어갔는데, 앱은 여전히 예전 것을 읽습니다. 앱이 보는 경로에 예전 것이 그대로 있기 때문입니다.
            새것은 `/run/secrets/todo-list-secret-2`에 놓였습니다. 예전 것을 빼고, `target=`으로 새것을 그 자리에
            넣으세요.
        try:
          - docker secret create todo-list-secret-2 todo-list/secrets/secrets-noon.json
          - docker service update --detach --secret-add todo-list-secret-2 todo_todo-web
      - when:
          - service: todo_todo-web
          - not: [{service: todo_todo-web, secrets: ["todo-list-secret*"]}]
        say:
          en: |
            You removed the old secret without adding the new one, so the container has no password. Add
            `todo-list-secret-2`. To avoid this gap, use both flags in one command.
          ko: |
            예전 것만 빠지고 새것이 없어서, 지금 컨테이너에는 비밀번호가 아예 없습니다. `todo-list-secret-2`를 넣으세요. 두
            옵션을 한 줄에 쓰면 이런 틈이 생기지 않습니다.
        try:
          - docker service update --detach --secret-rm todo-list-secret todo_todo-web
    hints:
      - en: You need two commands. The first creates the new secret and does not affect the service.
        ko: 명령은 두 개입니다. 첫 번째는 새 비밀 값을 만들 뿐, 아직 아무것도 바꾸지 않습니다.
      - en: After `docker secret create todo-list-secret-2`, update the service. Put both flags before the service name.
        ko: "`docker secret create todo-list-secret-2`로 만든 다음 업데이트합니다. 두 옵션은 서비스 이름 앞에 나란히 쓰세요."
      - en: |
          `docker service update --secret-rm todo-list-secret --secret-add
          source=todo-list-secret-2,target=/app/config/secrets.json todo_todo-web`
        ko: |
          `docker service update --secret-rm todo-list-secret --secret-add
          source=todo-list-secret-2,target=/app/config/secrets.json todo_todo-web`
    solution:
      docker:
        - docker secret create todo-list-secret-2 todo-list/secrets/secrets-noon.json
        - docker service update --secret-rm todo-list-secret --secret-add source=todo-list-secret-2,target=/app/config/secrets.json todo_todo-web
      keys:
        - ":docker secret create todo-list-secret-2 todo-list/secrets/secrets-noon.json<enter>"
        - <enter>
        - ":docker service update --secret-rm todo-list-secret --secret-add source=todo-list-secret-2,target=/app/config/secrets.json todo_todo-web<enter>"
        - <enter>
    explanation:
      en: |
        The app needed no changes, because the new container has the new password at the same path. By default, an
        update briefly stops an app that has one replica. With several, the app stays available. Old passwords can
        still be stolen, so remove them with `docker secret rm` once you no longer need to roll back.
      ko: |
        앱은 눈치채지 못합니다. 경로는 그대로이고 비밀번호와 컨테이너만 새것이기 때문입니다. 기본 설정에서는
        레플리카가 하나인 앱이 업데이트 중에 잠깐 멈춥니다. 여러 개라면 계속 응답합니다. 예전 비밀번호는 남아 있으면
        언젠가 새기 마련이니, 되돌릴 일이 없어지면 `docker secret rm`으로 마무리하세요.

question:
  text:
    en: |
      A week later, a colleague redeploys the stack from the shared file with
      `docker stack deploy -c todo-list/v4.yml todo`. Which password does the app use afterward?
    ko: |
      일주일 뒤 동료가 함께 쓰는 파일로 스택을 다시 배포합니다. `docker stack deploy -c todo-list/v4.yml todo`입니다.
      이제 페이지는 어느 비밀번호를 쓸까요?
  answers:
    - text: {en: "The new one, because the file has not changed", ko: 새 비밀번호. 파일이 바뀌지 않았기 때문입니다.}
      reply:
        en: The file has not changed, but the service has. Swarm compares the file with the current service.
        ko: 파일은 그대로지만 서비스가 바뀌었습니다. 스웜은 파일을 지금의 서비스와 비교합니다.
    - text: {en: The old one, ko: 예전 비밀번호.}
      right: true
      reply:
        en: "`v4.yml` still refers to `todo-list-secret`, and a deployment makes the service match the file."
        ko: "`v4.yml`에는 아직 `todo-list-secret`이라고 적혀 있고, 배포하면 서비스가 파일대로 바뀝니다."
    - text: {en: Both, ko: 둘 다.}
      reply:
        en: A deployment does not merge with the current settings. It makes the service match the file.
        ko: 배포는 있던 것에 더하는 일이 아닙니다. 서비스가 파일에 적힌 그대로 바뀝니다.
  then:
    - docker stack deploy -c todo-list/v4.yml todo
  outcome:
    - service: todo_todo-web
      secrets: [todo-list-secret]
      running: all
    - not: [{service: todo_todo-web, secrets: [todo-list-secret-2]}]
      say: {en: the app no longer uses the new secret, ko: 새 비밀 값은 빠짐}
  explanation:
    en: |
      The database would now reject the app's password. Add manual changes to the stack file right away. Otherwise, a
      later deployment reverts them when no one remembers them.
    ko: |
      그러면 데이터베이스가 접속을 거부할 것입니다. 손으로 바꾼 것은 그날 파일에도 적으세요. 안 그러면 다들 잊을 때쯤
      다음 배포가 조용히 되돌려 놓습니다.
