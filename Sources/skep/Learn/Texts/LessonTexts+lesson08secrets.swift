// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson08secrets = [
        "lessons/08-secrets.yml": ###"""
# Passwords: how a program gets one that nobody can read back, and how it is changed.
title:
  en: Secrets
  ko: 시크릿
about:
  en: A password that only the right container can read, and how it is exchanged without a gap.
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
        The to-do list will soon keep its items in a database, and needs the password for it. In a config
        everybody could read that. A secret is the same thing with the door closed: a file goes in, and comes
        out again only inside of containers that were given it.

        Store `todo-list/secrets/secrets.json` as `todo-list-secret`. You know the command already, but for one
        word: `docker secret create NAME FILE`.
      ko: |
        할 일 목록이 곧 데이터베이스를 쓰게 되어 비밀번호가 필요합니다. 컨피그에 넣으면 누구나 읽을 수 있지요. 시크릿은
        컨피그와 똑같은데 문이 잠겨 있습니다. 한번 넣으면, 허락받은 컨테이너 안에서만 다시 볼 수 있어요.

        `todo-list/secrets/secrets.json`을 `todo-list-secret`이라는 이름으로 맡기세요. 한 단어만 빼면 아는 명령입니다.
        `docker secret create 이름 파일`이에요.
    goal:
      - secret: todo-list-secret
    wrong:
      - when:
          - configs: ">= 1"
            contains: "*Password=*"
        say:
          en: |
            That made a config, and the password lies open in it: `docker config inspect --pretty` prints it.
            Take it away with `docker config rm`, and use `docker secret create`. In real life this password would
            be spent now: somebody may have seen it.
          ko: |
            시크릿이 아니라 컨피그를 만들었네요. `docker config inspect --pretty`만 쳐도 비밀번호가 보입니다.
            `docker config rm`으로 지우고 `docker secret create`로 다시 맡기세요. 실무였다면 이미 새어 나간 셈 치고 비밀번호부터 바꿔야
            합니다.
        try:
          - docker config create todo-list-secret todo-list/secrets/secrets.json
      - when:
          - secrets: ">= 1"
          - not: [{secret: todo-list-secret}]
        say:
          en: |
            The secret is stored, but under another name than the stack file will ask for. Store it once more as
            `todo-list-secret`; the other one may stay.
          ko: |
            잘 맡겼는데 이름이 다르네요. 스택 파일은 `todo-list-secret`을 찾습니다. 그 이름으로 한 번 더 맡기세요. 지금 것은
            그냥 두어도 됩니다.
        try:
          - docker secret create secrets.json todo-list/secrets/secrets.json
    hints:
      - en: Think of how you stored a config, and change what kind of thing it is.
        ko: 컨피그를 맡길 때 쓴 명령을 떠올려 보세요. 종류만 바꾸면 됩니다.
      - en: "Press `:` and begin with `docker secret create todo-list-secret`."
        ko: "`:`를 누르고 `docker secret create todo-list-secret`으로 시작하세요."
      - en: "Then the file, `todo-list/secrets/secrets.json`, and enter twice."
        ko: "그 뒤에 파일 `todo-list/secrets/secrets.json`을 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker secret create todo-list-secret todo-list/secrets/secrets.json
      keys:
        - ":docker secret create todo-list-secret todo-list/secrets/secrets.json<enter>"
        - <enter>
    explanation:
      en: |
        Now try to read it: `docker secret inspect --pretty todo-list-secret` tells its name and its age, and
        that is all. You, who stored it, cannot read it back either. The managers keep it encrypted. At work
        delete your file afterwards, or the best lock is of no use.
      ko: |
        이제 읽어 보세요. `docker secret inspect --pretty todo-list-secret`은 이름과 만든 때만 알려 줍니다. 맡긴 본인도
        내용을 다시 볼 수 없어요. 매니저는 암호화해서 보관합니다. 실무에서는 원본 파일도 지우세요. 옆에 그대로 두면 잠가 둔
        보람이 없으니까요.

  - name: use
    text:
      en: |
        A container sees a secret only if its service asks for it. `todo-list/v4.yml` does, and puts it at
        `/app/config/secrets.json`, beside the config.

        Deploy it over the stack `todo`. `docker stack ps todo` shows how the old container makes way for one
        that has the password.
      ko: |
        시크릿은 서비스가 달라고 해야 그 컨테이너에 들어갑니다. `todo-list/v4.yml`이 그렇게 하지요. 컨피그 옆,
        `/app/config/secrets.json`에 넣어 달라고 적혀 있습니다.

        이 파일을 `todo` 스택에 배포하세요. `docker stack ps todo`를 보면 예전 컨테이너가 물러나고, 비밀번호를 받은 새
        컨테이너가 들어섭니다.
    goal:
      - service: todo_todo-web
        secrets: [todo-list-secret]
        updated: all
        say: {en: the page runs with todo-list-secret, ko: todo-list-secret을 받아 실행 중}
    wrong:
      - when:
          - service: todo_todo-web
            env: {ConnectionStrings__ToDoDb: ""}
        say:
          en: |
            The program would find the password in its environment, true. But so does everybody who types
            `docker service inspect todo_todo-web`, and it likes to end up in logs. Deploy `v4.yml`: the variable
            goes, since the file does not have it.
          ko: |
            환경 변수로 넣어도 앱은 잘 읽습니다. 그런데 `docker service inspect todo_todo-web`을 치는 사람도 다 읽을 수 있고,
            로그에 찍히는 일도 흔해요. `v4.yml`을 배포하세요. 파일에 없는 변수라 함께 사라집니다.
        try:
          - docker service update --detach --env-add "ConnectionStrings__ToDoDb=Server=todo-db;Password=for-practice-only" todo_todo-web
      - when:
          - not: [{service: todo_todo-web}]
        say:
          en: |
            The service is gone. The secret is not: it belongs to the swarm, not to the stack. So `v4.yml` finds
            it, and you can deploy right away.
          ko: |
            서비스가 사라졌네요. 시크릿은 그대로 있습니다. 스택이 아니라 스웜이 갖고 있으니까요. 바로 `v4.yml`을 배포하면
            됩니다.
        try:
          - docker stack rm todo
    hints:
      - en: The same command as for every version of this stack.
        ko: 이 스택을 새 버전으로 바꿀 때마다 쓰던 그 명령입니다.
      - en: "`docker stack deploy -c`, then the file, then `todo`."
        ko: "`docker stack deploy -c` 다음에 파일, 그다음에 `todo`입니다."
      - en: "Type `:docker stack deploy -c todo-list/v4.yml todo`, then enter three times."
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
        In there the door is open: `docker exec $(docker ps -lq) cat /app/config/secrets.json` shows the
        password in plain words. The file lies in the container's memory, never on a disk, and only on nodes
        that run such a container. Whoever may `exec` can read it, so that is what you guard.
      ko: |
        컨테이너 안에서는 잠금이 풀려 있습니다. `docker exec $(docker ps -lq) cat /app/config/secrets.json`을 치면
        비밀번호가 그대로 나와요. 이 파일은 디스크가 아니라 메모리에만 있고, 그 컨테이너가 도는 노드에만 전달됩니다. 그러니
        `exec`를 할 수 있는 사람을 잘 가려야 합니다.

  - name: rotate
    text:
      en: |
        At noon the database gets a new password. It is in `todo-list/secrets/secrets-noon.json`. As with
        configs, a new text needs a new name: `todo-list-secret-2`.

        Then exchange one for the other in a single `docker service update`. `--secret-rm NAME` takes the old one
        out; `--secret-add source=NAME,target=PATH` puts the new one in. The path must stay
        `/app/config/secrets.json`, for the program looks nowhere else.
      ko: |
        정오에 데이터베이스 비밀번호가 바뀝니다. 새 비밀번호는 `todo-list/secrets/secrets-noon.json`에 있어요. 컨피그처럼 새
        이름으로 맡기세요. `todo-list-secret-2`로 합시다.

        그다음 `docker service update` 한 줄로 바꿔 끼웁니다. `--secret-rm 이름`이 예전 것을 빼고,
        `--secret-add source=이름,target=경로`가 새것을 넣어요. 앱이 찾는 경로 `/app/config/secrets.json`은 그대로 두어야
        합니다.
    goal:
      - service: todo_todo-web
        secrets: ["todo-list-secret-2:/app/config/secrets.json"]
        updated: all
        say: {en: it runs with todo-list-secret-2 at the old path, ko: 같은 경로에 todo-list-secret-2를 받아 실행 중}
      - not: [{service: todo_todo-web, secrets: [todo-list-secret]}]
        say: {en: the old secret is out, ko: 예전 시크릿은 빠짐}
    wrong:
      - when:
          - refused: "*conflicting target*"
        say:
          en: |
            The old secret still lies at that path, and there is room for one file only. Take it out in the same
            line, with `--secret-rm todo-list-secret`.
          ko: |
            그 경로에는 예전 시크릿이 아직 있습니다. 한 자리에 파일 둘을 놓을 수는 없지요. 같은 줄에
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
            The new secret is in, but not where the program looks: without `target=` it lies at
            `/run/secrets/todo-list-secret-2`. Take it out and put it in once more, in one line, with
            `target=/app/config/secrets.json`.
          ko: |
            새 시크릿이 들어갔지만 앱이 찾는 곳이 아닙니다. `target=`이 없으면 `/run/secrets/todo-list-secret-2`에 놓여요.
            `target=/app/config/secrets.json`을 붙여, 한 줄에서 뺐다가 다시 넣으세요.
        try:
          - docker secret create todo-list-secret-2 todo-list/secrets/secrets-noon.json
          - docker service update --detach --secret-rm todo-list-secret --secret-add todo-list-secret-2 todo_todo-web
      - when:
          - service: todo_todo-web
            secrets: [todo-list-secret, todo-list-secret-2]
        say:
          en: |
            Now the container has both, and reads the old one: that is still at the path where the program looks.
            The new one lies at `/run/secrets/todo-list-secret-2`. Take the old one out, and give the new one its
            place with `target=`.
          ko: |
            둘 다 들어갔는데, 앱은 여전히 예전 것을 읽습니다. 앱이 보는 경로에 예전 것이 그대로 있으니까요. 새것은
            `/run/secrets/todo-list-secret-2`에 놓였습니다. 예전 것을 빼고, `target=`으로 새것을 그 자리에 넣으세요.
        try:
          - docker secret create todo-list-secret-2 todo-list/secrets/secrets-noon.json
          - docker service update --detach --secret-add todo-list-secret-2 todo_todo-web
      - when:
          - service: todo_todo-web
          - not: [{service: todo_todo-web, secrets: ["todo-list-secret*"]}]
        say:
          en: |
            The old secret is out, but no new one is in: this container has no password at all. Add
            `todo-list-secret-2`. When both flags stand in one line, there is no such moment between them.
          ko: |
            예전 것만 빠지고 새것이 없어서, 지금 컨테이너에는 비밀번호가 아예 없습니다. `todo-list-secret-2`를 넣으세요. 두
            옵션을 한 줄에 쓰면 이런 틈이 생기지 않습니다.
        try:
          - docker service update --detach --secret-rm todo-list-secret todo_todo-web
    hints:
      - en: Two commands. The first one makes the new secret, and changes nothing yet.
        ko: 명령은 두 개입니다. 첫 번째는 새 시크릿을 만들 뿐, 아직 아무것도 바꾸지 않아요.
      - en: "After `docker secret create todo-list-secret-2` comes the update, with both flags before the service's name."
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
        The program noticed nothing: the same path, another password, a new container. With one replica the page
        was away for a moment, with several it would not have been. Each old password that is still stored is one
        that can be stolen, so `docker secret rm` comes last, when nobody needs to go back.
      ko: |
        앱은 눈치채지 못합니다. 경로는 그대로이고 비밀번호와 컨테이너만 새것이니까요. 레플리카가 하나라 페이지가 잠깐
        끊겼지만, 여러 개였다면 끊기지 않았을 겁니다. 예전 비밀번호는 남아 있으면 언젠가 새기 마련이니, 되돌릴 일이 없어지면
        `docker secret rm`으로 마무리하세요.

