// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson09volumes = [
        "lessons/09-volumes.yml": ###"""
# Data that outlives its container, and why a database must stay where its data is.
title:
  en: Volumes and pinned data
  ko: 볼륨, 그리고 데이터 곁에 묶어 두기
about:
  en: Containers move freely, data does not. You keep a database on the machine that has its data.
  ko: 컨테이너는 옮겨 다녀도 데이터는 못 따라갑니다. 데이터베이스를 데이터가 있는 노드에 묶어 둡니다.
minutes: 10
knows:
  - docker stack deploy -c
  - docker stack ps
  - docker stack rm
  - docker service ps

start:
  nodes: 3
  managers: 1
  do:
    - docker config create todo-list-config todo-list/configs/config.json
    - docker secret create todo-list-secret todo-list/secrets/secrets.json
    - docker stack deploy -c todo-list/v4.yml todo
    - wait 20s
  files:
    todo-list/v4.yml: {from: ../stacks/todo-list/v4.yml}
    todo-list/v5.yml: {from: ../stacks/todo-list/v5.yml}
    todo-list/v6.yml: {from: ../stacks/todo-list/v6.yml}
    todo-list/configs/config.json: {from: ../stacks/todo-list/configs/config.json}
    todo-list/secrets/secrets.json: {from: ../stacks/todo-list/secrets/secrets.json}

