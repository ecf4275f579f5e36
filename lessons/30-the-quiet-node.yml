# A node was drained long ago. Global services skip it and still report all their replicas as running.
title:
  en: Monitoring missed a full disk
  ko: 모니터링이 가득 찬 디스크를 놓쳤습니다
about:
  en: A disk has been full for days, but monitoring raised no alert.
  ko: 디스크가 며칠째 꽉 찼는데, 온통 초록색인 모니터링은 아무 말이 없었습니다.
kind: trouble
minutes: 5

start:
  nodes: 5
  do:
    - docker service create --name agent --mode global shop/agent:1.0
    - docker service create --name web --replicas 4 --publish 8080:80 nginx:1.28
    - wait 10s
    - docker node update --availability drain node5
    - wait 24h

steps:
  - name: agent
    text:
      en: |
        "The disk on `node5` has been full since Tuesday, and our monitoring never alerted us. And before you ask:
        `agent` is a global service, and it shows a healthy 4/4!"

        Goal: `agent` monitors all 5 nodes.
      ko: |
        "`node5` 디스크가 화요일부터 꽉 차 있었는데 모니터링이 한마디도 안 했습니다. 미리 말씀드리는데, `agent`는 잘
        돕니다. 글로벌 서비스고, 4/4에 초록색입니다!"

        `agent`가 노드 5대를 모두 지켜보고 있으면 해결입니다.
    goal:
      - service: agent
        spread: ">= 5"
        nodes: [node5]
        say: {en: agent runs on all 5 nodes, ko: 노드 5대 모두에 agent 있음}
    wrong:
      - when:
          - {service: agent, mode: replicated}
          - not: [{service: agent, nodes: [node5]}]
        say:
          en: |
            Five replicas do not mean five nodes, and `node5` still has no agent. Undo, and find out why that node
            gets no tasks.
          ko: |
            레플리카가 다섯이라고 노드도 다섯인 것은 아닙니다. `node5`에는 여전히 에이전트가 없습니다. 되돌린 다음 그
            노드가 태스크를 받지 않는 이유를 찾으세요.
        try:
          - docker service rm agent
          - docker service create --detach --name agent --replicas 5 shop/agent:1.0
          - wait 20s
      - when:
          - node: node5
            availability: pause
        say:
          en: |
            A paused node keeps its tasks but gets no new ones. This node had no tasks, so it stays empty. There is a
            third availability setting.
          ko: |
            일시 중지한 노드는 가진 것만 지키고 새것은 안 받습니다. 비워진 뒤라 가진 것이 없으니 계속 빈손입니다.
            `drain`도 `pause`도 아닌 값이 하나 더 있습니다.
        try:
          - docker node update --availability pause node5
      - when:
          - not: [{node: node5}]
        say:
          en: |
            You now have four nodes and four agents, but the disk is still full. The goal is to monitor the node, not
            to remove it.
          ko: |
            노드 넷에 에이전트 넷이니 숫자는 맞습니다. 꽉 찬 디스크는 그대로입니다. 지켜보려던 거지, 잊으려던 게
            아닙니다.
        try:
          - docker node demote node5
          - ":leave node5"
          - wait 30s
          - docker node rm --force node5
      - when:
          - service: agent
            since-begin: changed
          - tasks: 0
            service: agent
            node: node5
            state: running
        say:
          en: |
            You replaced the agents on the same four nodes. A global service runs on every node that accepts tasks.
            Find the node that does not.
          ko: |
            새 에이전트 넷이 같은 노드 넷에 떴습니다. 이 서비스는 "태스크를 받는 모든 노드"에 뜹니다. 안 받는 노드를
            찾아보세요.
        try:
          - docker service update --detach --force agent
    hints:
      - en: The service shows 4/4. How many nodes does the swarm have?
        ko: 넷 중 넷이랍니다. 그런데 노드는 몇 대일까요?
      - en: Check the AVAILABILITY column in `docker node ls`. It is easy to overlook.
        ko: "`docker node ls`에는 다들 지나치는 칸이 있습니다. AVAILABILITY입니다."
      - en: "`node5` was drained and never reactivated. Run `docker node update --availability active node5`."
        ko: "`node5`를 비워 놓고 다시 활성화하지 않았습니다. `docker node update --availability active node5`입니다."
    solution:
      docker:
        - docker node update --availability active node5
      keys:
        - ":docker node update --availability active node5<enter>"
        - <enter>
    explanation:
      en: |
        `node5` was drained for maintenance and then forgotten. A drained node is still `Ready`, but global services
        do not count it, so 4/4 looked healthy. The agent started as soon as the node was active.

        To diagnose this, check AVAILABILITY in `docker node ls`, or look for an empty row in the replica map (at
        80x24, press Tab twice to show it). When you drain a node, record the reason with
        `docker node update --label-add`.
      ko: |
        누군가 수리하느라 `node5`를 비워 놓고 잊었습니다. 비운 노드도 `Ready`이고, 글로벌 서비스는 그런 노드를 아예
        세지 않습니다. 4/4는 사실이고, 그래서 경고도 없습니다. 활성으로 바꾸자마자 에이전트가 떴습니다.

        `docker node ls`의 AVAILABILITY나, 레플리카 맵(80x24에서는 탭 키를 두 번 누르면 나옵니다)에서 점이 하나도 없는
        노드가 단서입니다. 노드를 비울 때는 이유를 적어 두세요. `docker node update --label-add`에 적을 수 있습니다.

question:
  text:
    en: |
      A sixth node joins. The swarm runs `agent` and 4 replicas of `web`. If you do nothing, which tasks does the new
      node get?
    ko: |
      여섯 번째 컴퓨터가 들어옵니다. `agent` 말고도 레플리카 4개짜리 `web`이 있습니다. 아무도 손대지 않으면 새 컴퓨터는
      무엇을 받을까요?
  answers:
    - text: {en: "None", ko: 아무것도 안 받습니다}
      reply:
        en: That is true for `web`, but a global service also runs on nodes that join later.
        ko: "`web`은 그렇습니다. 글로벌 서비스는 나중에 온 노드에도 하나씩 뜹니다."
    - text: {en: An agent task, ko: 에이전트 하나}
      right: true
      reply:
        en: The agent starts immediately. `web` already has all its replicas, so it does not change.
        ko: 바로 뜹니다. `web`은 모자란 것이 없으니 그대로 있습니다.
    - text: {en: An agent task and a web task, ko: 에이전트 하나와 web 하나}
      reply:
        en: That would be balanced, but Swarm does not move running tasks.
        ko: 공평하긴 할 것입니다. 하지만 스웜은 돌고 있는 것을 옮기지 않습니다.
  then:
    - ":join worker node6 dc2"
    - wait 10s
  outcome:
    - tasks: ">= 1"
      service: agent
      node: node6
      state: running
      say: {en: node6 runs agent, ko: node6에 agent 있음}
    - tasks: 0
      service: web
      node: node6
      state: running
      say: {en: node6 does not run web, ko: web은 없음}
  explanation:
    en: |
      For a global service, compare the replica count with the node count: six nodes need six agents. Check this first
      when a service looks healthy but data is missing.
    ko: |
      그러니 레플리카가 아니라 노드를 세세요. 노드 여섯에 에이전트 여섯. 다 초록색인데 뭔가 빠졌다면 가장 먼저 맞춰 볼
      숫자입니다.
