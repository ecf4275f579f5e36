# Create a swarm on a single Docker host, then add and remove a second node.
title:
  en: Create a swarm
  ko: 스웜 만들기
about:
  en: Create a swarm, add a second node with a join token, then remove it.
  ko: 명령 한 줄로 스웜을 만들고, 두 번째 컴퓨터를 토큰으로 불러들였다가 다시 내보냅니다.
minutes: 8

start:
  machines: 2

steps:
  - name: init
    text:
      en: |
        Swarm is built into Docker, so there is nothing to install. `docker swarm init` creates a swarm on the machine
        where you run it, in this case `node1`. That machine becomes the first manager.

        In this console, Docker commands start with a colon. Press `:`, type `docker swarm init`, and press Enter. A
        dialog shows the expected result. Press Enter again to run the command.
      ko: |
        따로 설치할 것은 없습니다. 스웜은 도커 안에 이미 들어 있고, `docker swarm init`이 그걸 깨웁니다. 명령을 친
        컴퓨터, 여기서는 `node1`이 새 스웜의 첫 매니저가 됩니다.

        이 콘솔에서는 도커 명령을 콜론 뒤에 씁니다. `:`를 누르고 `docker swarm init`을 친 다음 엔터를 누르세요. 무슨
        일이 생길지 먼저 보여 주고, 엔터를 한 번 더 누르면 실행합니다.
    goal:
      - swarm: true
        managers: ">= 1"
        say: {en: the swarm has a manager, ko: 매니저가 있는 스웜}
    hints:
      - en: The command has three words and needs no options.
        ko: 세 단어짜리 한 줄이면 됩니다. 옵션도 필요 없습니다.
      - en: Press `:` first. A command prompt opens on the last line of the screen.
        ko: 먼저 `:`를 누르세요. 그러면 화면 맨 아랫줄에 명령을 쓸 수 있습니다.
      - en: Type `:docker swarm init`, then press Enter twice.
        ko: "`:docker swarm init`을 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker swarm init
      keys:
        - ":docker swarm init<enter>"
        - <enter>
    explanation:
      en: |
        `node1` now stores the swarm's state: its members and the services to run. Machines in a swarm are called
        nodes, and `docker node ls` lists them. `node1` is `Ready`, and as the only manager it is the `Leader`.
        Managers also run containers, so a single node is a complete swarm.
      ko: |
        이제 `node1`이 스웜의 기억을 맡습니다. 누가 스웜에 속하는지, 무엇이 돌아야 하는지를 기억합니다.
        `docker node ls`를 치면 컴퓨터 목록이 나오는데, 스웜에서는 노드라고 부릅니다. 하나뿐이고, `Ready`이고,
        경쟁자가 없으니 `Leader`입니다. 매니저도 컨테이너를 돌리니까 한 대만으로도 어엿한 스웜입니다.

  - name: join
    text:
      en: |
        `node2` runs Docker but is not in a swarm. To join, it needs a token from a manager.
        `docker swarm join-token worker` prints the full join command, with the token and address. Add `-q` to print
        only the token.

        Add `node2` as a worker, a node that runs containers but does not manage the swarm. Type
        `docker swarm join --token TOKEN ADDRESS` here, and the console runs it on `node2`. Use `$(…)` to insert the
        output of another command.
      ko: |
        옆에 `node2`가 있습니다. 도커는 있지만 아직 스웜에 속하지 않았습니다. 들어오려면 매니저만 내줄 수 있는 토큰이
        필요합니다. `docker swarm join-token worker`가 토큰과 주소까지 든 줄을 통째로 알려 주고, `-q`를 붙이면 토큰만
        나옵니다.

        `node2`를 워커로 불러 보세요. 워커는 컨테이너만 돌리고 결정은 매니저에게 맡깁니다. 여기서
        `docker swarm join --token …`을 치면 `node2`에서 실행됩니다. 긴 토큰은 베끼지 말고, 다른 명령의 출력을 넣어
        주는 `$(…)`를 쓰세요.
    goal:
      - nodes: ">= 1"
        role: worker
        status: ready
        say: {en: a worker is ready, ko: ready 상태의 워커 한 대}
    wrong:
      - when:
          - swarm: true
            managers: ">= 2"
        say:
          en: |
            You used the manager token, so `node2` is now a manager. Two managers are less reliable than one, because
            every change needs both. Run `docker node demote node2` to make it a worker.
          ko: |
            매니저용 토큰을 썼습니다. 이제 `node2`도 결정에 참여합니다. 그런데 매니저 둘은 하나보다 못합니다. 둘 다
            살아 있어야만 무엇이든 정할 수 있습니다. `docker node demote node2`를 치면 워커가 됩니다.
        try:
          - docker swarm join --token $(docker swarm join-token -q manager) 192.168.65.3:2377
    hints:
      - en: Run `docker swarm join-token worker` to print the join command. It ends with the address of `node1`.
        ko: "`docker swarm join-token worker`로 명령을 물어보세요. 줄 끝에 `node1`의 주소가 있습니다."
      - en: The syntax is `docker swarm join --token TOKEN ADDRESS`, and the address is `192.168.65.3:2377`.
        ko: "모양은 `docker swarm join --token 토큰 주소`이고, 주소는 `192.168.65.3:2377`입니다."
      - en: Replace the token with `$(docker swarm join-token -q worker)`.
        ko: "토큰 자리에 `$(docker swarm join-token -q worker)`를 쓰세요."
    solution:
      docker:
        - docker swarm join --token $(docker swarm join-token -q worker) 192.168.65.3:2377
      keys:
        - ":docker swarm join --token $(docker swarm join-token -q worker) 192.168.65.3:2377<enter>"
        - <enter>
    explanation:
      en: |
        `node2` presented its token, received a certificate, and now reports to `node1`. The token determines the
        role: `docker swarm join-token manager` prints the token for managers. Treat both tokens as passwords. If a
        token leaks, replace it with `docker swarm join-token --rotate worker`. Nodes that have already joined are not
        affected.
      ko: |
        `node2`는 토큰을 보여 주고 인증서를 받았고, 이제 계속 `node1`에 상태를 알립니다. 역할은 토큰이 정합니다.
        `docker swarm join-token manager`로 받은 토큰이었다면 매니저가 되었을 것입니다. 둘 다 비밀번호처럼 다루세요.
        새어 나갔다면 `docker swarm join-token --rotate worker`로 새로 만들면 됩니다. 이미 들어온 노드는 그대로
        남습니다.

  - name: leave
    text:
      en: |
        Now remove `node2` from the swarm. First, the node itself must run `docker swarm leave`. In this console,
        `:leave node2` runs that command on `node2` after you confirm the name.

        After about 15 seconds, the node is listed as `Down`. Managers keep it in the list because it might come back.
        Once it is down, delete it with `docker node rm node2`, so that only one node remains.
      ko: |
        `node2`를 다른 데 써야 한답니다. 떠나는 컴퓨터는 거기서 직접 `docker swarm leave`로 알립니다. 여기서는
        `:leave node2`가 `node2`에서 대신 쳐 주는데, 실수가 없도록 이름을 한 번 더 물어봅니다.

        떠난 뒤에도 목록에는 `Down`으로 남습니다. 잠깐 조용할 뿐 돌아올지도 모르기 때문입니다.
        `docker node rm node2`가 목록에서 지우는데, 15초쯤 지나 `Down`이 된 뒤에야 됩니다. 마지막에는 목록에 한 대만
        남아야 합니다.
    goal:
      - all: [{nodes: 1}, {node: node1}]
        say: {en: only node1 is listed, ko: 목록에 node1만 있음}
    wrong:
      - when:
          - node: node2
            availability: drain
        say:
          en: |
            You drained `node2`. It gets no more tasks, but it is still in the swarm, which is useful for maintenance.
            To remove it permanently, start with `:leave node2`.
          ko: |
            `node2`를 비웠습니다. 일은 더 받지 않지만 여전히 스웜의 일원입니다. 잠깐 수리할 때 알맞은 방법입니다. 아주
            내보내려면 `:leave node2`를 쓰세요.
        try:
          - docker node update --availability drain node2
      - when:
          - {node: node2, role: manager}
        say:
          en: |
            You promoted `node2`, but `node1` must remain the manager. Run `docker node demote node2`, then remove
            `node2`.
          ko: |
            `node2`를 승격했지만 매니저로 남을 노드는 `node1`입니다. `docker node demote node2`를 실행한 다음
            `node2`를 내보내세요.
        try:
          - docker node promote node2
          - wait 10s
    hints:
      - en: There are two steps. First the node leaves the swarm, then you remove it from the node list.
        ko: 순서대로 두 가지입니다. 먼저 떠나고, 그다음 목록에서 지웁니다.
      - en: After `:leave node2`, check `docker node ls` until the node is `Down`.
        ko: "`:leave node2` 다음에 `docker node ls`를 보면서 `Down`이 될 때까지 기다리세요."
      - en: Then type `:docker node rm node2`. In the dialog, type `node2` to confirm and press Enter.
        ko: "이제 `:docker node rm node2`를 쓰세요. 대화 상자가 뜨면 `node2`를 치고 엔터를 누릅니다."
    solution:
      docker:
        - ":leave node2"
        - wait 20s
        - docker node rm node2
      keys:
        - ":leave node2<enter>"
        - node2<enter>
        - wait 20s
        - ":docker node rm node2<enter>"
        - node2<enter>
    explanation:
      en: |
        `node2` is no longer in the swarm. `docker swarm leave` stops a node's tasks and makes it a standalone Docker
        host. `docker node rm` only deletes the node from the list, which is enough for a machine that has failed
        permanently.

        You cannot undo either command on a real swarm. Move the node's tasks first, as described in lesson 12.
      ko: |
        `node2`는 이제 스웜에 없습니다. `docker swarm leave`는 노드의 태스크를 멈추고 독립된 도커 호스트로 되돌립니다.
        `docker node rm`은 목록에서 노드를 지우기만 하며, 완전히 고장 난 컴퓨터에는 이것으로 충분합니다.

        실제 스웜에서는 두 명령 모두 되돌릴 수 없습니다. 12과에서 설명하는 대로 노드의 태스크부터 옮기세요.

