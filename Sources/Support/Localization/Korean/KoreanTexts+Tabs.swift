extension KoreanTexts {
    static let tabs = #"""
        Next tab
            다음 탭
        Previous tab
            이전 탭
        Switch to the tab with that number
            해당 번호의 탭
        open another cluster in a new tab
            다른 클러스터를 새 탭에서 열기
        switch to a tab by number or name (default: the next tab)
            해당 번호나 이름의 탭, 생략하면 다음 탭
        toggle showing two tabs side by side
            두 탭을 나란히 보기, 또는 다시 하나만 보기
        no such tab: %@ (open tabs: %@)
            %@{이라}는 탭이 없습니다. 열린 탭: %@
        no other tab is named %@; open one with :attach HOST or CONTEXT
            %@{이라}는 다른 탭이 없습니다. :attach HOST 또는 CONTEXT로 엽니다
        export a stack or service to files and plan it on another tab's cluster
            파일로 저장하고 다른 탭의 클러스터에 배포 계획 세우기
        only one tab is open; open another with :attach HOST or CONTEXT
            탭이 하나뿐입니다. :attach HOST 또는 CONTEXT로 새로 엽니다
        no such tab: %@
            탭 %@{이} 없습니다
        %@ in progress; repeat the command to close the tab anyway
            %@ 진행 중입니다. 다시 누르면 닫습니다
        split view needs %@ columns, but the terminal has %@
            나란히 보려면 %@열이 필요한데 %@열뿐입니다
        %@ in progress in other tabs; press ^c again to quit anyway
            다른 탭에서 %@ 진행 중입니다. ^c를 다시 누르면 종료합니다
        ✗ lost %@
            ✗ 끊김 %@
        no response yet
            아직 응답 없음
        ✗ NO QUORUM
            ✗ 쿼럼 없음
        ✗ no leader
            ✗ 리더 없음
        ▲ %@ not ready
            ▲ %@ ready 아님
        open a simulated copy of this swarm in a new tab, to try changes and faults
            이 스웜의 시뮬레이션 사본을 새 탭에서 열어 변경과 장애 시험하기
        COPY from %@
            %@의 사본
        about this copy
            이 사본에 대하여
        This is a simulated copy of %@, taken at %@.
            %2$@에 복사한 %1$@의 시뮬레이션 사본입니다.
        It cannot reach the swarm, and is discarded when you close the tab.
            실제 스웜에는 접근할 수 없고, 탭을 닫으면 사라집니다.
        Press Esc to start. :rehearse shows this page again.
            Esc를 눌러 시작하세요. 이 화면은 :rehearse로 다시 볼 수 있습니다.
        Assumptions
            가정
        Containers start, stop and fail as their recent tasks did. A new image is assumed to work.
            컨테이너는 최근 태스크처럼 시작하고, 멈추고, 실패합니다. 새 이미지는 정상이라고 가정합니다.
        Every node has every image. Links and disks have no delay.
            모든 노드에 모든 이미지가 있습니다. 링크와 디스크에는 지연이 없습니다.
        Where several nodes fit, Swarm can choose another one.
            알맞은 노드가 여럿이면 스웜은 다른 노드를 고를 수 있습니다.
        Logs, usage and responses are simulated. Secrets and volumes are empty.
            로그, 사용량, 응답은 시뮬레이션입니다. 비밀 값과 볼륨은 비어 있습니다.
        Gates, node commands, plugins and URL probes do not run.
            게이트, 노드 명령, 플러그인, URL 프로브는 실행되지 않습니다.
        Nodes with data
            데이터가 있는 노드
        no node is known
            노드를 알 수 없음
        An update that was waiting for a node is paused.
            노드를 기다리던 업데이트는 일시 중지됩니다.
        no data yet
            아직 데이터 없음
        The volumes of %@ could not be listed.
            %@의 볼륨 목록을 읽지 못했습니다.
        a copy cannot deploy to another tab; use :deploy in that tab
            사본에서는 다른 탭에 배포할 수 없습니다. 그 탭에서 :deploy를 쓰세요
        a copy cannot probe a URL; use :probe PORT
            사본에서는 URL에 프로브를 보낼 수 없습니다. :probe PORT를 쓰세요
        plugins do not run in a copy, because they could reach the real swarm
            플러그인은 실제 스웜에 접근할 수 있으므로 사본에서는 실행되지 않습니다
        Open %@
            %@ 열기
        Copy the swarm
            스웜 복사
        Keys are ignored until the tab opens.
            탭이 열릴 때까지 키 입력을 무시합니다.
        ^c: cancel
            ^c: 취소
        Esc: close
            Esc: 닫기
        """#
}
