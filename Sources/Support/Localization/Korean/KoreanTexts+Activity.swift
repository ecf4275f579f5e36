extension KoreanTexts {
    static let activity = #"""
        node %@ joined
            노드 %@ 참가
        node %@ removed
            노드 %@ 제거됨
        node %@ is %@%@
            노드 %@ %@%@
        node %@ availability %@
            노드 %@ 가용성 %@
        is now a manager
            매니저로 승격됨
        is now a worker
            워커로 강등됨
        node %@ %@
            노드 %@ %@
        node %@ is now the leader
            노드 %@{이} 리더가 됨
        manager %@ is %@
            매니저 %@ %@
        node %@ labels changed
            노드 %@의 레이블이 바뀜
        service %@ created
            서비스 %@ 생성됨
        service %@ removed
            서비스 %@ 제거됨
        are running
            실행 시작
        were rejected
            거부됨
        completed
            완료
        were orphaned
            orphaned
        cannot be scheduled
            배치할 노드 없음
        %@: %@ tasks %@
            %@: 태스크 %@개 %@
        %@ running%@
            %@ 실행%@
        %@ running%@ after %@s
            %@ 실행%@, %@초 만에
        %@ failed%@%@
            %@ 실패%@%@
        %@ rejected%@%@
            %@ 거부됨%@%@
        %@ completed%@
            %@ 완료%@
        %@ orphaned%@
            %@ orphaned%@
        %@ cannot be scheduled%@
            %@ 배치 대기%@
        step
            이동
        the deployment has not started
            아직 시작하지 않았습니다
        no multi-step operation is in progress
            진행 중인 단계별 작업이 없습니다
        %@: may have been applied
            %@: 이미 실행되었을 수 있습니다
        %@: stopped
            %@: 중지됨
        %@: stopped, %@ skipped
            %@: 중지됨, %@ 미실행
        No messages yet.
            아직 메시지가 없습니다.
        Messages that appear briefly at the bottom of the screen are kept here.
            화면 아래에 잠시 나온 메시지를 여기서 다시 볼 수 있습니다.
        Create a swarm of %@
            %@{으로} 스웜 시작
        %@: accepted
            %@: 접수됨
        i accepted in %@
            i %@ 만에 접수
        are pending while their old tasks stop
            이전 태스크가 멈추는 동안 대기 중
        %@ is pending while its old task stops%@
            %@ 이전 태스크가 멈추는 동안 대기 중%@
        """#
}
