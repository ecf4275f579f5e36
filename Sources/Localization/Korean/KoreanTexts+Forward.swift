extension KoreanTexts {
    static let forward = #"""
        forwarded ports
            전달된 포트
        %@ is no port: it must be PORT or LOCALPORT:PORT
            %@{은} 포트가 아닙니다. PORT 또는 LOCALPORT:PORT여야 합니다
        no task of %@ runs
            %@의 실행 중인 태스크가 없습니다
        no port is open: forward TASK PORT opens one on this machine
            열린 포트가 없습니다. forward TASK PORT로 이 머신에 엽니다
        looking for a way there …
            경로를 찾는 중 …
        %@ open, %@ in all, by %@
            열림 %@, 전체 %@, %@ 사용
        the past has no ports: F8 goes to the present
            과거에는 포트가 없습니다. F8로 현재로 갑니다
        port %@ of this machine leads to %@ already
            이 머신의 포트 %@{은} 이미 %@{으로} 이어집니다
        %@ leads to %@:%@
            %@{은} %@:%@{으로} 이어집니다
        copied %@
            %@ 복사함
        Open one of its ports on this machine
            포트 하나를 이 머신에 열기
        Close this port of this machine
            이 머신의 이 포트 닫기
        Copy its address
            주소 복사
        a port of a task's container on this machine, until it is closed; alone, those open
            태스크 컨테이너의 포트를 닫을 때까지 이 머신에 열기, 단독으로는 열린 목록
        a published port on this machine, in the browser (simulated clusters)
            공개된 포트를 이 머신에 열어 브라우저로 보기 (시뮬레이션 클러스터)
        no service publishes port %@
            포트 %@{을} 공개한 서비스가 없습니다
        %@ leads to %@
            %@{은} %@{으로} 이어집니다
        a port is missing: forward %@ PORT
            포트가 없습니다: forward %@ PORT
        """#
}
