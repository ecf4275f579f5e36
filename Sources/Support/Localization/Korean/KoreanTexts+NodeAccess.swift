extension KoreanTexts {
    static let access = #"""
        node access
            노드로 가는 길
        node connections
            노드로 가는 길
        connections to %@
            %@{로} 가는 길
        detached shells
            남겨 둔 셸
        test the connection to the engine of one node or all nodes, and suggest fixes
            노드 자신의 엔진에 어떻게 연결되는지, 안 되면 이유와 해결 방법. 이름이 없으면 모든 노드
        list the shells that you detached with ctrl-p ctrl-q, or reattach to shell N
            ctrl-p ctrl-q로 남겨 둔 셸과 명령. 번호를 주면 그리로 돌아갑니다
        connecting to %@ …
            %@에 묻는 중 …
        connected to %@ in %@
            %@에 %@ 만에 연결했습니다
        %@ is unreachable
            %@에 연결할 수 없습니다
        Response time
            응답 시간
        Clock
            시계
        Failed attempts
            먼저 시도한 길
        connecting: %@ nodes reachable so far
            묻는 중: 지금까지 노드 %@에 연결했습니다
        all nodes are reachable
            모든 노드에 연결했습니다
        %@ nodes are reachable
            노드 %@에 연결했습니다
        %@ behind the local clock
            이 컴퓨터보다 %@ 느림
        %@ ahead of the local clock
            이 컴퓨터보다 %@ 빠름
        %@ is still running: use :shells %@ to reattach
            %@ 계속 실행 중: :shells %@ 입력으로 돌아갑니다
        no detached shells: press ctrl-p ctrl-q in a shell to detach
            남겨 둔 셸이 없습니다. ctrl-p ctrl-q로 남겨 둡니다
        shell %@ not found: use :shells to list detached shells
            셸 %@{이} 없습니다. :shells가 남겨 둔 셸을 보여 줍니다
        service %@ has no running task
            서비스 %@에 실행 중인 태스크가 없습니다
        task %@ is not running (state: %@)
            태스크 %@{은} 실행 중이 아닙니다: %@
        %@  shows the host key and saves it when you accept
            %@  호스트 키를 보여 주고, 동의하면 기억합니다
        %@  and add the user to the docker group, or set another user under nodes: in config.yml
            %@  그곳에서 docker 그룹에 들어가거나 다른 사용자를 지정합니다: config.yml의 nodes:
        docker was not found for this user on the node: install it, or set another connection under nodes: in config.yml
            그곳에 이 사용자가 쓸 docker 명령이 없습니다. 설치하거나 다른 길을 지정합니다: config.yml의 nodes:
        if the node is reachable at another address, set it under nodes: in config.yml
            여기서 다른 주소를 쓴다면 지정합니다: config.yml의 nodes:
        %@ docker version  shows the full error
            %@ docker version  자세히 보여 줍니다
        set the address of %@ under nodes: in config.yml
            %@의 주소를 지정합니다: config.yml의 nodes:
        if your key has a passphrase, run ssh-add; if the node has no such account, set user: under nodes: in config.yml; otherwise install the key with %@
            키에 암호가 있으면 ssh-add를 실행하세요. 노드에 그 계정이 없으면 config.yml의 nodes: 아래에 user:를 설정하세요. 그 밖에는 %@ 명령으로 키를 설치하세요
        Logins and commands of this run
            이번 실행의 로그인과 명령
        rejected SSH login
            거부된 SSH 로그인
        SSH login
            SSH 로그인
        in %@: %@
            %@ 안에서: %@
        on the host: %@
            호스트에서: %@
        free disk space is unknown on %@, because of manager-only in config.yml
            config.yml의 manager-only 설정 때문에 %@의 디스크 여유 공간을 알 수 없습니다
        %@ of %@ inodes free (%@)
            inode 여유 %@ / %@ (%@)
        """#
}
