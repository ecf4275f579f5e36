extension KoreanTexts {
    static let reach = #"""
        ways to nodes
            노드로 가는 길
        ways to the nodes
            노드로 가는 길
        ways to %@
            %@{로} 가는 길
        shells left running
            남겨 둔 셸
        how a node's own engine is reached, or why not and what helps; all without a name
            노드 자신의 엔진에 어떻게 연결되는지, 안 되면 이유와 해결 방법. 이름이 없으면 모든 노드
        shells and commands that ctrl-p ctrl-q has left running; with a number back to one
            ctrl-p ctrl-q로 남겨 둔 셸과 명령. 번호를 주면 그리로 돌아갑니다
        asking %@ …
            %@에 묻는 중 …
        %@ was reached in %@
            %@에 %@ 만에 연결했습니다
        %@ cannot be reached
            %@에 연결할 수 없습니다
        Answers in
            응답 시간
        Clock
            시계
        Tried before
            먼저 시도한 길
        asking: %@ nodes were reached so far
            묻는 중: 지금까지 노드 %@에 연결했습니다
        every node was reached
            모든 노드에 연결했습니다
        %@ nodes were reached
            노드 %@에 연결했습니다
        %@ behind this machine's
            이 컴퓨터보다 %@ 느림
        %@ ahead of this machine's
            이 컴퓨터보다 %@ 빠름
        %@ goes on: :shells %@ comes back
            %@ 계속 실행 중: :shells %@ 입력으로 돌아갑니다
        no shell was left running: ctrl-p ctrl-q leaves one
            남겨 둔 셸이 없습니다. ctrl-p ctrl-q로 남겨 둡니다
        there is no shell %@: :shells lists those left running
            셸 %@{이} 없습니다. :shells가 남겨 둔 셸을 보여 줍니다
        service %@ has no running task
            서비스 %@에 실행 중인 태스크가 없습니다
        task %@ does not run: it is %@
            태스크 %@{은} 실행 중이 아닙니다: %@
        %@  shows its key, and remembers it once you have agreed
            %@  호스트 키를 보여 주고, 동의하면 기억합니다
        %@  and join the group docker there, or name another user: nodes: in config.yml
            %@  그곳에서 docker 그룹에 들어가거나 다른 사용자를 지정합니다: config.yml의 nodes:
        %@  lets your key in; ssh-add unlocks one that has a passphrase
            %@  키를 등록합니다. 암호가 있는 키는 ssh-add로 풉니다
        there is no docker command for this user there: install it, or name another way: nodes: in config.yml
            그곳에 이 사용자가 쓸 docker 명령이 없습니다. 설치하거나 다른 길을 지정합니다: config.yml의 nodes:
        if it has another address from here, name it: nodes: in config.yml
            여기서 다른 주소를 쓴다면 지정합니다: config.yml의 nodes:
        %@ docker version  shows more
            %@ docker version  자세히 보여 줍니다
        name the address of %@: nodes: in config.yml
            %@의 주소를 지정합니다: config.yml의 nodes:
        """#
}