question:
  text:
    en: |
      Your only node, `node1`, loses power and boots again 30 seconds later. You do not run any commands. What state
      is it in afterward?
    ko: |
      하나뿐인 `node1`의 전원이 나갔다가 30초 뒤에 돌아옵니다. 아무도 명령을 치지 않습니다. 그러면 무엇이 남아
      있을까요?
  answers:
    - text: {en: "Docker runs, but you need `docker swarm init` again", ko: 도커만 있고 스웜은 없습니다. `docker swarm init`을 다시 쳐야 합니다}
      reply:
        en: The swarm is only deleted when its last manager leaves. A manager saves the swarm's state to disk.
        ko: 매니저가 스웜을 떠났다면 그럴 것입니다. 하지만 매니저는 아는 것을 모두 디스크에 적어 둡니다.
    - text: {en: The node waits for a manager to accept it, ko: 매니저가 받아 주기를 기다리는 노드}
      reply:
        en: "`node1` is the only manager, so it does not need approval from another node."
        ko: 자기가 바로 하나뿐인 매니저입니다. 누구의 허락도 필요 없습니다.
    - text: {en: The same swarm is running as before, ko: 전과 똑같은 스웜}
      right: true
      reply:
        en: A manager saves the swarm's state to disk and restores it at startup.
        ko: 매니저가 아는 것은 디스크에 있고, 켜지면 거기서부터 알아서 이어 갑니다.
  then:
    - ":fault kill node1"
    - wait 30s
    - ":fault start node1"
  outcome:
    - swarm: true
      quorum: true
    - node: node1
      status: ready
  explanation:
    en: |
      Watch the top line. For 30 seconds there is no leader and the cluster is unreachable, then it recovers. One node
      is enough for learning and development. For high availability, use three or more managers, as described in
      lesson 12.
    ko: |
      맨 윗줄을 지켜보세요. 30초 동안은 리더도 없고 물어볼 곳도 없다가, 모두 제자리로 돌아옵니다. 배우고
      개발하기에는 한 대로 충분합니다. 멈추면 안 되는 곳에는 매니저를 셋 이상 두는데, 12과에서 만나게 됩니다.
