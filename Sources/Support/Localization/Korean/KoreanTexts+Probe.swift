extension KoreanTexts {
    static let probe = #"""
        probe
            프로브
        latency
            지연 시간
        up to %@ ms
            최대 %@ ms
        fix: %@
            해결: %@
        probe: %@
            프로브: %@
        probe stopped: %@
            프로브 중지됨: %@
        no request has succeeded yet (%@ failed): %@
            아직 성공한 요청이 없습니다(실패 %@개): %@
        %@ requests, %@ failed
            요청 %@개, 실패 %@개
        the cause is unknown
            원인을 알 수 없습니다
        %@ failed (%@): %@
            %@개 실패(%@): %@
        %@ stopped before its replacement was running
            대체 태스크가 실행되기 전에 %@{이} 멈췄습니다
        %@ got requests before it was ready
            %@{이} 준비되기 전에 요청을 받았습니다
        %@ exited without finishing its requests
            %@{이} 처리 중인 요청을 마치지 않고 종료했습니다
        %@ ignored SIGTERM and was killed
            %@{이} SIGTERM을 무시해 강제 종료되었습니다
        a proxy kept using %@ after it stopped
            프록시가 멈춘 %@{을} 계속 사용했습니다
        %@ crashed
            %@{이} 비정상 종료했습니다
        set update_config.order to start-first, or run more replicas
            update_config.order를 start-first로 설정하거나 레플리카를 늘리세요
        add a health check, so that a task gets traffic only when it is ready
            준비된 태스크만 트래픽을 받도록 헬스 체크를 추가하세요
        on SIGTERM, stop accepting connections and finish the open requests
            SIGTERM을 받으면 새 연결을 받지 말고 처리 중인 요청을 마치세요
        handle SIGTERM in PID 1: use the exec form of CMD, or set init: true
            PID 1에서 SIGTERM을 처리하세요. CMD를 exec 형식으로 쓰거나 init: true를 설정합니다
        route the proxy to the service's virtual IP, or keep serving until it refreshes
            프록시가 서비스의 가상 IP를 쓰게 하거나, 프록시가 갱신될 때까지 계속 응답하세요
        find the cause with skep why SERVICE
            skep why SERVICE로 원인을 확인하세요
        send GET requests and plot the failures on the rollout screen; PORT is for simulated clusters
            GET 요청을 보내고 실패를 롤링 업데이트 화면에 표시, PORT는 시뮬레이션 클러스터용
        a recording cannot be probed
            녹화에는 프로브를 실행할 수 없습니다
        Start or stop a probe that measures lost requests
            유실되는 요청을 측정하는 프로브 시작 또는 중지
        Services that are down during each update
            업데이트할 때마다 중단되는 서비스
        the only replica stops before its replacement starts
            하나뿐인 레플리카가 대체 태스크보다 먼저 멈춥니다
        unless the image has a health check, a new task gets requests as soon as its container starts
            이미지에 헬스 체크가 없다면 새 태스크는 컨테이너가 시작되자마자 요청을 받습니다
        Traefik routes that bypass the virtual IP
            가상 IP를 우회하는 Traefik 라우트
        Traefik polls the tasks every 15 seconds, so it can keep using a stopped task
            Traefik은 15초마다 태스크를 조회하므로 멈춘 태스크를 계속 사용할 수 있습니다
        the new release returns errors (%@)
            새 릴리스가 오류를 반환합니다(%@)
        abort or undo the release, and read its logs with skep logs SERVICE
            릴리스를 중단하거나 되돌리고 skep logs SERVICE로 로그를 확인하세요
        """#
}
