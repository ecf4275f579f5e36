extension KoreanTexts {
    static let forward = #"""
        forwarded ports
            전달된 포트
        invalid port %@: use PORT or LOCALPORT:PORT
            %@{은} 포트가 아닙니다. PORT 또는 LOCALPORT:PORT여야 합니다
        no forwarded ports: use forward TASK PORT to forward one
            열린 포트가 없습니다. forward TASK PORT로 이 컴퓨터에 엽니다
        connecting …
            경로를 찾는 중 …
        %@ open, %@ total, via %@
            열림 %@, 전체 %@, %@ 사용
        cannot forward ports while you rewind: press F8 to return to the present
            과거에는 포트가 없습니다. F8로 현재로 갑니다
        local port %@ is already forwarded to %@
            이 컴퓨터의 포트 %@{은} 이미 %@{으로} 이어집니다
        forwarding %@ to %@:%@
            %@{은} %@:%@{으로} 이어집니다
        copied %@
            %@ 복사함
        Forward a local port to the task
            포트 하나를 이 컴퓨터에 열기
        Stop forwarding the port
            이 컴퓨터의 이 포트 닫기
        Copy the address
            주소 복사
        forward a local port to a task's container, or list the forwarded ports
            태스크 컨테이너의 포트를 닫을 때까지 이 컴퓨터에 열기, 단독으로는 열린 목록
        open a published port in the browser (simulated clusters)
            공개된 포트를 이 컴퓨터에 열어 브라우저로 보기 (시뮬레이션 클러스터)
        no service publishes port %@
            포트 %@{을} 공개한 서비스가 없습니다
        forwarding %@ to %@
            %@{은} %@{으로} 이어집니다
        missing port: use forward %@ PORT
            포트가 없습니다: forward %@ PORT
        """#
}
