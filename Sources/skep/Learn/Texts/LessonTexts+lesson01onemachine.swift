// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson01onemachine = [
        "lessons/01-one-machine.yml": ###"""
# From a machine that only has Docker to a swarm, and what a second machine needs to join it.
title:
  en: A swarm of one machine
  ko: 한 대로 시작하는 스웜
about:
  en: One command makes a swarm; a second machine joins it with a token, and leaves again.
  ko: 명령 한 줄로 스웜을 만들고, 두 번째 컴퓨터를 토큰으로 불러들였다가 다시 내보냅니다.
minutes: 8

start:
  machines: 2

steps:
  - name: init
    text:
      en: |
        There is nothing to install: Swarm sleeps in every Docker. `docker swarm init` wakes it up on the machine
        where you type it, here `node1`. That machine becomes the first manager of a new swarm.

        In this console docker's commands stand behind a colon. Press `:`, type `docker swarm init`, and press
        enter. A box tells you what will happen, and enter once more does it.
      ko: |
        따로 설치할 것은 없습니다. 스웜은 도커 안에 이미 들어 있고, `docker swarm init`이 그걸 깨웁니다. 명령을 친
        컴퓨터, 여기서는 `node1`이 새 스웜의 첫 매니저가 되지요.

        이 콘솔에서는 도커 명령을 콜론 뒤에 씁니다. `:`를 누르고 `docker swarm init`을 친 다음 엔터를 누르세요. 무슨
        일이 생길지 먼저 보여 주고, 엔터를 한 번 더 누르면 실행합니다.
    goal:
      - swarm: true
        managers: ">= 1"
        say: {en: a swarm with a manager, ko: 매니저가 있는 스웜}
    hints:
      - en: It is one line of three words, and it needs no options.
        ko: 세 단어짜리 한 줄이면 됩니다. 옵션도 필요 없어요.
      - en: Press `:` first. The last line of the screen then waits for a command.
        ko: 먼저 `:`를 누르세요. 그러면 화면 맨 아랫줄에 명령을 쓸 수 있습니다.
      - en: "Type `:docker swarm init`, then press enter twice."
        ko: "`:docker swarm init`을 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker swarm init
      keys:
        - ":docker swarm init<enter>"
        - <enter>
    explanation:
      en: |
        `node1` now keeps the swarm's memory: who belongs to it, and what should run. `docker node ls` lists the
        machines, which Swarm calls nodes. There is one, it is `Ready`, and it is the `Leader`, since nobody else
        could be. A manager also runs containers, so one machine is a complete swarm.
      ko: |
        이제 `node1`이 스웜의 기억을 맡습니다. 누가 스웜에 속하는지, 무엇이 돌아야 하는지를요. `docker node ls`를
        치면 컴퓨터 목록이 나오는데, 스웜에서는 노드라고 부릅니다. 하나뿐이고, `Ready`이고, 경쟁자가 없으니
        `Leader`입니다. 매니저도 컨테이너를 돌리니까 한 대만으로도 어엿한 스웜입니다.

  - name: join
    text:
      en: |
        Beside you stands `node2`: it has Docker, but no swarm. To join, it must show a token that only managers hand
        out. `docker swarm join-token worker` prints the whole line, token and address; with `-q`, the token alone.

        Let `node2` join as a worker, which runs containers and leaves decisions to managers. You type
        `docker swarm join --token TOKEN ADDRESS` here, and it is done on `node2`. Nobody copies tokens by hand:
        `$(…)` puts in what another command prints.
      ko: |
        옆에 `node2`가 있습니다. 도커는 있지만 아직 스웜에 속하지 않았어요. 들어오려면 매니저만 내줄 수 있는 토큰이
        필요합니다. `docker swarm join-token worker`가 토큰과 주소까지 든 줄을 통째로 알려 주고, `-q`를 붙이면 토큰만
        나옵니다.

        `node2`를 워커로 불러 보세요. 워커는 컨테이너만 돌리고 결정은 매니저에게 맡깁니다. 여기서
        `docker swarm join --token …`을 치면 `node2`에서 실행됩니다. 긴 토큰은 베끼지 말고, 다른 명령의 출력을
        넣어 주는 `$(…)`를 쓰세요.
    goal:
      - nodes: ">= 1"
        role: worker
        status: ready
        say: {en: a worker that is ready, ko: ready 상태의 워커 한 대}
    wrong:
      - when:
          - swarm: true
            managers: ">= 2"
        say:
          en: |
            That was the managers' token: `node2` decides now, too. Two managers are worse than one, for both must
            be there to agree on anything. `docker node demote node2` makes it a worker.
          ko: |
            매니저용 토큰을 썼네요. 이제 `node2`도 결정에 참여합니다. 그런데 매니저 둘은 하나보다 못해요. 둘 다 살아
            있어야만 무엇이든 정할 수 있거든요. `docker node demote node2`를 치면 워커가 됩니다.
        try:
          - docker swarm join --token $(docker swarm join-token -q manager) 192.168.65.3:2377
    hints:
      - en: Ask for the line with `docker swarm join-token worker`. It ends with the address of `node1`.
        ko: "`docker swarm join-token worker`로 명령을 물어보세요. 줄 끝에 `node1`의 주소가 있습니다."
      - en: "The form is `docker swarm join --token TOKEN ADDRESS`, and the address is `192.168.65.3:2377`."
        ko: "모양은 `docker swarm join --token 토큰 주소`이고, 주소는 `192.168.65.3:2377`입니다."
      - en: "In place of the token write `$(docker swarm join-token -q worker)`."
        ko: "토큰 자리에 `$(docker swarm join-token -q worker)`를 쓰세요."
    solution:
      docker:
        - docker swarm join --token $(docker swarm join-token -q worker) 192.168.65.3:2377
      keys:
        - ":docker swarm join --token $(docker swarm join-token -q worker) 192.168.65.3:2377<enter>"
        - <enter>
    explanation:
      en: |
        `node2` showed its token, got a certificate, and reports to `node1` from now on. The token decides the role;
        `docker swarm join-token manager` would have made another manager. Treat both as passwords. If one gets out,
        `docker swarm join-token --rotate worker` makes a new one, and nodes that are in stay in.
      ko: |
        `node2`는 토큰을 보여 주고 인증서를 받았고, 이제 계속 `node1`에 상태를 알립니다. 역할은 토큰이 정합니다.
        `docker swarm join-token manager`로 받은 토큰이었다면 매니저가 되었겠지요. 둘 다 비밀번호처럼 다루세요. 새어
        나갔다면 `docker swarm join-token --rotate worker`로 새로 만들면 됩니다. 이미 들어온 노드는 그대로 남습니다.

  - name: leave
    text:
      en: |
        `node2` is needed elsewhere. A machine that goes says so itself, with `docker swarm leave`; here
        `:leave node2` types that on `node2`, and wants its name once more to be sure.

        The managers still list it, as `Down`, for a silent machine may come back. `docker node rm node2` strikes it
        off, but only once it is down, which takes about 15 seconds. In the end one machine should be left in the
        list.
      ko: |
        `node2`를 다른 데 써야 한답니다. 떠나는 컴퓨터는 거기서 직접 `docker swarm leave`로 알립니다. 여기서는
        `:leave node2`가 `node2`에서 대신 쳐 주는데, 실수가 없도록 이름을 한 번 더 물어봅니다.

        떠난 뒤에도 목록에는 `Down`으로 남습니다. 잠깐 조용할 뿐 돌아올지도 모르니까요. `docker node rm node2`가
        목록에서 지우는데, 15초쯤 지나 `Down`이 된 뒤에야 됩니다. 마지막에는 목록에 한 대만 남아야 합니다.
    goal:
      - nodes: 1
        say: {en: one machine in the list, ko: 목록에 컴퓨터 한 대}
    wrong:
      - when:
          - node: node2
            availability: drain
        say:
          en: |
            `node2` is drained: it gets no more work, but it still belongs to the swarm. That is right for a repair.
            For good it goes with `:leave node2`.
          ko: |
            `node2`를 비웠네요. 일은 더 받지 않지만 여전히 스웜의 일원입니다. 잠깐 수리할 때 알맞은 방법이에요. 아주
            내보내려면 `:leave node2`를 쓰세요.
        try:
          - docker node update --availability drain node2
    hints:
      - en: "Two things, in this order: it leaves, and then it is removed from the list."
        ko: 순서대로 두 가지입니다. 먼저 떠나고, 그다음 목록에서 지웁니다.
      - en: After `:leave node2` look at `docker node ls` until it says `Down`.
        ko: "`:leave node2` 다음에 `docker node ls`를 보면서 `Down`이 될 때까지 기다리세요."
      - en: "Then type `:docker node rm node2`. The box wants the name `node2` before enter does it."
        ko: "이제 `:docker node rm node2`를 쓰세요. 확인 창이 뜨면 `node2`를 치고 엔터를 누릅니다."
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
        `docker swarm leave` stopped what ran on `node2` and made it an ordinary Docker again; `docker node rm` made
        the manager forget it. A machine that burned down cannot say goodbye: then only the second half is left to
        do.
      ko: |
        `docker swarm leave`가 `node2`에서 돌던 것을 멈추고 평범한 도커로 되돌렸고, `docker node rm`이 매니저의
        기억에서 지웠습니다. 불타 버린 컴퓨터는 작별 인사를 못 하겠지요. 그럴 때는 뒤의 절반만 하면 됩니다.

