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
        history
            변경 이력
        the history of changes
            변경 이력
        list who changed the swarm, with each result and downtime
            누가 스웜을 바꿨는지 결과, 중단 시간과 함께 표시
        No changes found
            변경 내역이 없습니다
        CHANGE
            변경
        note: %@
            메모: %@
        Unfinished: %@: %@. %@
            끝나지 않음: %@: %@. %@
        These changes were rehearsed on a simulated copy of %@, taken at %@ UTC.
            %@의 시뮬레이션 사본(%@ UTC 기준)에서 리허설한 변경입니다.
        done in %@
            %@ 만에 완료
        failed after %@
            %@ 뒤 실패
        timed out after %@
            %@ 뒤 시간 초과
        interrupted at an unknown time
            알 수 없는 시각에 중단됨
        interrupted after %@
            %@ 뒤 중단됨
        sent without waiting for the result
            결과를 기다리지 않고 보냄
        still running
            아직 실행 중
        running or interrupted
            실행 중이거나 중단됨
        no downtime
            서비스 중단 없음
        %@ was down until %@
            %@ 서비스가 %@까지 중단됨
        %@ was down for %@
            %@ 서비스가 %@ 동안 중단됨
        %@ went down at %@
            %@ 서비스가 %@에 중단됨
        started
            시작됨
        To play a bad release, use the tag crash, unhealthy or missing.
            잘못된 릴리스를 재현하려면 crash, unhealthy 또는 missing 태그를 사용하세요.
        A service stays healthy while a service that it needs, such as its database, is down.
            데이터베이스처럼 필요한 서비스가 중단되어도 서비스는 정상으로 남습니다.
        Afterward, :history lists what you did, and :save FILE saves that list.
            끝나면 :history가 실행한 작업을 보여 주고, :save FILE이 그 목록을 저장합니다.
        %@; %@
            =
        %@ went down again at %@
            %@ 서비스가 %@에 다시 중단됨
        %@: an update or a restart began
            %@: 업데이트 또는 재시작이 시작됨
        %@ is not retired yet. To continue, run: skep retire %@
            %@ 노드의 퇴역이 끝나지 않았습니다. 계속하려면 다음을 실행하세요: skep retire %@
        unknown
            알 수 없음
        """#
}
