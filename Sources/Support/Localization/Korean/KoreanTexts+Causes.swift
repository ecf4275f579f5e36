extension KoreanTexts {
    static let causes = #"""
        %@ healthy
            %@ 정상
        %@ is %@.
            %@: %@.
        %@ likely cause
            유력한 원인 %@개
        %@ on every node
            모든 노드에서 %@
        %@ on network %@
            %2$@ 네트워크에서 %1$@
        %@ only on %@
            %2$@에서만 %1$@
        %@ resolves to %@
            %@ 이름이 %@{으로} 조회됩니다
        %@ running; check that they listen on 0.0.0.0
            %@ 실행 중. 0.0.0.0에서 수신하는지 확인하세요
        Changed
            변경
        Explain the state of the service
            서비스 상태 설명
        It has no published port and no network, so no client can connect to it.
            게시된 포트와 네트워크가 없어서 클라이언트가 연결할 수 없습니다.
        Likely cause
            유력한 원인
        Names
            이름
        Published ports
            게시된 포트
        Services that name a service on another network
            다른 네트워크의 서비스를 가리키는 서비스
        Services that use a name of several stacks
            여러 스택에 있는 이름을 쓰는 서비스
        Short names that several stacks have on one network
            한 네트워크에서 여러 스택이 함께 쓰는 짧은 이름
        Show the merged logs of all affected services, from the first failure
            영향을 받은 모든 서비스의 로그를 첫 실패부터 합쳐서 보기
        The specs show no broken step. Test the connections
            정의에는 끊긴 단계가 없습니다. 연결을 테스트하세요
        Traefik (%@) shares no network with it
            Traefik(%@)과 함께 쓰는 네트워크가 없습니다
        Traefik cannot detect its port, and no label sets one
            Traefik이 포트를 감지할 수 없고, 포트를 지정한 레이블도 없습니다
        Traefik routes that do not work
            동작하지 않는 Traefik 경로
        Traefik routes that may not work
            동작하지 않을 수 있는 Traefik 경로
        a client that uses such a name can reach either service
            이 이름을 쓰는 클라이언트는 어느 서비스에든 연결될 수 있습니다
        a connection can reach either service, such as the database of another environment
            다른 환경의 데이터베이스처럼 어느 서비스에든 연결될 수 있습니다
        a higher limit has not helped, so look for a memory leak, or limit the program's own heap
            제한을 늘려도 소용없었습니다. 메모리 누수를 찾거나 프로그램의 힙을 제한하세요
        a longer start period has not helped; see the health check output below
            시작 기간을 늘려도 소용없었습니다. 아래의 헬스 체크 출력을 확인하세요
        a restart has not helped, so read Docker's log on %@
            재시작해도 소용없었습니다. %@에서 도커 로그를 확인하세요
        attach both services to one overlay network
            두 서비스를 같은 오버레이 네트워크에 연결하세요
        attach it to a network of the other service
            상대 서비스의 네트워크에 연결하세요
        enable it
            사용하도록 설정하세요
        it likely uses %@ (%@), but they share no network
            %@(%@) 서비스를 쓰는 것으로 보이지만 함께 쓰는 네트워크가 없습니다
        its Traefik labels are container labels, which the Swarm provider does not read
            Traefik 레이블이 컨테이너 레이블이라서 스웜 프로바이더가 읽지 않습니다
        its Traefik route does not work
            Traefik 경로가 동작하지 않습니다
        move the labels under deploy in the stack file, or add them with --label-add
            스택 파일에서 레이블을 deploy 아래로 옮기거나 --label-add로 추가하세요
        none, so no client outside the swarm connects directly
            없음. 스웜 밖의 클라이언트는 직접 연결할 수 없습니다
        release %@ at %@: %@
            %2$@의 릴리스 %1$@: %3$@
        release %@: %@
            릴리스 %@: %@
        requests through the proxy can time out or get a 404 response
            프록시를 거치는 요청이 시간 초과되거나 404 응답을 받을 수 있습니다
        run a command that stays in the foreground, or make the service a job if it is meant to finish
            포그라운드에서 계속 실행되는 명령을 쓰세요. 끝나는 작업이라면 서비스를 잡으로 만드세요
        scaled to 0, but a failing service uses it
            0으로 스케일되었지만 실패 중인 서비스가 사용합니다
        start it
            시작하세요
        start with the likely cause
            유력한 원인부터 확인하세요
        the name %@ (%@) resolves to %@
            %@(%@) 이름이 %@{으로} 조회됩니다
        the name of a service resolves only on the networks that it is attached to
            서비스 이름은 그 서비스가 연결된 네트워크에서만 조회됩니다
        this problem affects no service
            이 문제는 서비스에 영향을 주지 않습니다
        through Traefik (%@)
            Traefik(%@) 경유
        use 127.0.0.1 in the health check, because the service's own name %@ leads only to healthy tasks
            헬스 체크에 127.0.0.1을 쓰세요. 서비스 자신의 이름 %@{은} 정상 태스크로만 연결됩니다
        use the full name of one service, such as %@
            %@처럼 한 서비스의 전체 이름을 쓰세요
        use the full names of these services in their clients
            클라이언트에서 이 서비스들의 전체 이름을 쓰세요
        used by at least %@
            적어도 %@에서 사용
        %@ of %@ addresses are in use
            주소 %2$@개 중 %1$@개 사용 중
        no error of %@ has named it
            %@의 오류 중 이 서비스를 언급한 것이 없습니다
        %@ logged errors that name it before its last update, which may have fixed them
            %@: 마지막 업데이트 전에 이 서비스를 언급한 오류가 있습니다. 업데이트로 해결되었을 수 있습니다
        only if skep network check --probe finds that the virtual IPs work, add the label %@=true
            skep network check --probe로 가상 IP가 동작하는 것을 확인한 경우에만 %@=true 레이블을 추가하세요
        explain the state of a task, service or node, and where a replica would run
            태스크, 서비스, 노드의 상태와 레플리카가 실행될 위치 설명
        its new tasks run now, so continue it
            새 태스크가 지금은 실행 중이므로 업데이트를 재개하세요
        Likely to recover too: %@
            함께 복구될 가능성이 높은 서비스: %@
        logs new errors since its last release
            마지막 릴리스 이후 새 오류를 기록합니다
        new errors
            새 오류
        read them
            오류를 확인하세요
        Recent failures
            최근 실패
        %@ × on %@, last %@ ago: %@
            %2$@에서 %1$@회, 마지막은 %3$@ 전: %4$@
        if it fails again:
            다시 실패하면:
        Swarm would choose %@, which could not start the last task: %@
            스웜이 선택할 노드는 %@인데, 이 노드는 마지막 태스크를 시작하지 못했습니다: %@
        check the machine and its connection to the managers
            컴퓨터와 매니저 연결을 확인하세요
        this problem is not about a service or node
            이 문제는 서비스나 노드에 관한 것이 아닙니다
        Explain the state of the service or node
            서비스 또는 노드의 상태 설명
        """#
}
