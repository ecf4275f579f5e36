extension KoreanTexts {
    static let drawing = #"""
        LAST KNOWN:
            마지막으로 알려진 상태:
        help
            도움말
        dashboard
            대시보드
        deck
            대시보드
        for %@
            (%@ 동안)
        skep
            =
        SIMULATED
            =
        LIVE
            =
        LOCAL
            =
        no fault tolerance
            장애 여유 없음
        tolerates no failures
            장애 여유 없음
        tolerates %@
            %@ 허용
        NO QUORUM
            쿼럼 없음
        not in a swarm yet
            아직 스웜에 속하지 않음
        %@ · %@ reachable
            %@ · 연결 %@
        no leader
            리더 없음
        %@/%@ ready
            %@/%@ ready
        %@/%@ running
            %@/%@ running
        STALE for %@: %@
            %@째 갱신 없음: %@
        FROZEN at %@ · %@ hidden · %@: resume
            %@에 고정 · 못 본 %@ · %@ 계속
        clock PAUSED at %@
            시계 %@에 멈춤
        READ-ONLY
            읽기 전용
        READ-ONLY: %@
            읽기 전용: %@
        rollout of %@
            롤링 업데이트 · %@
        logs of %@
            로그 · %@
        waiting for the cluster …
            클러스터를 기다리는 중 …
        SIMULATED (served)
            =
        %@ is not ready
            %@: ready 아님
        docker
            =
        %@ is updating
            %@ 업데이트 중
        """#
}