steps:
  - name: deploy
    text:
      en: |
        A replaced container begins empty. That suits a web page, but not a database. So in `todo-list/v5.yml`
        the new database keeps its data in a volume: a folder beside the container, which stays when that goes.

        Deploy this file over the stack `todo`, and do not be alarmed: the page goes on, but the database will not
        start. We want to see how Swarm says why.
      ko: |
        새로 뜬 컨테이너는 빈손으로 시작합니다. 웹 페이지라면 괜찮지만 데이터베이스는 곤란하지요. 그래서
        `todo-list/v5.yml`의 새 데이터베이스는 데이터를 볼륨에 둡니다. 컨테이너 밖에 있어서, 컨테이너가 사라져도 남는
        폴더예요.

        이 파일을 `todo` 스택에 배포해 보세요. 놀라지 마세요. 페이지는 그대로인데 데이터베이스는 뜨지 않을 겁니다. 스웜이 그
        이유를 어떻게 알려 주는지 보려는 거예요.
    goal:
      - service: todo_todo-db
        stack: todo
      - any:
          - {tasks: ">= 1", service: todo_todo-db, error: "*no suitable node*"}
          - {service: todo_todo-db, running: all}
        say: {en: the reason why it does not start, ko: 뜨지 않는 이유}
    hints:
      - en: The stack is there already; you give it another file.
        ko: 스택은 이미 있으니 파일만 새로 주면 됩니다.
      - en: "`docker stack deploy -c`, then the file, then the stack's name."
        ko: "`docker stack deploy -c` 다음에 파일, 그다음에 스택 이름입니다."
      - en: "Type `:docker stack deploy -c todo-list/v5.yml todo`, then enter three times."
        ko: "`:docker stack deploy -c todo-list/v5.yml todo`를 쓰고 엔터를 세 번 누르세요."
    solution:
      docker:
        - docker stack deploy -c todo-list/v5.yml todo
      keys:
        - ":docker stack deploy -c todo-list/v5.yml todo<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        Type `docker service ps --no-trunc todo_todo-db`, or press `w` on that service. The task is `Pending`, for there
        is `no suitable node`. So nothing is broken. The file has a condition, `node.labels.storage == raid`, and no
        machine fulfils it. Swarm waits until one does.
      ko: |
        `docker service ps --no-trunc todo_todo-db`를 치거나 그 서비스에서 `w`를 눌러 보세요. 태스크가 `Pending`인데, 이유는
        `no suitable node`, 알맞은 노드가 없다는 겁니다. 고장이 아니에요. 파일에 적힌 조건 `node.labels.storage == raid`에
        맞는 노드가 아직 없을 뿐입니다. 스웜은 나타날 때까지 기다립니다.

  - name: label
    text:
      en: |
        Why such a condition? A volume lies on the disk of one machine. If the database moved, its data would
        stay behind. So it may run only where the label `storage=raid` is, and you decide where that is.

        `node2` has the good disks. Labels are put on with `docker node update --label-add KEY=VALUE NODE`; the
        console has `:label NODE KEY=VALUE`, too. Then watch the database start.
      ko: |
        왜 이런 조건을 달았을까요? 볼륨은 노드 한 대의 디스크에 있습니다. 데이터베이스가 옮겨 가면 데이터는 두고 가는
        셈이지요. 그래서 `storage=raid` 레이블이 붙은 노드에서만 돌게 했고, 어디에 붙일지는 사람이 정합니다.

        좋은 디스크는 `node2`에 있습니다. 레이블은 `docker node update --label-add 키=값 노드`로 붙이고, 콘솔에서는
        `:label 노드 키=값`도 됩니다. 붙이면 데이터베이스가 뜨는지 지켜보세요.
    goal:
      - node: node2
        labels: {storage: raid}
        say: {en: node2 has storage=raid, ko: node2에 storage=raid}
      - service: todo_todo-db
        nodes: [node2]
        constraints: [node.labels.storage == raid]
        running: all
    wrong:
      - when:
          - service: todo_todo-db
            labels: {storage: raid}
        say:
          en: |
            Now the service has the label. The condition asks for one on the machine: `node.labels`. Use
            `docker node update`, with the node's name at the end.
          ko: |
            레이블을 서비스에 붙였네요. 조건은 `node.labels`, 그러니까 노드의 레이블을 봅니다. `docker node update`를 쓰고 끝에
            노드 이름을 적으세요.
        try:
          - docker service update --detach --label-add storage=raid todo_todo-db
      - when:
          - service: todo_todo-db
          - not: [{service: todo_todo-db, constraints: [node.labels.storage == raid]}]
        say:
          en: |
            Without its condition the database starts, somewhere. After the next failure it starts somewhere else,
            and the data is gone from its sight. Deploy `v5.yml` again to get the condition back, and label
            `node2`.
          ko: |
            조건을 떼면 데이터베이스가 뜨긴 합니다. 아무 데서나요. 다음에 죽으면 또 다른 데서 뜨고, 데이터는 보이지 않게 됩니다.
            `v5.yml`을 다시 배포해 조건을 되살리고 `node2`에 레이블을 붙이세요.
        try:
          - docker service update --detach --constraint-rm 'node.labels.storage == raid' todo_todo-db
      - when:
          - nodes: ">= 1"
            labels: {storage: ""}
          - nodes: 0
            labels: {storage: raid}
        say:
          en: |
            The label is there, but its value is another one, and it must be `raid` to the letter. Put it on once
            more: a new value takes the place of the old.
          ko: |
            레이블은 붙었는데 값이 다릅니다. 정확히 `raid`여야 해요. 한 번 더 붙이면 새 값으로 바뀝니다.
        try:
          - docker node update --label-add storage=ssd node2
      - when:
          - service: todo_todo-db
            running: all
          - not: [{service: todo_todo-db, nodes: [node2]}]
        say:
          en: |
            It runs, but not on `node2`, where the good disks are. Take the label off the other machine with
            `docker node update --label-rm storage NODE`, and put it on `node2`: the database starts anew there.
            Its volume stays behind, but nothing is in it yet.
          ko: |
            뜨긴 했는데 디스크가 좋은 `node2`가 아니네요. `docker node update --label-rm storage 노드`로 그 노드의 레이블을
            떼고 `node2`에 붙이면 거기서 새로 뜹니다. 볼륨은 두고 가지만, 아직 비어 있으니 괜찮아요.
        try:
          - docker node update --label-add storage=raid node3
    hints:
      - en: The service is fine as it is. It is a machine that lacks something.
        ko: 서비스는 그대로 두세요. 무언가 모자란 쪽은 노드입니다.
      - en: "The key is `storage`, the value is `raid`, and the node is `node2`."
        ko: "키는 `storage`, 값은 `raid`, 노드는 `node2`입니다."
      - en: "Type `:docker node update --label-add storage=raid node2`, then enter twice."
        ko: "`:docker node update --label-add storage=raid node2`를 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker node update --label-add storage=raid node2
      keys:
        - ":label node2 storage=raid<enter>"
        - <enter>
    explanation:
      en: |
        The task had only waited for this, and started at once. With it came its volume, on `node2`. `:volumes`
        lists those of all machines; `docker volume ls` only those of the one you talk to. And if you have a
        single machine, `docker node update --label-add storage=raid $(docker node ls -q)` needs no name.
      ko: |
        태스크는 이것만 기다리고 있었기에 바로 떴습니다. 볼륨도 `node2`에 함께 생겼고요. `:volumes`는 모든 노드의 볼륨을,
        `docker volume ls`는 지금 연결된 노드의 볼륨만 보여 줍니다. 노드가 하나뿐이라면 이름을 몰라도
        `docker node update --label-add storage=raid $(docker node ls -q)`로 됩니다.

  - name: upgrade
    text:
      en: |
        Now the proof. `todo-list/v6.yml` brings a newer database, `11.6` in place of `11.5`. For that the old
        container is thrown away, with all that is in it.

        Deploy it, and see what becomes of the data.
      ko: |
        이제 확인해 볼 차례입니다. `todo-list/v6.yml`은 데이터베이스를 `11.5`에서 `11.6`으로 올립니다. 그러려면 예전
        컨테이너는 속에 든 것까지 통째로 버려야 해요.

        배포하고 데이터가 어떻게 되는지 보세요.
    goal:
      - tasks: 1
        service: todo_todo-db
        image: diamol/postgres:11.6
        state: running
        say: {en: the database runs as 11.6, ko: 11.6으로 도는 데이터베이스}
      - volume: todo_todo-db-data
        node: node2
    wrong:
      - when:
          - not: [{service: todo_todo-db}]
        say:
          en: |
            The stack is removed, and your heart may beat faster. But look at `:volumes`: the data is still on
            `node2`. Removing a stack never removes its volumes. Deploy `v6.yml`, and the database finds them.
          ko: |
            스택을 지웠네요. 가슴이 철렁했겠지만 `:volumes`를 보세요. 데이터는 `node2`에 그대로 있습니다. 스택을 지워도 볼륨은
            지워지지 않거든요. `v6.yml`을 배포하면 데이터베이스가 다시 찾아 씁니다.
        try:
          - docker stack rm todo
    hints:
      - en: Again the same command, with the next file.
        ko: 이번에도 같은 명령에 다음 파일입니다.
      - en: Nothing has to be removed before. Swarm replaces the container itself.
        ko: 먼저 지울 것은 없습니다. 컨테이너는 스웜이 알아서 바꿉니다.
      - en: "Type `:docker stack deploy -c todo-list/v6.yml todo`, then enter three times."
        ko: "`:docker stack deploy -c todo-list/v6.yml todo`를 쓰고 엔터를 세 번 누르세요."
    solution:
      docker:
        - docker stack deploy -c todo-list/v6.yml todo
      keys:
        - ":docker stack deploy -c todo-list/v6.yml todo<enter>"
        - <enter>
        - <enter>
    explanation:
      en: |
        `docker stack ps todo` shows two containers, one after the other, both on `node2`, and `:volumes` still the one
        volume: the new container mounted what the old one had left. For a moment there was no database. That cannot
        be helped, since two must never write into one volume.
      ko: |
        `docker stack ps todo`를 보면 컨테이너가 `node2`에서 차례로 바뀌었는데, `:volumes`의 볼륨은 그대로 하나입니다. 새
        컨테이너가 물려받은 거지요. 그사이 잠깐은 데이터베이스가 없었습니다. 둘이 한 볼륨에 동시에 쓰면 안 되니 어쩔 수 없어요.

