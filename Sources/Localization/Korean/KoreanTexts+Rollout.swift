extension KoreanTexts {
    static let rollout = #"""
        Follow the slots that are worked on
            작업 중인 슬롯 따라가기
        AUTOMATIC ROLLBACK
            자동 롤백
        under way
            진행 중
        PAUSED
            멈춤
        nothing to do
            할 일 없음
        not begun
            시작 전
        %@/%@ new
            새 버전 %@/%@
        , %@ at work
            , 작업 중 %@
        , %@ without a node
            , 노드 없음 %@
        only a forced update (r) places it
            강제 업데이트(r)로만 배치됨
        a job has no rollout: these are its tasks
            작업(job)에는 롤아웃이 없어 태스크를 보여 줍니다
        , batch %@ of %@
            , 묶음 %@/%@
        all are new; Swarm waits for a task that was lost, until the next update
            모두 새 버전이지만, 스웜은 잃은 태스크를 다음 업데이트까지 기다립니다
        complete in %@ s if nothing fails
            실패가 없으면 %@초 뒤 완료
        about %@ left
            약 %@ 남음
        %@ failed
            %@개 실패
        %@ failed, none counts
            %@개 실패, 집계 안 됨
        roll back
            롤백
        the second
            두 번째
        the third
            세 번째
        the %@th
            %@번째
        %@ failed, back to
            %@ 실패, 롤백 →
        (%@ tries)
            (%@번 시도)
        waits for its turn
            차례를 기다림
        no node: %@
            노드 없음: %@
        held for the restart delay
            재시작 지연 동안 대기
        held until the old one is down
            이전 태스크 종료 대기
        assigning
            배정 중
        starting, not healthy yet
            시작 중, 헬스 체크 전
        in watch
            관찰 중
        watched %@ s more
            %@초 더 관찰
        kept, nothing to replace
            유지, 교체할 것 없음
        stopped, to be replaced
            중지됨, 교체 예정
        done%@
            완료%@
        failed%@: %@
            실패%@: %@
        SLOT
            슬롯
        OLD
            이전
        NEW
            신규
        PROGRESS
            진행
        asgn
            배정
        prep
            준비
        watch
            관찰
        HELD
            보류
        resume goes on with it
            resume으로 계속
        STANDS
            정체
        at least
            최소
        %@%@ failed, the first makes it %@
            %@%@개 실패, 첫 번째 실패 시 %@
        %@%@ failed, %@ allowed, %@ makes it %@
            %@%@개 실패, %@개까지 허용, %@ 실패 시 %@
        ▲ %@ of %@ end again and again since: to Swarm that is no failure
            ▲ 이후 %2$@개 중 %1$@개가 종료를 반복하지만 스웜은 실패로 세지 않습니다
        one more node
            노드 추가
        a rollback
            롤백
        stop-first
            stop-first로 변경
        a higher limit with stop-first
            한도를 높이고 stop-first로 변경
        a higher limit
            한도 높이기
        smaller reservations with stop-first
            예약을 줄이고 stop-first로 변경
        smaller reservations
            예약 줄이기
        what helps: %@
            해결 방법: %@
        ends again and again
            종료 반복
        waits until the update goes on
            업데이트 재개 대기
        as it was
            이전 그대로
        no update so far
            아직 업데이트 없음
        at least %@ failed in the update, %@ in the rollback
            업데이트에서 최소 %@개, 롤백에서 %@개 실패
        Swarm waits for a new task on %@, which is down
            스웜이 다운된 %@의 새 태스크를 기다립니다
        a forced update
            강제 업데이트
        Swarm waits for a new task on %@ that it has given up itself
            스웜이 스스로 포기한 %@의 새 태스크를 기다립니다
        given up before it ran
            실행되기 전에 포기됨
        """#
}
