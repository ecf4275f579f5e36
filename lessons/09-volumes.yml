# Keep data in a volume, and pin the database to the node that has the volume.
title:
  en: Volumes and placement constraints
  ko: 볼륨과 배치 제약 조건
about:
  en: Store data in a volume, and pin a database to the node that has it.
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
        A replacement container starts without the old container's data, which is a problem for a database. In
        `todo-list/v5.yml`, the new database stores its data in a volume: a directory on the node that outlives the
        container.

        Deploy this file to the stack `todo`. The app keeps running, but the database will not start. That is
        expected, and you will see how Swarm reports the reason.
      ko: |
        새로 뜬 컨테이너는 빈손으로 시작합니다. 웹 페이지라면 괜찮지만 데이터베이스는 곤란합니다. 그래서
        `todo-list/v5.yml`의 새 데이터베이스는 데이터를 볼륨에 둡니다. 컨테이너 밖에 있어서, 컨테이너가 사라져도 남는
        디렉터리입니다.

        이 파일을 `todo` 스택에 배포해 보세요. 놀라지 마세요. 페이지는 그대로인데 데이터베이스는 뜨지 않을 겁니다.
        스웜이 그 이유를 어떻게 알려 주는지 보려는 것입니다.
    goal:
      - service: todo_todo-db
        stack: todo
        image: diamol/postgres:11.5
        constraints: [node.labels.storage == raid]
      - any:
          - {tasks: ">= 1", service: todo_todo-db, error: "*no suitable node*"}
          - {service: todo_todo-db, running: ">= 1"}
        say: {en: Swarm reports why the database cannot start, ko: 뜨지 않는 이유}
    wrong:
      - when:
          - {service: todo_todo-db}
          - not: [{service: todo_todo-db, image: "diamol/postgres:11.5", replicas: ">= 1", constraints: [node.labels.storage == raid]}]
        say:
          en: |
            The database service does not match `v5.yml`. Deploy that file without changes. You need `v6.yml` only in
            the last step.
          ko: |
            데이터베이스 서비스가 `v5.yml`과 다릅니다. 그 파일을 그대로 배포하세요. `v6.yml`은 마지막 단계에서 씁니다.
        try:
          - docker stack deploy -c todo-list/v6.yml todo
          - wait 20s
    hints:
      - en: The stack already exists. Deploy it again with a different file.
        ko: 스택은 이미 있으니 파일만 새로 주면 됩니다.
      - en: Type `docker stack deploy -c`, then the file, then the stack name.
        ko: "`docker stack deploy -c` 다음에 파일, 그다음에 스택 이름입니다."
      - en: Type `:docker stack deploy -c todo-list/v5.yml todo`, then press Enter three times.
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
        Run `docker service ps --no-trunc todo_todo-db`, or press `w` on the service. The task is `Pending` with the
        message `no suitable node`. Nothing has failed. The file has a placement constraint,
        `node.labels.storage == raid`, and Swarm waits until a node satisfies it.
      ko: |
        `docker service ps --no-trunc todo_todo-db`를 치거나 그 서비스에서 `w`를 눌러 보세요. 태스크가 `Pending`인데,
        이유는 `no suitable node`, 알맞은 노드가 없다는 겁니다. 고장이 아닙니다. 파일에 적힌 조건
        `node.labels.storage == raid`에 맞는 노드가 아직 없을 뿐입니다. 스웜은 나타날 때까지 기다립니다.
    outcomes:
      - when:
          - {nodes: ">= 1", labels: {storage: raid}}
        say:
          en: |
            The file has a placement constraint, `node.labels.storage == raid`. You already added that label to a
            node, so the database can start. Without the label, its task would stay `Pending` with the message
            `no suitable node`.
          ko: |
            파일에는 배치 제약 조건 `node.labels.storage == raid`가 있습니다. 노드에 그 레이블을 이미 붙였으므로
            데이터베이스가 시작할 수 있습니다. 레이블이 없었다면 태스크는 `no suitable node` 메시지와 함께
            `Pending`으로 남습니다.
        try:
          - docker node update --label-add storage=raid node2
          - docker stack deploy -c todo-list/v5.yml todo

  - name: label
    text:
      en: |
        A volume is stored on one node's disk. If the database moved to another node, its data would stay behind. The
        constraint prevents that by allowing only nodes with the label `storage=raid`.

        `node2` has the RAID disks. Label it with `docker node update --label-add KEY=VALUE NODE`, or with the
        console's `:label NODE KEY=VALUE`. Then watch the database start.
      ko: |
        왜 이런 조건을 달았을까요? 볼륨은 노드 한 대의 디스크에 있습니다. 데이터베이스가 옮겨 가면 데이터는 두고 가는
        셈입니다. 그래서 `storage=raid` 레이블이 붙은 노드에서만 돌게 했고, 어디에 붙일지는 사람이 정합니다.

        좋은 디스크는 `node2`에 있습니다. 레이블은 `docker node update --label-add 키=값 노드`로 붙이고, 콘솔에서는
        `:label 노드 키=값`도 됩니다. 붙이면 데이터베이스가 뜨는지 지켜보세요.
    goal:
      - all:
          - {node: node2, labels: {storage: raid}}
          - {nodes: 1, labels: {storage: raid}}
        say: {en: only node2 has storage=raid, ko: node2에만 storage=raid}
      - service: todo_todo-db
        nodes: [node2]
        constraints: [node.labels.storage == raid]
        running: all
    wrong:
      - when:
          - {nodes: ">= 2", labels: {storage: raid}}
        say:
          en: |
            Several nodes have the label, so the database could move away from its data. Keep the label only on
            `node2`. Remove the others with `docker node update --label-rm storage NODE`.
          ko: |
            여러 노드에 레이블이 있어서 데이터베이스가 데이터 없는 노드로 옮겨 갈 수 있습니다. 레이블은 `node2`에만
            두고, 나머지는 `docker node update --label-rm storage 노드`로 떼세요.
        try:
          - docker node update --label-add storage=raid node2
          - wait 20s
          - docker node update --label-add storage=raid node3
      - when:
          - service: todo_todo-db
            labels: {storage: raid}
        say:
          en: |
            You labeled the service, but the constraint checks `node.labels`. Use `docker node update` with the node
            name as the last argument.
          ko: |
            레이블을 서비스에 붙였습니다. 조건은 `node.labels`, 그러니까 노드의 레이블을 봅니다.
            `docker node update`를 쓰고 끝에 노드 이름을 적으세요.
        try:
          - docker service update --detach --label-add storage=raid todo_todo-db
      - when:
          - service: todo_todo-db
          - not: [{service: todo_todo-db, constraints: [node.labels.storage == raid]}]
        say:
          en: |
            Without the constraint, the database can start on any node. After a failure, it may move to a node that
            does not have its data. Deploy `v5.yml` again to restore the constraint, then label `node2`.
          ko: |
            조건을 떼면 데이터베이스가 뜨긴 하지만 아무 데서나 뜹니다. 다음에 죽으면 또 다른 데서 뜨고, 데이터는
            보이지 않게 됩니다. `v5.yml`을 다시 배포해 조건을 되살리고 `node2`에 레이블을 붙이세요.
        try:
          - docker service update --detach --constraint-rm 'node.labels.storage == raid' todo_todo-db
      - when:
          - nodes: ">= 1"
            labels: {storage: ""}
          - nodes: 0
            labels: {storage: raid}
        say:
          en: |
            The label has the wrong value. It must be exactly `raid`. Add the label again to overwrite the value.
          ko: |
            레이블은 붙었는데 값이 다릅니다. 정확히 `raid`여야 합니다. 한 번 더 붙이면 새 값으로 바뀝니다.
        try:
          - docker node update --label-add storage=ssd node2
      - when:
          - service: todo_todo-db
            running: all
          - not: [{service: todo_todo-db, nodes: [node2]}]
        say:
          en: |
            The database is running, but not on `node2`, which has the RAID disks. Remove the label from the other
            node with `docker node update --label-rm storage NODE`, and add it to `node2`. The database restarts
            there. Its old volume stays behind, but is still empty.
          ko: |
            뜨긴 했는데 디스크가 좋은 `node2`가 아닙니다. `docker node update --label-rm storage 노드`로 그 노드의
            레이블을 떼고 `node2`에 붙이면 거기서 새로 뜹니다. 볼륨은 두고 가지만, 아직 비어 있으니 괜찮습니다.
        try:
          - docker node update --label-add storage=raid node3
    hints:
      - en: Do not change the service. A node is missing a label.
        ko: 서비스는 그대로 두세요. 무언가 모자란 쪽은 노드입니다.
      - en: "The key is `storage`, the value is `raid`, and the node is `node2`."
        ko: "키는 `storage`, 값은 `raid`, 노드는 `node2`입니다."
      - en: Type `:docker node update --label-add storage=raid node2`, then press Enter twice.
        ko: "`:docker node update --label-add storage=raid node2`를 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker node update --label-add storage=raid node2
      keys:
        - ":label node2 storage=raid<enter>"
        - <enter>
    explanation:
      en: |
        `node2` satisfies the constraint, so the database started there and created its volume. `:volumes` lists the
        volumes on all nodes, while `docker volume ls` covers only the node you are connected to. In a single-node
        swarm, you can skip looking up the name: `docker node update --label-add storage=raid $(docker node ls -q)`.
      ko: |
        `node2`가 제약 조건에 맞으므로 데이터베이스가 거기서 시작하고 볼륨을 만들었습니다. `:volumes`는 모든 노드의
        볼륨을, `docker volume ls`는 지금 연결된 노드의 볼륨만 보여 줍니다. 노드가 하나뿐이라면 이름을 몰라도
        `docker node update --label-add storage=raid $(docker node ls -q)`로 됩니다.

  - name: upgrade
    text:
      en: |
        Now check that the data survives an update. `todo-list/v6.yml` upgrades the database from `11.5` to `11.6`,
        which replaces the container and discards its file system.

        Deploy the file, and see what happens to the data.
      ko: |
        이제 확인해 볼 차례입니다. `todo-list/v6.yml`은 데이터베이스를 `11.5`에서 `11.6`으로 올립니다. 그러려면 예전
        컨테이너는 속에 든 것까지 통째로 버려야 합니다.

        배포하고 데이터가 어떻게 되는지 보세요.
    goal:
      - tasks: 1
        service: todo_todo-db
        node: node2
        image: diamol/postgres:11.6
        state: running
        say: {en: the database runs 11.6, ko: 11.6으로 도는 데이터베이스}
      - volume: todo_todo-db-data
        node: node2
      - service: todo_todo-db
        mounts: [todo_todo-db-data]
        say: {en: the volume is mounted, ko: 볼륨이 마운트됨}
    wrong:
      - when:
          - not: [{service: todo_todo-db}]
        say:
          en: |
            You removed the stack, but the data is safe. Removing a stack never removes its volumes, and `:volumes`
            shows that this one is still on `node2`. Deploy `v6.yml`, and the database uses it again.
          ko: |
            스택을 지웠습니다. 가슴이 철렁했겠지만 `:volumes`를 보세요. 데이터는 `node2`에 그대로 있습니다. 스택을
            지워도 볼륨은 지워지지 않습니다. `v6.yml`을 배포하면 데이터베이스가 다시 찾아 씁니다.
        try:
          - docker stack rm todo
      - when:
          - {service: todo_todo-db}
          - not: [{service: todo_todo-db, mounts: [todo_todo-db-data]}]
        say:
          en: |
            The database no longer mounts its volume, so it starts without its data. Deploy `v6.yml` to mount the
            volume again.
          ko: |
            데이터베이스가 볼륨을 마운트하지 않아서 데이터 없이 시작합니다. `v6.yml`을 배포해 볼륨을 다시
            마운트하세요.
        try:
          - docker service update --detach --image diamol/postgres:11.6 --mount-rm /var/lib/postgresql/data todo_todo-db
          - wait 30s
    hints:
      - en: Use the same command with the next file.
        ko: 이번에도 같은 명령에 다음 파일입니다.
      - en: You do not need to remove anything first. Swarm replaces the container for you.
        ko: 먼저 지울 것은 없습니다. 컨테이너는 스웜이 알아서 바꿉니다.
      - en: Type `:docker stack deploy -c todo-list/v6.yml todo`, then press Enter three times.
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
        `docker stack ps todo` shows the old and new tasks, both on `node2`, and `:volumes` still shows one volume.
        The new container mounted the existing data. The database was briefly down, which is unavoidable because two
        instances must never write to the same volume.
      ko: |
        `docker stack ps todo`를 보면 컨테이너가 `node2`에서 차례로 바뀌었는데, `:volumes`의 볼륨은 그대로 하나입니다.
        새 컨테이너가 물려받은 것입니다. 그사이 잠깐은 데이터베이스가 없었습니다. 둘이 한 볼륨에 동시에 쓰면 안 되니
        어쩔 수 없습니다.
    outcomes:
      - when:
          - {service: todo_todo-db, since-begin: new}
        say:
          en: |
            You removed the database service and created it again. The volume outlives the service, so the new
            container mounts it on `node2`. Next time, deploy to the running stack, which keeps the downtime short.
          ko: |
            데이터베이스 서비스를 지웠다가 다시 만들었습니다. 볼륨은 서비스가 사라져도 남으므로 새 컨테이너가
            `node2`에서 그 볼륨을 마운트합니다. 다음에는 실행 중인 스택에 배포해서 중단 시간을 줄이세요.
        try:
          - docker stack rm todo
          - wait 20s
          - docker stack deploy -c todo-list/v6.yml todo