question:
  text:
    en: |
      A careful colleague gives `node3` the label `storage=raid` as well: as a reserve. That night `node2` loses
      its power. What becomes of the database?
    ko: |
      꼼꼼한 동료가 예비로 `node3`에도 `storage=raid` 레이블을 붙여 두었습니다. 그날 밤 `node2`의 전원이 나갑니다.
      데이터베이스는 어떻게 될까요?
  answers:
    - text: {en: It waits until node2 is back., ko: node2가 돌아올 때까지 기다립니다.}
      reply:
        en: So it would without the second label. Now there is another machine that fulfils the condition.
        ko: 두 번째 레이블이 없었다면 그랬을 겁니다. 지금은 조건에 맞는 노드가 하나 더 있지요.
    - text: {en: It goes on running on node3 with its data., ko: node3에서 데이터와 함께 계속 돕니다.}
      reply:
        en: It does go to `node3`. But Swarm moves containers, never data.
        ko: "`node3`으로 가는 것은 맞습니다. 하지만 스웜은 컨테이너만 옮기지 데이터는 옮기지 않아요."
    - text: {en: It starts on node3 and finds nothing., ko: "node3에서 뜨는데, 데이터가 없습니다."}
      right: true
      reply:
        en: Yes. All lamps are green, and the list is empty.
        ko: 맞습니다. 상태는 전부 정상인데 할 일 목록은 텅 비어 있습니다.
  then:
    - docker node update --label-add storage=raid node3
    - :fault kill node2
  outcome:
    - service: todo_todo-db
      nodes: [node3]
      running: all
    - volume: todo_todo-db-data
      node: node3
  explanation:
    en: |
      It takes some 20 seconds; then `:volumes` shows two of the same name on two machines, and nothing will ever
      join them. So label one machine. If the data must survive that one, too, the database has to copy itself
      to others, or the volume has to lie on storage that all machines reach.
    ko: |
      20초쯤 지나면 `:volumes`에 이름이 같은 볼륨이 두 노드에 하나씩 보이고, 둘은 영영 합쳐지지 않습니다. 그러니 레이블은 한
      대에만 붙이세요. 그 한 대가 망가져도 데이터를 지켜야 한다면, 데이터베이스의 복제 기능을 쓰거나 모든 노드가 함께 쓰는
      저장소에 볼륨을 두어야 합니다.
"""###,
    ]
}