question:
  text:
    en: |
      A week later a colleague deploys the stack once more, from the file that you both have:
      `docker stack deploy -c todo-list/v4.yml todo`. Which password does the page use after that?
    ko: |
      일주일 뒤 동료가 함께 쓰는 파일로 스택을 다시 배포합니다. `docker stack deploy -c todo-list/v4.yml todo`이지요. 이제
      페이지는 어느 비밀번호를 쓸까요?
  answers:
    - text: {en: "The new one: the file has not changed.", ko: 새 비밀번호. 파일이 바뀌지 않았으니까요.}
      reply:
        en: The file has not, but the service has. Swarm compares the file with the service as it is now.
        ko: 파일은 그대로지만 서비스가 바뀌었지요. 스웜은 파일을 지금의 서비스와 비교합니다.
    - text: {en: The old one., ko: 예전 비밀번호.}
      right: true
      reply:
        en: Yes. `v4.yml` still names `todo-list-secret`, and a deployment makes the service what the file says.
        ko: 맞습니다. `v4.yml`에는 아직 `todo-list-secret`이라고 적혀 있고, 배포하면 서비스가 파일대로 바뀝니다.
    - text: {en: Both., ko: 둘 다.}
      reply:
        en: A deployment adds nothing to what is there. The service becomes what the file says.
        ko: 배포는 있던 것에 더하는 일이 아닙니다. 서비스가 파일에 적힌 그대로 바뀝니다.
  then:
    - docker stack deploy -c todo-list/v4.yml todo
  outcome:
    - service: todo_todo-web
      secrets: [todo-list-secret]
      running: all
    - not: [{service: todo_todo-web, secrets: [todo-list-secret-2]}]
      say: {en: the new secret is out, ko: 새 시크릿은 빠짐}
  explanation:
    en: |
      And the database would turn the page away. What you change by hand must go into the file on the same day,
      or the next deployment takes it back, long after everybody has forgotten it.
    ko: |
      그러면 데이터베이스가 접속을 거부하겠지요. 손으로 바꾼 것은 그날 파일에도 적으세요. 안 그러면 다들 잊을 때쯤 다음 배포가
      조용히 되돌려 놓습니다.
"""###,
    ]
}
