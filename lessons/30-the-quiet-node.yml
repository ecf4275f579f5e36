# A node was drained long ago; global services leave it out, and count themselves complete.
title:
  en: The node that never complains
  ko: 불평 한마디 없는 노드
about:
  en: A disk has been full for days, and the monitoring, all green, said nothing.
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
        "The disk of `node5` has been full since Tuesday, and our monitoring didn't say a word. And before you ask:
        `agent` runs, it's a global service, it says 4/4 and it's green!"

        You have won when the `agent` watches all 5 nodes.
      ko: |
        "`node5` 디스크가 화요일부터 꽉 차 있었는데 모니터링이 한마디도 안 했어요. 미리 말씀드리는데, `agent`는 잘
        돌아요. 글로벌 서비스고, 4/4에 초록색이라고요!"

        `agent`가 노드 5대를 모두 지켜보고 있으면 해결입니다.
    goal:
      - service: agent
        running: ">= 5"
        nodes: [node5]
        say: {en: an agent on each of 5 nodes, ko: 노드 5대 모두에 agent 있음}
    wrong:
      - when:
          - node: node5
            availability: pause
        say:
          en: |
            A paused node keeps what it has and takes nothing new. After a drain it has nothing, so nothing it
            stays. There is a third word.
          ko: |
            일시 중지한 노드는 가진 것만 지키고 새것은 안 받습니다. 비워진 뒤라 가진 것이 없으니 계속 빈손이지요.
            `drain`도 `pause`도 아닌 값이 하나 더 있습니다.
        try:
          - docker node update --availability pause node5
      - when:
          - not: [{node: node5}]
        say:
          en: |
            Now there are four nodes and four agents: the numbers agree, and the full disk is still full. You wanted
            it watched, not forgotten.
          ko: |
            노드 넷에 에이전트 넷이니 숫자는 맞습니다. 꽉 찬 디스크는 그대로이고요. 지켜보려던 거지, 잊으려던 게
            아니잖아요.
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
            Four new agents on the same four nodes. The service asks for every node that takes tasks; look for the
            one that takes none.
          ko: |
            새 에이전트 넷이 같은 노드 넷에 떴습니다. 이 서비스는 "태스크를 받는 모든 노드"에 뜹니다. 안 받는 노드를
            찾아보세요.
        try:
          - docker service update --detach --force agent
    hints:
      - en: Four of four. But how many nodes do you have?
        ko: 넷 중 넷이랍니다. 그런데 노드는 몇 대인가요?
      - en: "`docker node ls` has a column that people read over: AVAILABILITY."
        ko: "`docker node ls`에는 다들 지나치는 칸이 있습니다. AVAILABILITY입니다."
      - en: "`node5` was drained and never activated again: `docker node update --availability active node5`."
        ko: "`node5`를 비워 놓고 다시 활성화하지 않았습니다. `docker node update --availability active node5`입니다."
    solution:
      docker:
        - docker node update --availability active node5
      keys:
        - ":docker node update --availability active node5<enter>"
        - <enter>
    explanation:
      en: |
        `node5` was drained for some repair that nobody remembers. A drained node is `Ready`, and global services
        simply do not count it: 4/4 is the truth, and no warning. As soon as it was active, the agent was there.

        Where to see it: AVAILABILITY in `docker node ls`, or a row of the replica map without a dot. When you drain
        a node, write down why: `docker node update --label-add` has room for it.
      ko: |
        누군가 수리하느라 `node5`를 비워 놓고 잊었습니다. 비운 노드도 `Ready`이고, 글로벌 서비스는 그런 노드를 아예
        세지 않습니다. 4/4는 사실이고, 그래서 경고도 없지요. 활성으로 바꾸자마자 에이전트가 떴습니다.

        `docker node ls`의 AVAILABILITY나, 레플리카 맵에서 점이 하나도 없는 노드가 단서입니다. 노드를 비울 때는
        이유를 적어 두세요. `docker node update --label-add`에 적을 수 있습니다.

question:
  text:
    en: |
      A sixth machine joins. Beside the `agent` there is `web` with 4 replicas. What does the new one get, if nobody
      does anything?
    ko: |
      여섯 번째 기계가 들어옵니다. `agent` 말고도 레플리카 4개짜리 `web`이 있습니다. 아무도 손대지 않으면 새 기계는
      무엇을 받을까요?
  answers:
    - text: {en: Nothing, ko: 아무것도 안 받습니다}
      reply:
        en: True for `web`. A global service wants one on every node, also on those that come later.
        ko: "`web`은 그렇습니다. 글로벌 서비스는 나중에 온 노드에도 하나씩 뜹니다."
    - text: {en: An agent, ko: 에이전트 하나}
      right: true
      reply:
        en: Yes, at once. And `web` stays where it is, because it has all that it wants.
        ko: 맞습니다. 바로 뜹니다. `web`은 모자란 것이 없으니 그대로 있고요.
    - text: {en: An agent and a web, ko: 에이전트 하나와 web 하나}
      reply:
        en: That would be fair. But Swarm moves nothing that runs.
        ko: 공평하긴 하겠네요. 하지만 스웜은 돌고 있는 것을 옮기지 않습니다.
  then:
    - ":join worker node6 dc2"
    - wait 10s
  outcome:
    - tasks: ">= 1"
      service: agent
      node: node6
      state: running
      say: {en: node6 has an agent, ko: node6에 agent 있음}
    - tasks: 0
      service: web
      node: node6
      state: running
      say: {en: and no web, ko: web은 없음}
  explanation:
    en: |
      So count nodes, not replicas: six nodes, six agents. The first thing to compare when all is green and
      something is missing.
    ko: |
      그러니 레플리카가 아니라 노드를 세세요. 노드 여섯에 에이전트 여섯. 다 초록색인데 뭔가 빠졌다면 가장 먼저 맞춰 볼
      숫자입니다.
