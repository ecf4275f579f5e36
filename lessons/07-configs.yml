# Store a configuration file in the swarm, mount it, and replace it.
title:
  en: Configs
  ko: 컨피그 객체
about:
  en: Store a configuration file in the swarm and mount it in containers.
  ko: 설정 파일을 스웜에 맡기면, 필요한 컨테이너마다 알아서 넣어 줍니다.
minutes: 10
knows:
  - docker stack deploy -c
  - docker stack rm
  - docker stack services
  - docker service ps
  - docker service rollback

start:
  nodes: 1
  do:
    - docker stack deploy -c todo-list/v2.yml todo
    - wait 20s
  files:
    todo-list/v2.yml: {from: ../stacks/todo-list/v2.yml}
    todo-list/v3.yml: {from: ../stacks/todo-list/v3.yml}
    todo-list/configs/config.json: {from: ../stacks/todo-list/configs/config.json}
    todo-list/configs/config-quiet.json: |
      {
        "Logging": {
          "LogLevel": {
            "Default": "Warning"
          }
        },
        "AppSettings": {
          "Environment": "PROD"
        },
        "Database": {
          "Provider": "Postgres"
        }
      }
    todo-list/v3-quiet.yml: |
      # Same as v3.yml, but with the config that logs only warnings.
      version: "3.7"

      services:
        todo-web:
          image: diamol/ch06-todo-list
          ports:
            - 8080:80
          configs:
            - source: todo-list-config-2
              target: /app/config/config.json
          deploy:
            replicas: 1
            resources:
              limits:
                cpus: "0.50"
                memory: 100M
          networks:
            - todo-net

      configs:
        todo-list-config-2:
          external: true

      networks:
        todo-net:

steps:
  - name: store
    text:
      en: |
        The to-do app reads its settings from a file. On a single machine, you would mount that file. In a swarm, the
        container can start on any node, including nodes that do not have the file. Instead, store the file in the
        swarm as a config.

        Store `todo-list/configs/config.json` as `todo-list-config`. The command is `docker config create NAME FILE`.
      ko: |
        할 일 목록 앱은 설정을 파일에서 읽습니다. 한 대뿐이라면 그 파일을 마운트하면 그만입니다. 스웜에서는 컨테이너가
        어느 노드에서 뜰지 모르는데 파일은 한 곳에만 있습니다. 그래서 파일을 스웜에 맡깁니다. 이게 컨피그 객체입니다.

        `todo-list/configs/config.json`을 `todo-list-config`라는 이름으로 맡겨 보세요. 명령은
        `docker config create 이름 파일`입니다.
    goal:
      - config: todo-list-config
        contains: "*AppSettings*"
      - not: [{config: todo-list-config, contains: "*Warning*"}]
        say: {en: no other settings file is used, ko: 다른 설정 파일을 쓰지 않음}
    wrong:
      - when:
          - config: todo-list-config
            contains: "*services:*"
        say:
          en: |
            The name is correct, but you stored a stack file instead of the settings. A config cannot be overwritten.
            Remove it with `docker config rm todo-list-config`, then store `config.json`.
          ko: |
            이름은 맞는데 내용이 설정이 아니라 스택 파일입니다. 컨피그 객체는 덮어쓸 수 없습니다.
            `docker config rm todo-list-config`로 지우고 `config.json`을 맡기세요.
        try:
          - docker config create todo-list-config todo-list/v3.yml
      - when:
          - not: [{config: todo-list-config}]
          - configs: ">= 1"
            contains: "*AppSettings*"
        say:
          en: |
            You stored the settings under a different name. The stack file refers to `todo-list-config`, and the name
            must match exactly. Store the file again. You can keep the other config.
          ko: |
            설정은 잘 맡겼는데 이름이 다릅니다. 스택 파일은 `todo-list-config`를 찾으니 한 글자도 달라서는 안 됩니다.
            맞는 이름으로 한 번 더 맡기세요. 지금 것은 그냥 두어도 됩니다.
        try:
          - docker config create config.json todo-list/configs/config.json
      - when:
          - {config: todo-list-config, contains: "*Warning*"}
        say:
          en: |
            You stored `config-quiet.json`, which is for a later step. Run `docker config rm todo-list-config`, then
            store `config.json`.
          ko: |
            나중 단계에서 쓸 `config-quiet.json`을 저장했습니다. `docker config rm todo-list-config`를 실행한 다음
            `config.json`을 저장하세요.
        try:
          - docker config create todo-list-config todo-list/configs/config-quiet.json
    hints:
      - en: The config name comes first, then the path of the file.
        ko: 스웜에서 부를 이름을 먼저 쓰고, 그다음에 파일 경로를 씁니다.
      - en: Press `:` and start with `docker config create todo-list-config`. Press Tab to complete the path.
        ko: "`:`를 누르고 `docker config create todo-list-config`로 시작하세요. 경로는 탭 키가 채워 줍니다."
      - en: "End the command with the file: `todo-list/configs/config.json`."
        ko: 이제 파일만 붙이면 됩니다. `todo-list/configs/config.json`입니다.
    solution:
      docker:
        - docker config create todo-list-config todo-list/configs/config.json
      keys:
        - ":docker config create todo-list-config todo-list/configs/config.json<enter>"
        - <enter>
    explanation:
      en: |
        The managers now store the content, so the swarm no longer needs your file. `docker config ls` lists configs.
        Anyone with access to the swarm can read the content with `docker config inspect --pretty todo-list-config`,
        so never put passwords in a config. The next lesson covers secrets.
      ko: |
        이제 내용은 매니저들이 보관하니 원래 파일은 없어도 됩니다. 목록은 `docker config ls`로 봅니다.
        `docker config inspect --pretty todo-list-config`를 치면 내용이 그대로 나오는데, 스웜에 접근할 수 있는
        사람이면 누구나 볼 수 있습니다. 그러니 비밀번호는 넣지 마세요. 그건 다음 수업에서 다룹니다.

  - name: mount
    text:
      en: |
        No container uses the config yet. `todo-list/v3.yml` mounts it at `/app/config/config.json`. In that file,
        `external: true` means that the config already exists. The file also attaches the service to the stack's
        `todo-net` network.

        Update the running stack with `docker stack deploy -c FILE todo`.
      ko: |
        아직 컨피그 객체를 받은 컨테이너는 없습니다. `todo-list/v3.yml`에 이 컨피그 객체를 `/app/config/config.json`에 넣어
        달라고 적혀 있습니다. `external: true`는 컨피그 객체가 이미 스웜에 있다는 뜻입니다. 서비스를 `todo-net`이라는 스택
        네트워크에 붙이는 내용도 들어 있습니다.

        돌고 있는 스택 위에 그대로 배포하세요. `docker stack deploy -c 파일 todo`입니다.
    goal:
      - service: todo_todo-web
        configs: ["todo-list-config:/app/config/config.json"]
        replicas: ">= 1"
        updated: all
        say: {en: the app runs with todo-list-config, ko: todo-list-config를 받아 실행 중}
      - service: todo_todo-web
        networks: [todo_todo-net]
        say: {en: the app is on todo-net, ko: todo-net에 연결됨}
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
          - docker stack deploy -c todo-list/v3.yml todo
          - docker service scale --detach todo_todo-web=0
          - wait 20s
      - when:
          - not: [{service: todo_todo-web}]
        say:
          en: |
            You removed the stack, so the app is down. That was not necessary, because deploying to a running stack
            applies only the differences. Deploy `v3.yml` to create the stack again.
          ko: |
            스택을 지워서 페이지까지 내려갔습니다. 지울 필요는 없었습니다. 돌고 있는 스택에 배포하면 달라진 것만
            바뀌기 때문입니다. 지금 `v3.yml`을 배포하면 처음부터 다시 시작합니다.
        try:
          - docker stack rm todo
      - when:
          - service: todo_todo-web
            configs: [todo-list-config]
          - not: [{service: todo_todo-web, configs: ["todo-list-config:/app/config/config.json"]}]
        say:
          en: |
            The config is mounted at `/todo-list-config`, where the app does not look for it. Without a target, a
            config is mounted in the root directory. Deploy `v3.yml`, which sets the correct path.
          ko: |
            컨피그 객체가 들어가긴 했는데 위치가 `/todo-list-config`입니다. 위치를 안 적으면 루트 디렉터리에 들어가는데, 앱은
            거기를 보지 않습니다. `v3.yml`에 올바른 위치가 있으니 그대로 배포하세요.
        try:
          - docker service update --detach --config-add todo-list-config todo_todo-web
          - wait 20s
    hints:
      - en: Use the same command that created the stack, with a different file.
        ko: 스택을 처음 올릴 때 쓴 명령에서 파일만 바꾸면 됩니다.
      - en: The last argument is the stack name. Use `todo` again, or you will create a second stack.
        ko: 맨 끝은 스택 이름입니다. 다시 `todo`라고 써야 합니다. 다른 이름이면 새 스택이 생깁니다.
      - en: Type `:docker stack deploy -c todo-list/v3.yml todo`, then press Enter three times.
        ko: "`:docker stack deploy -c todo-list/v3.yml todo`를 쓰세요. 엔터를 누를 때마다 계획, 확인, 실행으로 넘어갑니다."
    solution:
      docker:
        - docker stack deploy -c todo-list/v3.yml todo
      keys:
        - ":docker stack deploy -c todo-list/v3.yml todo<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        Configs are mounted when a container is created, so the app now runs in a new container. Check the result with
        `docker exec $(docker ps -lq) cat /app/config/config.json`. The app sees an ordinary file, so it works the
        same way in a swarm and on your laptop.
      ko: |
        파일은 컨테이너를 만들 때 들어갑니다. 그래서 앱은 이제 새 컨테이너에서 실행됩니다. 안을 들여다보세요.
        `docker exec $(docker ps -lq) cat /app/config/config.json`입니다. 앱한테는 그냥 파일입니다. 스웜이 있는 줄도
        모르니 노트북에서도 똑같이 돕니다.

  - name: replace
    text:
      en: |
        The app logs too much. `todo-list/configs/config-quiet.json` limits the log to warnings. Configs are
        immutable, so you replace one in three steps: store the new content under a new name, use that name in the
        stack file, and deploy.

        Store the file as `todo-list-config-2`. Then deploy `todo-list/v3-quiet.yml`, which already uses that name.
      ko: |
        로그가 너무 많습니다. 앞으로는 경고만 남기고 싶습니다. 그렇게 고친 설정이
        `todo-list/configs/config-quiet.json`에 있습니다. 그런데 컨피그 객체는 고칠 수 없고 갈아 끼워야 합니다. 새 이름으로
        맡기고, 스택 파일에 그 이름을 적고, 배포합니다.

        이름은 `todo-list-config-2`로 하세요. 그 이름을 적은 스택 파일은 `todo-list/v3-quiet.yml`에 준비해 두었습니다.
        그걸 배포하면 됩니다.
    goal:
      - config: todo-list-config-2
        contains: "*Warning*"
        say: {en: todo-list-config-2 has the quiet settings, ko: todo-list-config-2에 새 설정이 담김}
      - service: todo_todo-web
        configs: ["todo-list-config-2:/app/config/config.json"]
        replicas: ">= 1"
        updated: all
        say: {en: the app runs with the new config, ko: 그 컨피그 객체를 받아 실행 중}
      - not: [{service: todo_todo-web, since-begin: new}]
        say: {en: the service is not recreated, ko: 서비스를 다시 만들지 않음}
    wrong:
      - when:
          - {service: todo_todo-web, since-begin: new}
        say:
          en: |
            You removed `todo_todo-web`, which causes downtime and deletes its history. Change the running service
            instead. Restart the step with `F2`, then `a`.
          ko: |
            `todo_todo-web` 서비스를 지웠습니다. 그러면 서비스가 중단되고 이력도 사라집니다. 실행 중인 서비스를
            변경해야 합니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker config create todo-list-config-2 todo-list/configs/config-quiet.json
          - docker stack rm todo
          - wait 20s
          - docker stack deploy -c todo-list/v3-quiet.yml todo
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
          - docker config create todo-list-config-2 todo-list/configs/config-quiet.json
          - docker stack deploy -c todo-list/v3-quiet.yml todo
          - docker service scale --detach todo_todo-web=0
          - wait 20s
      - when:
          - config: todo-list-config-2
          - not: [{config: todo-list-config-2, contains: "*Warning*"}]
        say:
          en: |
            The new config contains the old settings, so logging would not change. Remove it with
            `docker config rm todo-list-config-2`, then store `config-quiet.json` under that name.
          ko: |
            이름만 새것이고 내용은 예전 그대로라 로그가 줄지 않습니다. `docker config rm todo-list-config-2`로 이름을
            비우고 `config-quiet.json`을 맡기세요.
        try:
          - docker config create todo-list-config-2 todo-list/configs/config.json
      - when:
          - refused: "*config not found*"
        say:
          en: |
            The stack file refers to a config that does not exist yet, so the deployment was rejected. Create
            `todo-list-config-2` first, then deploy again.
          ko: |
            파일이 찾는 컨피그 객체가 아직 스웜에 없어서 아무것도 바뀌지 않았습니다. `todo-list-config-2`를 먼저 맡기고 다시
            배포하세요.
        try:
          - docker stack deploy -c todo-list/v3-quiet.yml todo
      - when:
          - not: [{service: todo_todo-web}]
        say:
          en: |
            Removing the stack lets you delete the old config and reuse its name, but the app is down in the meantime.
            Using a new name avoids that. Restart the step with `F2`, then `a`.
          ko: |
            스택을 내리면 예전 컨피그 객체를 지우고 같은 이름을 다시 쓸 수 있긴 합니다. 하지만 그동안 페이지가 꺼져
            있습니다. 새 이름을 쓰면 끌 일이 없습니다. `F2`와 `a`를 차례로 눌러 단계를 다시 시작하세요.
        try:
          - docker stack rm todo
      - when:
          - {service: todo_todo-web, configs: [todo-list-config-2]}
          - not: [{service: todo_todo-web, configs: ["todo-list-config-2:/app/config/config.json"]}]
        say:
          en: |
            The new config is not mounted at `/app/config/config.json`, so the app does not read it. Deploy
            `v3-quiet.yml`, which sets that path.
          ko: |
            새 컨피그 객체가 `/app/config/config.json`에 마운트되지 않아서 앱이 읽지 않습니다. 그 경로가 지정된
            `v3-quiet.yml`을 배포하세요.
        try:
          - docker config create todo-list-config-2 todo-list/configs/config-quiet.json
          - docker service update --detach --config-add todo-list-config-2 todo_todo-web
          - wait 20s
    hints:
      - en: You need two commands, and you have used both in this lesson.
        ko: 명령은 두 개이고, 둘 다 이 수업에서 써 본 것입니다.
      - en: First run `docker config create todo-list-config-2` with the path of the new file.
        ko: "컨피그 객체가 먼저입니다. `docker config create todo-list-config-2` 뒤에 새 설정 파일의 경로를 쓰세요."
      - en: Then run `docker stack deploy -c todo-list/v3-quiet.yml todo`.
        ko: "그다음은 `docker stack deploy -c todo-list/v3-quiet.yml todo`입니다."
    solution:
      docker:
        - docker config create todo-list-config-2 todo-list/configs/config-quiet.json
        - docker stack deploy -c todo-list/v3-quiet.yml todo
      keys:
        - ":docker config create todo-list-config-2 todo-list/configs/config-quiet.json<enter>"
        - <enter>
        - ":docker stack deploy -c todo-list/v3-quiet.yml todo<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        Switching configs changes the service spec, so Swarm replaced the container with a rolling update. This is
        extra work for a small change, but every version of the settings now has a name, and you can always see which
        version a container uses.
      ko: |
        컨피그 객체가 바뀌면 서비스가 바뀐 것이니 컨테이너도 새것으로 갈립니다. 여러 개라면 하나씩 차례로 바뀝니다. 단어
        하나 고치는 데 번거롭다 싶지만, 덕분에 설정마다 이름이 생겨서 어느 컨테이너가 어떤 설정으로 도는지 늘 알 수
        있습니다.

  - name: tidy
    text:
      en: |
        `docker config ls` still lists the old config, although no service uses it. Remove `todo-list-config`. (Ignore
        `todo_deploy`, which is the console's record of your deployment.)

        Use `docker config rm NAME`, or open `:configs` and press `^d`. Swarm does not let you remove a config that a
        service is using.
      ko: |
        `docker config ls`를 보면 예전 컨피그 객체가 아직 새것 옆에 있는데, 이제 쓰는 서비스가 없습니다.
        `todo-list-config`를 지우세요. (`todo_deploy`로 시작하는 것은 이 콘솔이 배포한 내용을 적어 둔 메모입니다.)

        `docker config rm 이름`으로 지워도 되고, `:configs`로 목록을 열어 `^d`를 눌러도 됩니다. 쓰는 서비스가 있는
        컨피그 객체는 지워지지 않으니 실수할 걱정은 없습니다.
    goal:
      - not: [{config: todo-list-config}]
        say: {en: todo-list-config is removed, ko: todo-list-config 지워짐}
      - service: todo_todo-web
        configs: [todo-list-config-2]
        replicas: ">= 1"
        running: all
        say: {en: the app runs with the new config, ko: 새 컨피그 객체로 실행 중}
    wrong:
      - when:
          - {service: todo_todo-web, replicas: 0}
        say:
          en: |
            You stopped the app, which is not necessary to remove an unused config. Deploy `v3-quiet.yml` to start it
            again.
          ko: |
            앱을 멈췄습니다. 쓰지 않는 컨피그 객체를 지울 때는 그럴 필요가 없습니다. `v3-quiet.yml`을 배포해 다시
            시작하세요.
        try:
          - docker service scale --detach todo_todo-web=0
          - docker config rm todo-list-config
          - wait 20s
      - when:
          - service: todo_todo-web
            configs: [todo-list-config]
        say:
          en: |
            The service uses the old config again, so you cannot remove it. `v3.yml` refers to that config, and
            deploying an outdated file restores outdated settings. Deploy `v3-quiet.yml` again first.
          ko: |
            서비스가 예전 컨피그 객체로 돌아가서 이제 지울 수 없습니다. `v3.yml`에 그렇게 적혀 있습니다. 철 지난 파일을
            배포하면 철 지난 설정이 돌아옵니다. 먼저 `v3-quiet.yml`을 다시 배포하세요.
        try:
          - docker stack deploy -c todo-list/v3.yml todo
    hints:
      - en: Docker's subcommand for removing a resource is always `rm`.
        ko: 도커에서 지우는 명령은 어디서나 `rm`입니다.
      - en: In `:configs`, the first row is `todo-list-config`. Press `^d`, then type the name to confirm.
        ko: "`:configs` 목록의 첫 줄이 `todo-list-config`입니다. `^d`를 누르면 확인하려고 이름을 물어봅니다."
      - en: Or type `:docker config rm todo-list-config`, then type the name in the dialog to confirm.
        ko: "또는 `:docker config rm todo-list-config`를 쓰고, 대화 상자에 이름을 한 번 더 치세요."
    solution:
      docker:
        - docker config rm todo-list-config
      keys:
        - ":configs<enter>"
        - ^d
        - todo-list-config<enter>
    explanation:
      en: |
        Removing an unused config does not restart any containers. In production, wait a day or two before you remove
        an old config. The next question shows why.
      ko: |
        쓰지 않는 컨피그 객체를 지워도 컨테이너는 다시 시작되지 않습니다. 다만 실무에서는 하루 이틀 두었다가 지우세요. 왜
        그런지는 다음 문제에서 보게 됩니다.

question:
  text:
    en: |
      The old config has been removed. A colleague wants the detailed logs back and runs
      `docker service rollback todo_todo-web` to restore the previous spec. What happens to the app?
    ko: |
      예전 컨피그 객체는 지웠습니다. 그런데 동료가 긴 로그가 아쉽다며 `docker service rollback todo_todo-web`을 쳐서 서비스를
      이전 상태로 되돌립니다. 페이지는 어떻게 될까요?
  answers:
    - text: {en: It restarts with the old settings, ko: 예전 설정으로 다시 뜹니다.}
      reply:
        en: The previous spec refers to the old config but does not include its content, which has been deleted.
        ko: 서비스가 기억하는 것은 예전 컨피그 객체의 이름뿐입니다. 내용은 이미 지워졌습니다.
    - text: {en: Swarm rejects the rollback, ko: 스웜이 롤백을 거절합니다.}
      reply:
        en: Swarm does not check whether the config still exists before it rolls back.
        ko: 그러면 좋겠지만, 이때는 스웜이 미리 확인해 주지 않습니다.
    - text: {en: It goes down, ko: 페이지가 꺼집니다.}
      right: true
      reply:
        en: The old container stops, and the new one cannot start without its config.
        ko: 지금 컨테이너는 멈추는데, 새 컨테이너는 컨피그 객체가 없어서 시작하지 못합니다.
  then:
    - docker service rollback --detach todo_todo-web
  outcome:
    - service: todo_todo-web
      running: 0
      update: rollback_paused
  explanation:
    en: |
      Press Enter on the service, or run `docker service ps --no-trunc todo_todo-web`, to see that the config was not
      found. Deploy `v3-quiet.yml` to restore the app. Keep the previous config until you are sure that you will not
      roll back.
    ko: |
      서비스에서 엔터를 누르거나 `docker service ps --no-trunc todo_todo-web`을 치면 이유가 나옵니다. 컨피그 객체를 찾지
      못했다는 것입니다. `v3-quiet.yml`을 배포하면 살아납니다. 그러니 되돌릴 일이 없다고 확신할 때까지 직전 컨피그 객체는
      남겨 두세요.