question:
  text:
    en: |
      A colleague adds the label `storage=raid` to `node3` as a fallback. That night, `node2` loses power. What
      happens to the database?
    ko: |
      꼼꼼한 동료가 예비로 `node3`에도 `storage=raid` 레이블을 붙여 두었습니다. 그날 밤 `node2`의 전원이 나갑니다.
      데이터베이스는 어떻게 될까요?
  answers:
    - text: {en: It waits until node2 is back, ko: node2가 돌아올 때까지 기다립니다.}
      reply:
        en: That would be true without the second label, but now another node satisfies the constraint.
        ko: 두 번째 레이블이 없었다면 그랬을 겁니다. 지금은 조건에 맞는 노드가 하나 더 있습니다.
    - text: {en: It restarts on node3 with its data, ko: node3에서 데이터와 함께 계속 돕니다.}
      reply:
        en: It does restart on `node3`, but Swarm never moves the data in a volume.
        ko: "`node3`으로 가는 것은 맞습니다. 하지만 스웜은 컨테이너만 옮기지 데이터는 옮기지 않습니다."
    - text: {en: It restarts on node3 with no data, ko: "node3에서 뜨는데, 데이터가 없습니다."}
      right: true
      reply:
        en: The service looks healthy, but the to-do list is empty.
        ko: 상태는 전부 정상인데 할 일 목록은 텅 비어 있습니다.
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
      After about 20 seconds, `:volumes` shows two volumes with the same name on different nodes. Swarm never
      synchronizes them, so label only one node. To survive the loss of that node, use database replication, or put
      the volume on shared storage.
    ko: |
      20초쯤 지나면 `:volumes`에 이름이 같은 볼륨이 두 노드에 하나씩 보이고, 둘은 영영 합쳐지지 않습니다. 그러니 레이블은 한
      대에만 붙이세요. 그 한 대가 망가져도 데이터를 지켜야 한다면, 데이터베이스의 복제 기능을 쓰거나 모든 노드가 함께 쓰는
      저장소에 볼륨을 두어야 합니다.
