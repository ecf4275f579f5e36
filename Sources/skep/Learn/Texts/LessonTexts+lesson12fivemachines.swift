// Made by lessons/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension LessonTexts {
    static let lesson12fivemachines = [
        "lessons/12-five-machines.yml": ###"""
# A swarm of five: repair a machine, lose the leader, lose the quorum, and get all of it back.
title:
  en: Five machines
  ko: 다섯 대짜리 스웜
about:
  en: Drain, promote, lose a leader, lose the quorum, and get it back.
  ko: 노드를 비우고, 승격하고, 리더를 잃고, 쿼럼까지 잃었다가 되찾습니다.
minutes: 15
knows:
  - docker node ls
  - docker service ls
  - docker service scale

start:
  nodes: 5
  speed: 3
  do:
    - docker service create --detach --name gallery --replicas 10 --publish 8010:80 diamol/ch09-image-gallery
    - wait 30s

steps:
  - name: drain
    text:
      en: |
        Five machines: `node1` to `node3` are managers, `node4` and `node5` workers. Ten replicas of `gallery` are
        spread over them. Tonight `node5` gets a new system, so its containers have to leave before.

        `docker node update --availability drain NODE` empties a machine, and keeps it empty. In the list that
        `:nodes` opens, `r` does the same.
      ko: |
        노드가 다섯입니다. `node1`부터 `node3`까지는 매니저, `node4`와 `node5`는 워커예요. `gallery` 레플리카 열 개가 골고루
        돌고 있습니다. 오늘 밤 `node5`의 운영체제를 갈아야 하니 컨테이너를 먼저 내보내야 합니다.

        `docker node update --availability drain 노드`가 노드를 비우고, 비운 채로 둡니다. `:nodes` 목록에서 `r`을 눌러도
        똑같아요.
    goal:
      - node: node5
        availability: drain
        running: 0
      - service: gallery
        running: all
    wrong:
      - when:
          - node: node5
            availability: pause
        say:
          en: |
            A paused node takes no new containers, but keeps those it has: they would go down with the machine
            tonight. `drain` sends them away, too.
          ko: |
            `pause`는 새 컨테이너만 받지 않습니다. 있던 것은 그대로라 오늘 밤 노드와 함께 꺼져요. 있던 것까지 내보내려면
            `drain`입니다.
        try:
          - docker node update --availability pause node5
      - when:
          - nodes: ">= 1"
            availability: drain
          - node: node5
            availability: active
        say:
          en: |
            You have emptied another machine, and the visitors came to `node5` as well. Drain `node5`, and give the
            other one back to work with `--availability active`.
          ko: |
            다른 노드를 비웠네요. 거기 있던 컨테이너가 `node5`로도 옮겨 왔습니다. `node5`를 비우고, 다른 노드는
            `--availability active`로 되살리세요.
        try:
          - docker node update --availability drain node4
    hints:
      - en: The service needs no change. Tell the machine that it is off duty.
        ko: 서비스는 건드릴 것 없습니다. 노드에게 쉬라고만 하세요.
      - en: "In `:nodes` go down to `node5`, and press `r`. The box says where its replicas go."
        ko: "`:nodes`에서 `node5`로 내려가 `r`을 누르세요. 레플리카가 어디로 갈지 확인 창에 나옵니다."
      - en: "Or type `:docker node update --availability drain node5`, then enter twice."
        ko: "또는 `:docker node update --availability drain node5`를 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - docker node update --availability drain node5
      keys:
        - ":nodes<enter>"
        - G
        - r
        - <enter>
    explanation:
      en: |
        Its two replicas were stopped, and two others started elsewhere: in this order, so for a moment there were
        eight. A manager can be drained as well; it goes on voting, only the containers leave.
      ko: |
        거기 있던 레플리카 둘이 멈추고 다른 노드에서 둘이 새로 떴습니다. 이 순서라서 잠깐은 여덟 개였지요. 매니저도 비울 수
        있습니다. 컨테이너만 나가고 투표는 계속합니다.

  - name: return
    text:
      en: |
        The new system is on. Put `node5` back to work with `--availability active`, and look at it: it stays
        empty. Swarm never moves a container that runs well just to make things even.

        If you want them even, say so: `docker service update --force gallery` replaces all ten, one by one, and
        each new one goes where there is most room.
      ko: |
        작업이 끝났습니다. `--availability active`로 `node5`를 되살린 다음 살펴보세요. 여전히 비어 있을 겁니다. 스웜은 잘 도는
        컨테이너를 균형 맞추자고 옮기지는 않거든요.

        고르게 나누고 싶으면 직접 시켜야 합니다. `docker service update --force gallery`가 열 개를 하나씩 새것으로 바꾸고,
        새것은 가장 한가한 노드에서 뜹니다.
    goal:
      - node: node5
        availability: active
        running: ">= 2"
      - service: gallery
        replicas: 10
        running: all
    wrong:
      - when:
          - service: gallery
            replicas: ">= 11"
        say:
          en: |
            The new replicas do go to `node5`, for it has most room. But you want ten, spread evenly, and not more
            of them. Scale back to 10, and force an update.
          ko: |
            늘린 레플리카는 한가한 `node5`로 갑니다. 하지만 필요한 건 더 많은 레플리카가 아니라 고르게 나뉜 열 개예요. 10으로
            되돌리고 업데이트를 강제하세요.
        try:
          - docker node update --availability active node5
          - docker service scale --detach gallery=12
      - when:
          - node: node5
            availability: drain
          - tasks: ">= 1"
            service: gallery
            state: running
            since-begin: new
        say:
          en: |
            All are being replaced, but `node5` is still drained and gets none of them. First make it `active`, then
            force the update again.
          ko: |
            모두 새것으로 바뀌고는 있는데 `node5`가 아직 `drain`이라 하나도 못 받습니다. 먼저 `active`로 바꾸고 다시 업데이트를
            강제하세요.
        try:
          - docker service update --force gallery
    hints:
      - en: Two commands, the machine first, then the service.
        ko: 명령은 두 개입니다. 노드가 먼저, 서비스가 나중이에요.
      - en: "`docker node update --availability active node5`"
        ko: "`docker node update --availability active node5`"
      - en: "Then `docker service update --force gallery`, and a little patience."
        ko: "그다음 `docker service update --force gallery`를 치고 조금 기다리세요."
    solution:
      docker:
        - docker node update --availability active node5
        - docker service update --force gallery
      keys:
        - ":docker node update --availability active node5<enter>"
        - <enter>
        - ":docker service update --force gallery<enter>"
        - <enter>
    explanation:
      en: |
        When the last one is through, there are two on each machine again. A forced update changes nothing about the
        service; it only makes new containers.
        Many teams leave it be, and let the next release do the spreading.
      ko: |
        마지막 하나까지 바뀌면 다시 노드마다 두 개씩입니다. 강제 업데이트는 서비스 내용은 그대로 두고 컨테이너만 새로 만듭니다. 급하지 않으면 다음 릴리스
        때 저절로 고르게 나뉘니 그냥 두는 팀도 많아요.

  - name: leader
    text:
      en: |
        Three managers keep the swarm's memory, and one of them leads: `node1`. What if it dies? Pull its plug with
        `:fault kill node1`, and watch with `:managers`.

        It takes a minute until all is well again; here the clock runs three times as fast. First the others
        notice, then they vote, and then the containers of `node1` are replaced.
      ko: |
        매니저 셋이 스웜의 기억을 나눠 갖고 있고, 지금 리더는 `node1`입니다. 리더가 죽으면 어떻게 될까요?
        `:fault kill node1`로 전원을 뽑고 `:managers`에서 지켜보세요.

        다시 안정될 때까지 1분쯤 걸리는데, 이 수업에서는 시계가 세 배 빠릅니다. 남은 매니저들이 알아채고, 투표하고, `node1`에
        있던 컨테이너를 다른 곳에 새로 띄웁니다.
    goal:
      - swarm: true
        managers: 3
        reachable: 2
        quorum: true
      - nodes: 1
        leader: true
        status: ready
        say: {en: a manager that leads, ko: 이끄는 매니저}
      - service: gallery
        running: all
      - node: node1
        status: down
    wrong:
      - when:
          - node: node1
            availability: drain
        say:
          en: |
            `node1` has no containers now, but it still leads: draining is about work, not about the vote. For the
            test it has to fail without a warning, with `:fault kill node1`.
          ko: |
            `node1`에서 컨테이너는 나갔지만 리더는 그대로입니다. `drain`은 일감을 빼는 것이지 투표권을 빼는 게 아니에요. 예고
            없이 죽어야 시험이 됩니다. `:fault kill node1`을 쓰세요.
        try:
          - docker node update --availability drain node1
      - when:
          - node: node1
            role: worker
        say:
          en: |
            That was a handover in good order: `node1` is a worker now, and another one leads. Do it so when you have
            time. But a broken machine does not ask. Undo, and pull the plug.
          ko: |
            질서 있는 인계였네요. `node1`은 워커가 되고 다른 매니저가 리더를 맡았습니다. 미리 알 때는 이렇게 하세요. 하지만
            고장은 예고가 없지요. 되돌린 다음 전원을 뽑아 보세요.
        try:
          - docker node demote node1
    hints:
      - en: No docker command does it. This is what happens to machines, not what you do to them.
        ko: 도커 명령으로 하는 일이 아닙니다. 노드가 당하는 일이지요.
      - en: "`:fault` stands for all the trouble that this console can make, and `kill` for the plug."
        ko: "`:fault`는 이 콘솔이 일으킬 수 있는 온갖 사고이고, `kill`은 전원을 뽑는 것입니다."
      - en: "Type `:fault kill node1`, enter, read the box, enter."
        ko: "`:fault kill node1`을 쓰고 엔터, 확인 창을 읽고 다시 엔터를 누르세요."
    solution:
      docker:
        - ":fault kill node1"
      keys:
        - ":fault kill node1<enter>"
        - <enter>
    explanation:
      en: |
        For some 20 seconds nobody led. The page went on answering, only nothing could be changed. Then two of three
        agreed on a new leader. More than half of the managers must be there for that: this is the quorum, and it
        is why one takes three or five. A fourth one would help nobody.

        To try it on machines of your own, type `docker swarm leave --force` on the leader.
      ko: |
        20초쯤 리더가 없었습니다. 페이지는 계속 떴지만 아무것도 바꿀 수 없었지요. 그러다 셋 중 둘이 새 리더를 뽑았습니다. 매니저가
        절반 넘게 살아 있어야 뽑을 수 있고, 이걸 쿼럼이라고 해요. 그래서 매니저는 셋이나 다섯을 둡니다. 넷은 셋보다 나을 게
        없어요.

        직접 꾸린 스웜에서는 리더에서 `docker swarm leave --force`를 쳐 보면 됩니다.

  - name: promote
    text:
      en: |
        Look at the first line of the screen: `survives no loss`. Two managers are left of three, and both are needed
        now. `node1` will not come back. So take it off the list of managers, and let `node4` take its place, until
        there are three and all of them answer.

        `docker node demote NODE` makes a worker of a manager, `docker node promote NODE` a manager of a worker.
      ko: |
        화면 첫 줄에 매니저를 하나도 더 잃을 수 없다고 나옵니다. 셋 중 둘만 남아 이제 둘 다 있어야 하거든요. `node1`은 고칠 수
        없다고 합니다. 매니저 명단에서 빼고 `node4`를 그 자리에 올려서, 셋이 모두 응답하게 만드세요.

        `docker node demote 노드`는 매니저를 워커로, `docker node promote 노드`는 워커를 매니저로 바꿉니다.
    goal:
      - swarm: true
        managers: 3
        reachable: all
        quorum: true
    wrong:
      - when:
          - swarm: true
            managers: 4
        say:
          en: |
            One more manager, and yet you are no safer. There are four on the list, so three must answer, and three is
            all you have. The dead one still counts: `docker node demote node1`.
          ko: |
            매니저를 늘렸는데도 안전해지지 않았습니다. 명단에 넷이 있으니 셋이 있어야 하는데, 살아 있는 게 딱 셋이에요. 죽은 매니저도
            머릿수에 들어갑니다. `docker node demote node1`로 빼세요.
        try:
          - docker node promote node4
      - when:
          - swarm: true
            managers: 2
        say:
          en: |
            Two managers now, and both must be there: that is riskier than one alone. The place of `node1` is free:
            promote `node4`.
          ko: |
            이제 매니저가 둘인데, 둘 다 있어야만 합니다. 하나일 때보다 더 위태로워요. `node1`이 비운 자리에 `node4`를 올리세요.
        try:
          - docker node demote node1
    hints:
      - en: Two commands. Which one you type first does not matter here.
        ko: 명령은 두 개입니다. 여기서는 어느 쪽을 먼저 해도 됩니다.
      - en: The dead manager is made a worker, and a living worker a manager.
        ko: 죽은 매니저는 워커로 내리고, 살아 있는 워커를 매니저로 올립니다.
      - en: "`docker node demote node1`, then `docker node promote node4`."
        ko: "`docker node demote node1`, 그다음 `docker node promote node4`입니다."
    solution:
      docker:
        - docker node demote node1
        - docker node promote node4
      keys:
        - ":docker node demote node1<enter>"
        - <enter>
        - ":docker node promote node4<enter>"
        - <enter>
    explanation:
      en: |
        `survives 1 loss`: you may sleep again. `node1` is still listed, as a worker that is `Down`;
        `docker node rm node1` would strike it off. On machines of your own you begin such a swarm with
        `docker swarm init --advertise-addr $(hostname -i)`, and `docker swarm join-token manager` prints what the
        other managers have to type.
      ko: |
        이제 매니저 하나를 더 잃어도 버팁니다. 두 다리 뻗고 자도 되겠네요. `node1`은 `Down`인 워커로 목록에 남아 있고,
        `docker node rm node1`로 지울 수 있습니다. 직접 꾸릴 때는 첫 노드에서
        `docker swarm init --advertise-addr $(hostname -i)`로 시작하고, `docker swarm join-token manager`가 알려 주는
        줄을 다른 매니저에서 치면 됩니다.

  - name: quorum
    text:
      en: |
        Now the night that everybody fears. `node2`, `node3` and `node4` are managers. Let two of them die at once:
        `:fault kill node2,node3`.

        Before you press enter, guess: can visitors still see the gallery? And can you still change anything?
      ko: |
        이제 모두가 두려워하는 그날 밤입니다. 매니저는 `node2`, `node3`, `node4`예요. 이 가운데 둘을 한꺼번에 죽여 봅시다.
        `:fault kill node2,node3`입니다.

        엔터를 누르기 전에 맞혀 보세요. 방문자는 갤러리를 계속 볼 수 있을까요? 그리고 나는 무언가를 바꿀 수 있을까요?
    goal:
      - swarm: true
        quorum: false
      - page: node5:8010
    wrong:
      - when:
          - swarm: true
            managers: 3
            reachable: 2
        say:
          en: |
            One is down, and the other two still agree with each other: you have seen this before. The quorum is lost
            when a second one goes.
          ko: |
            하나만 죽어서는 남은 둘이 뜻을 모을 수 있습니다. 아까 본 그대로지요. 하나가 더 죽어야 쿼럼이 깨집니다.
        try:
          - :fault kill node3
    hints:
      - en: "As with the leader, only with two names."
        ko: 리더 때와 같은데 이름이 둘입니다.
      - en: "The names stand behind one another, with a comma and no blank."
        ko: 이름은 빈칸 없이 쉼표로 이어 씁니다.
      - en: "Type `:fault kill node2,node3`, then enter twice."
        ko: "`:fault kill node2,node3`을 쓰고 엔터를 두 번 누르세요."
    solution:
      docker:
        - ":fault kill node2,node3"
      keys:
        - ":fault kill node2,node3<enter>"
        - <enter>
    explanation:
      en: |
        Ask for the page with `:request node5:8010`: it answers. Try `docker service scale gallery=12`: refused. One
        manager of three may decide nothing, for it cannot know whether the other two are dead, or are deciding
        without it. What runs goes on, but what dies now is not replaced. You have lost the steering wheel, not the
        engine.
      ko: |
        `:request node5:8010`으로 페이지를 요청하면 답이 옵니다. `docker service scale gallery=12`는 거절되고요. 셋 중 혼자
        남은 매니저는 나머지가 죽은 건지, 자기만 빼고 정하고 있는지 알 길이 없어서 아무것도 정하지 않습니다. 돌던 것은 계속
        돌지만 이제 죽으면 채워지지 않아요. 엔진은 도는데 운전대를 잃은 셈입니다.

  - name: rescue
    text:
      en: |
        If one of the two could be switched on again, the quorum would be back by itself: always try that first. But
        suppose that both have burnt.

        `node4` still remembers everything. `docker swarm init --force-new-cluster`, typed on it, tells it to forget
        the others and go on alone; here that is `:force-new-cluster node4`. Do it, and wait until `gallery` has its
        ten replicas.
      ko: |
        둘 중 하나라도 다시 켤 수 있으면 쿼럼은 저절로 돌아옵니다. 언제나 그것부터 해 보세요. 그런데 둘 다 불타 버렸다면요?

        `node4`는 아직 모든 것을 기억합니다. 거기서 `docker swarm init --force-new-cluster`를 치면 나머지를 잊고 혼자 이끌어
        가요. 여기서는 `:force-new-cluster node4`입니다. 실행하고 `gallery`가 다시 열 개가 될 때까지 기다리세요.
    goal:
      - swarm: true
        quorum: true
      - nodes: 1
        leader: true
        status: ready
        say: {en: a manager that leads, ko: 이끄는 매니저}
      - service: gallery
        running: all
      - nodes: 0
        status: unknown
    hints:
      - en: It is for the machine that is left of the three managers.
        ko: 매니저 셋 가운데 살아남은 노드에 하는 일입니다.
      - en: "The box wants the name of the machine typed, for there is no way back."
        ko: 되돌릴 수 없는 일이라, 확인 창에 노드 이름을 직접 쳐야 합니다.
      - en: "Type `:force-new-cluster node4`, enter, then `node4`, enter."
        ko: "`:force-new-cluster node4`를 쓰고 엔터, 이어서 `node4`를 치고 엔터를 누르세요."
    solution:
      docker:
        - ":force-new-cluster node4"
      keys:
        - ":force-new-cluster node4<enter>"
        - node4<enter>
    explanation:
      en: |
        The services, the networks, the secrets: all there, since each manager has a whole copy. At work you would
        promote others at once, for now there is a single one. And the burnt ones must never come back with their old
        memory: they join anew.

        `docker service ls` says more than ten. It still counts what ran on the lost machines, until you strike them
        off with `docker node rm`.
      ko: |
        서비스도 네트워크도 시크릿도 그대로입니다. 매니저마다 전부 복사해 두었으니까요. 지금은 매니저가 하나뿐이니 실무라면 곧바로
        다른 노드를 승격하세요. 죽었던 매니저가 옛 기억을 가진 채 돌아오면 안 되니, 새 노드처럼 다시 참가시켜야 합니다.

        `docker service ls`에는 열 개가 넘게 나옵니다. 잃어버린 노드에서 돌던 것까지 세거든요. `docker node rm`으로 그 노드를
        지우면 맞아집니다.

question:
  text:
    en: |
      `node4` leads, `node5` works, and ten replicas of `gallery` are spread over the two. Now a digger cuts the cable
      of `node5`. The machine itself is fine. How many replicas are really at work after a minute?
    ko: |
      `node4`가 이끌고 `node5`가 거들며 `gallery` 레플리카 열 개를 나눠 돌립니다. 그런데 굴착기가 `node5`의 통신선을 끊었어요.
      노드 자체는 멀쩡합니다. 1분 뒤 실제로 돌고 있는 레플리카는 모두 몇 개일까요?
  answers:
    - text: {en: Fewer than ten, ko: 열 개보다 적게}
      reply:
        en: For a short while, as far as `node4` can tell. Then it replaces what it has lost sight of.
        ko: "`node4`가 보기에 잠깐은 그렇습니다. 곧 안 보이는 만큼 새로 채워 넣지요."
    - text: {en: Ten, ko: 열 개}
      reply:
        en: So `node4` believes. But nobody could tell `node5` to stop.
        ko: "`node4`는 그렇게 압니다. 하지만 `node5`에게 멈추라고 말해 줄 방법이 없어요."
    - text: {en: More than ten, ko: 열 개보다 많이}
      right: true
      reply:
        en: Yes. `node4` starts new ones, and those on `node5` run on, for they know nothing of it.
        ko: 맞습니다. `node4`는 새로 띄우고, `node5`에 있던 것은 아무것도 모른 채 계속 돕니다.
  then:
    - :fault isolate node5
  outcome:
    - node: node5
      status: down
    - tasks: 10
      service: gallery
      node: node4
      state: running
  explanation:
    en: |
      When the cable is mended, the surplus is stopped. For pages that is harmless, for two databases it is not. And it
      is why one swarm should not reach over distant data centres: a slow line looks like death. Better a swarm in
      each, and the visitors are sent to the nearest.
    ko: |
      선이 이어지면 남는 것은 멈춥니다. 웹 페이지라면 괜찮지만 데이터베이스가 둘이 되면 큰일이지요. 멀리 떨어진 데이터센터를 스웜
      하나로 묶지 않는 이유이기도 합니다. 느린 회선은 죽은 노드처럼 보이거든요. 센터마다 스웜을 따로 두고, 방문자를 가까운 곳으로
      보내는 편이 낫습니다.
"""###,
    ]
}