question:
  text:
    en: |
      The power of `node1` fails, your only machine, and comes back after half a minute. Nobody types anything. What
      is there then?
    ko: |
      하나뿐인 `node1`의 전원이 나갔다가 30초 뒤에 돌아옵니다. 아무도 명령을 치지 않습니다. 그러면 무엇이 남아
      있을까요?
  answers:
    - text: {en: "Docker, but no swarm: it needs another `docker swarm init`", ko: "도커만 있고 스웜은 없다. `docker swarm init`을 다시 쳐야 한다"}
      reply:
        en: The swarm would be gone only if its manager had left it. A manager writes all it knows to its disk.
        ko: 매니저가 스웜을 떠났다면 그렇겠지요. 하지만 매니저는 아는 것을 모두 디스크에 적어 둡니다.
    - text: {en: "A node that waits for a manager to take it in", ko: 매니저가 받아 주기를 기다리는 노드}
      reply:
        en: It is the manager itself, and the only one. It needs nobody's consent.
        ko: 자기가 바로 하나뿐인 매니저입니다. 누구의 허락도 필요 없어요.
    - text: {en: "The same swarm as before", ko: 전과 똑같은 스웜}
      right: true
      reply:
        en: Yes. What a manager knows is on its disk, and it goes on from there by itself.
        ko: 맞습니다. 매니저가 아는 것은 디스크에 있고, 켜지면 거기서부터 알아서 이어 갑니다.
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
      Watch the top line: for half a minute no leader, and nothing that could be asked; then it is all back. To
      learn and to develop, one machine is enough. Where something must always be up, there are three managers or
      more. You will meet them in lesson 12.
    ko: |
      맨 윗줄을 지켜보세요. 30초 동안은 리더도 없고 물어볼 곳도 없다가, 모두 제자리로 돌아옵니다. 배우고
      개발하기에는 한 대로 충분합니다. 멈추면 안 되는 곳에는 매니저를 셋 이상 두는데, 12과에서 만나게 됩니다.
"""###,
    ]
}
