# A bind mount's source exists on only one node, which was drained.
title:
  en: Down after a drain
  ko: 드레인 뒤의 서비스 중단
about:
  en: A service has been down since a maintenance, although other nodes have room for it.
  ko: 다른 노드에 여유가 있는데도 유지보수 뒤로 서비스가 멈춰 있습니다.
kind: trouble
minutes: 5

start:
  nodes: 3
  do:
    - docker node update --availability pause node1
    - docker node update --availability pause node2
    - docker service create --name files --mount type=bind,src=/srv/data,dst=/data nginx:1.28
    - wait 30s
    - ":fault reject node1 bind-source-missing files"
    - ":fault reject node2 bind-source-missing files"
    - docker node update --availability active node1
    - docker node update --availability active node2
    - docker node update --availability drain node3
    - wait 1m

steps:
  - name: pin
    text:
      en: |
        "We drained `node3` for a kernel update, which is done now. `files` has been down since the drain."

        Goal: run `files` with its data again, and add a constraint so that Swarm no longer tries nodes that cannot run it.
      ko: |
        "커널 업데이트 때문에 `node3`을 드레인했고 업데이트는 끝났습니다. 드레인한 뒤로 `files`가 멈춰 있습니다."

        목표: `files`를 데이터와 함께 다시 실행하고, 실행할 수 없는 노드에는 배치되지 않도록 제약 조건을 추가하세요.
    goal:
      - service: files
        running: 1
        mounts: "/srv/data:/data"
        say: {en: run files with its data, ko: files를 데이터와 함께 실행하기}
      - service: files
        constraints: "node.*"
        say: {en: restrict files to the node with its data, ko: files를 데이터가 있는 노드로 제한하기}
    wrong:
      - when:
          - {service: files, since-begin: changed}
          - {node: node3, availability: drain}
        say:
          en: The only node that has the data is still drained.
          ko: 데이터가 있는 유일한 노드가 아직 드레인 상태입니다.
        try:
          - docker service update --detach --force files
          - wait 10s
    hints:
      - en: "Press `w` on the service to see the error of its tasks."
        ko: "서비스에서 `w`를 눌러 태스크의 오류를 확인하세요."
      - en: A bind mount uses a directory of the node. Swarm neither creates nor copies that directory.
        ko: 바인드 마운트는 노드의 디렉터리를 사용합니다. 스웜은 그 디렉터리를 만들지도 복사하지도 않습니다.
      - en: "Activate `node3`, and run `docker service update --constraint-add node.hostname==node3 files`."
        ko: "`node3`을 활성화하고 `docker service update --constraint-add node.hostname==node3 files`를 실행하세요."
    solution:
      docker:
        - docker node update --availability active node3
        - docker service update --detach --constraint-add node.hostname==node3 files
      keys:
        - ":docker node update --availability active node3<enter>"
        - <enter>
        - ":docker service update --detach --constraint-add node.hostname==node3 files<enter>"
        - <enter>
    explanation:
      en: |
        `/srv/data` exists only on `node3`. The scheduler does not check bind mounts, so it kept choosing nodes that
        rejected the task. Creating the directory there would have started the service without its files.
      ko: |
        `/srv/data`는 `node3`에만 있습니다. 스케줄러는 바인드 마운트를 검사하지 않으므로 태스크를 거부하는 노드를 계속
        선택했습니다. 그 노드에 디렉터리를 만들었다면 서비스가 파일 없이 시작되었을 것입니다.

question:
  text:
    en: You drain `node3` again. What happens to the new task of `files`?
    ko: "`node3`을 다시 드레인합니다. `files`의 새 태스크는 어떻게 될까요?"
  answers:
    - text: {en: Another node rejects it., ko: 다른 노드가 거부합니다.}
      reply:
        en: The constraint now keeps the task off the other nodes.
        ko: 이제는 제약 조건 때문에 다른 노드에 배치되지 않습니다.
    - text: {en: It stays pending., ko: 대기 상태로 남습니다.}
      right: true
      reply:
        en: The task waits until its node is active again.
        ko: 태스크는 노드가 다시 활성화될 때까지 기다립니다.
  then:
    - docker node update --availability drain node3
  outcome:
    - {tasks: 1, service: files, state: pending, say: {en: the task of files is pending, ko: files의 태스크가 대기 중}}
  explanation:
    en: To stay up during a drain, the service needs storage that several nodes share.
    ko: 드레인 중에도 서비스를 유지하려면 여러 노드가 공유하는 스토리지가 필요합니다.
