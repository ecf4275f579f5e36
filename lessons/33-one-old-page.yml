# A paused node keeps its task, and updates of a global service skip that node.
title:
  en: Some requests get the old version
  ko: 일부 요청이 이전 버전을 받습니다
about:
  en: The update completed, but every fifth request gets the old version.
  ko: 업데이트는 끝났는데, 다섯 번에 한 번은 아직도 옛 버전이 나옵니다.
kind: trouble
minutes: 6

start:
  nodes: 5
  do:
    - docker service create --name page --mode global --publish 8080:80 nginx:1.27
    - wait 15s
    - docker node update --availability pause node3
    - wait 10s
    - docker service update --detach --image nginx:1.28 page
    - wait 2h

steps:
  - name: old
    text:
      en: |
        "The new page is out, the update completed, and the service shows 5/5. But every fifth reload gives me the old
        page. I've cleared my cache three times!"

        Goal: `page` runs `nginx:1.28` on all 5 nodes.
      ko: |
        "새 페이지를 올렸고, 업데이트는 completed, 5/5입니다. 그런데 새로고침 다섯 번에 한 번은 옛날 페이지가
        나옵니다. 캐시를 세 번이나 비웠습니다!"

        `page`가 노드 5대 모두에서 `nginx:1.28`로 답하면 해결입니다.
    goal:
      - tasks: ">= 5"
        service: page
        image: nginx:1.28
        state: running
        say: {en: 5 tasks run nginx:1.28, ko: nginx:1.28 페이지 5개}
      - tasks: 0
        service: page
        image: nginx:1.27
        state: running
        say: {en: no task runs nginx:1.27, ko: nginx:1.27 페이지 없음}
      - service: page
        spread: ">= 5"
        nodes: [node3]
        say: {en: page runs on all 5 nodes, ko: 노드 5대 모두에서 page 실행 중}
    wrong:
      - when:
          - {service: page, mode: replicated}
          - not: [{service: page, nodes: [node3]}]
        say:
          en: |
            The new service has no old tasks, but one node runs none of its replicas. Undo, and find out why that node
            gets no new tasks.
          ko: |
            새 서비스에는 옛 태스크가 없지만 노드 하나에는 레플리카가 없습니다. 되돌린 다음 그 노드가 새 태스크를 받지
            않는 이유를 찾으세요.
        try:
          - docker service rm page
          - docker service create --detach --name page --replicas 5 --publish 8080:80 nginx:1.28
          - wait 30s
      - when:
          - tasks: 0
            service: page
            image: nginx:1.27
            state: running
          - tasks: 4
            service: page
            image: nginx:1.28
            state: running
        say:
          en: |
            The old task has stopped, but it was not replaced, because its node does not accept new tasks. Make the
            node accept tasks again.
          ko: |
            옛 페이지는 없어졌지만 다섯 번째 자리도 함께 없어졌습니다. 그 노드는 새것을 안 받는데, 있던 것까지 잃었기
            때문입니다. 다시 태스크를 받게 해 주세요.
        try:
          - docker node update --availability drain node3
          - wait 10s
      - when:
          - service: page
            since-begin: changed
          - tasks: 1
            service: page
            image: nginx:1.27
            state: running
          - tasks: 4
            service: page
            image: nginx:1.28
            state: running
            since-begin: new
        say:
          en: |
            You replaced the four tasks that were already updated, and the old task was skipped again. What is
            different about its node?
          ko: |
            이미 새것이던 넷만 또 새것이 됐고, 옛것은 이번에도 건너뛰었습니다. 그것이 도는 노드는 무엇이 다를까요?
        try:
          - docker service update --detach --force page
          - wait 30s
    hints:
      - en: The cache is not the problem. One of the five tasks really runs the old version. Which one?
        ko: 캐시 탓이 아닙니다. 다섯 중 하나가 정말로 옛 버전입니다. 어느 것일까요?
      - en: "`docker service ps page` shows the image and node of each task. Then check that node in `docker node ls`."
        ko: "`docker service ps page`에 태스크마다 이미지와 노드가 나옵니다. 그 노드를 `docker node ls`에서 찾아보세요."
      - en: "`node3` is paused. Run `docker node update --availability active node3`, or press `u` on the node."
        ko: "`node3`이 일시 중지 상태입니다. `docker node update --availability active node3`, 또는 노드에서 `u`입니다."
    solution:
      docker:
        - docker node update --availability active node3
      keys:
        - ":docker node update --availability active node3<enter>"
        - <enter>
    explanation:
      en: |
        A paused node keeps its tasks but gets no new ones, and an update needs a new task. The update skipped the
        node and still reported "completed". As soon as the node was active, Swarm replaced the outdated task.

        To diagnose this, check the IMAGE column of `docker service ps`. `docker service ls` shows the desired image,
        not the images that are running.
      ko: |
        일시 중지한 노드는 가진 것을 지키고 새것은 받지 않습니다. 새 버전도 새것입니다. 그래서 업데이트가 그 노드를
        건너뛰고도 "completed"가 됐습니다. 노드가 활성이 되자마자 스웜이 옛 태스크를 발견하고 바꿨습니다.

        `docker service ps`의 IMAGE 칸을 보세요. `docker service ls`에 나오는 것은 시킨 버전이지, 도는 버전이
        아닙니다.

question:
  text:
    en: |
      `node3` is paused again. Then someone trips over its power cable, and it is off for 30 seconds. What happens to
      its `page` task?
    ko: |
      `node3`을 다시 일시 중지했는데, 누가 전원 코드에 걸려 넘어져 30초쯤 꺼졌다가 켜집니다. 거기 있던 `page`는
      어떻게 될까요?
  answers:
    - text: {en: It restarts, ko: 다시 뜹니다}
      reply:
        en: That would happen on an active node. A restart needs a new task, and a paused node does not accept new tasks.
        ko: 활성 노드라면 그렇습니다. 일시 중지한 노드는 새것을 안 받고, 다시 뜨는 것도 새 태스크입니다.
    - text: {en: "It does not restart, and the service looks healthy", ko: "안 뜨는데, 빨간 것도 없습니다"}
      right: true
      reply:
        en: The service counts only eligible nodes, so it shows 4/4.
        ko: 서비스는 쓸 수 있는 노드만 세고 4/4라고 합니다.
    - text: {en: It moves to another node, ko: 다른 노드로 옮깁니다}
      reply:
        en: Every other node already has a task, and a global service runs only one per node.
        ko: 다른 노드에는 이미 하나씩 있고, 글로벌 서비스는 둘째를 원하지 않습니다.
  then:
    - docker node update --availability pause node3
    - ":fault kill node3"
    - wait 30s
    - ":fault start node3"
    - wait 10s
  outcome:
    - node: node3
      status: ready
      availability: pause
    - tasks: 0
      service: page
      node: node3
      state: running
      say: {en: node3 does not run page, ko: node3에 page 없음}
  explanation:
    en: |
      Pause a node only for a short time, and remember to reactivate it when you are done.
    ko: |
      일시 중지는 몇 분만 하는 것이지 몇 달씩 두는 것이 아닙니다. 중지한 사람이 다시 활성화해야 합니다.
