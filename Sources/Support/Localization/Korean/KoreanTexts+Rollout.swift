extension KoreanTexts {
    static let rollout = #"""
        Follow the slots in progress
            작업 중인 슬롯 따라가기
        under way
            진행 중
        PAUSED
            멈춤
        %@/%@ updated
            새 버전 %@/%@
        , %@ in progress
            , 작업 중 %@
        , %@ pending
            , 노드 없음 %@
        needs a forced update (r)
            강제 업데이트(r)로만 배치됨
        jobs have no rollout; showing the tasks instead
            작업(job)에는 롤링 업데이트가 없어 태스크를 보여 줍니다
        , batch %@/%@
            , 묶음 %@/%@
        all slots are updated, but Swarm waits for a lost task; a new update ends the wait
            모두 새 버전이지만, 스웜은 잃은 태스크를 다음 업데이트까지 기다립니다
        completes in %@s
            %@초 후 완료
        about %@ left
            약 %@ 남음
        %@ failed
            %@개 실패
        %@ failed (continues on failure)
            %@개 실패, 집계 안 됨
        rolls back
            롤백
        (%@ attempts)
            (%@번 시도)
        queued
            차례를 기다림
        queued, not running
            대기 중, 실행 안 됨
        no node: %@
            노드 없음: %@
        in restart delay
            재시작 지연 동안 대기
        waiting for old task
            이전 태스크 종료 대기
        assigning
            배정 중
        starting, not healthy yet
            시작 중, 헬스 체크 전
        monitoring
            관찰 중
        monitoring, %@s left
            %@초 더 관찰
        already up to date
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
        ASSIGN
            배정
        PREPARE
            준비
        MONITOR
            관찰
        watch
            관찰
        STALLED
            정체
        at least
            최소
        %@%@ failed (%@ on the first failure)
            %@%@개 실패, 첫 번째 실패 시 %@
        %@%@ failed (%@ after %@ failures)
            %@%@개 실패 (%4$@개 실패 시 %3$@)
        add a node
            노드 추가
        roll back
            롤백
        use stop-first
            stop-first 사용
        stop-first
            stop-first로 변경
        raise max replicas and use stop-first
            한도를 높이고 stop-first로 변경
        raise max replicas
            한도 높이기
        lower reservations and use stop-first
            예약을 줄이고 stop-first로 변경
        lower reservations
            예약 줄이기
        possible fixes: %@
            해결 방법: %@
        waiting for resume
            업데이트 재개 대기
        unchanged
            이전 그대로
        Swarm is waiting for a new task on %@, which is down
            스웜이 다운된 %@의 새 태스크를 기다립니다
        force an update
            강제 업데이트
        Swarm is waiting for a new task on %@ that it has already abandoned
            스웜이 스스로 포기한 %@의 새 태스크를 기다립니다
        abandoned before it started
            실행되기 전에 포기됨
        %@: update PAUSED
            %@: 업데이트 일시 중지됨
        Clean up
            정리
        Remove temporary changes
            임시 변경 제거
        Deletes the records of removed services, and the partial copies of failed volume moves.
            삭제된 서비스의 기록과 실패한 볼륨 이동의 불완전한 사본을 삭제합니다.
        Restore the update config of %@
            %@의 업데이트 설정 복원
        Restores the original constraints and update config of service %@.
            서비스 %@의 제약 조건과 업데이트 설정을 원래대로 복원합니다.
        The availability of node %@ returns to %@.
            노드 %@의 가용성을 %@{으로} 되돌립니다.
        The update of %@ failed. Rolling back to %@.
            %@ 업데이트가 실패했습니다. 롤백 대상: %@
        The service has only one release. This reverts its last settings change:
            릴리스가 하나뿐입니다. 마지막 설정 변경을 되돌립니다:
        The service returns to %@:
            롤백 대상은 %@입니다:
        New tasks have failed and the failure action is rollback, so skep rolls back to %@.
            새 태스크가 실패했고 실패 동작이 rollback이므로 skep이 롤백합니다. 대상: %@
        Pause the update of service %@
            서비스 %@ 업데이트 일시 중지
        Release %@ did not succeed when it was deployed.
            릴리스 %@{은} 배포 당시 성공하지 못했습니다.
        Skipped because it did not succeed: %@
            성공하지 못해 건너뜀: %@
        Swarm finishes the tasks in progress and replaces one more. Then it waits.
            스웜은 진행 중인 태스크를 마치고 하나를 더 교체한 뒤 대기합니다.
        Swarm's automatic rollback is off until this update ends. skep rolls back instead, but only while a console, skep wait or skep rollout resume is running.
            이 업데이트가 끝날 때까지 스웜의 자동 롤백이 꺼집니다. 콘솔, skep wait 또는 skep rollout resume이 실행 중일 때만 skep이 대신 롤백합니다.
        That spec contains a temporary change by skep.
            그 정의에는 skep의 임시 변경이 들어 있습니다.
        The update continues: %@
            업데이트를 계속합니다: %@
        This is not the previous good release. The command rollback %@ returns to %@.
            이전 정상 릴리스가 아닙니다. rollback %@ 명령의 롤백 대상은 %@입니다.
        You can resume the update or roll it back at any time.
            언제든지 업데이트를 재개하거나 롤백할 수 있습니다.
        a rollback cannot be paused
            롤백은 일시 중지할 수 없습니다
        the service already has the spec of release %@
            이미 릴리스 %@의 정의입니다
        the service has no earlier good release; to choose release %@ anyway, run skep rollout undo %@ --to %@
            이전 정상 릴리스가 없습니다. 그래도 릴리스 %@{을} 선택하려면 skep rollout undo %@ --to %@ 명령을 실행하세요
        the service has no earlier release to roll back to
            롤백할 이전 릴리스가 없습니다
        the service has no update in progress
            진행 중인 업데이트가 없습니다
        release %@ not found; available releases: %@
            이력에 릴리스 %@{이} 없습니다. 있는 릴리스: %@
        the update is already paused
            업데이트가 이미 일시 중지되어 있습니다
        release %@ (%@)
            릴리스 %@ (%@)
        Releases
            릴리스
        Rollback
            롤백
        the service is already rolling back to %@
            서비스가 이미 롤백 중입니다. 대상: %@
        the failed release was already rolled back automatically. %@
            실패한 릴리스는 이미 자동으로 롤백되었습니다. %@
        the release that the last rollback restored is failing too. Run skep why %@. %@
            마지막 롤백이 복원한 릴리스도 실패하고 있습니다. skep why %@ 명령을 실행하세요. %@
        To go further back, run skep rollout undo %@ --to %@
            더 이전으로 돌아가려면 skep rollout undo %@ --to %@ 명령을 실행하세요
        No earlier release is known to be good
            정상으로 확인된 이전 릴리스가 없습니다
        its last deployment is already rolled back. %@
            마지막 배포는 이미 롤백되었습니다. %@
        Stack %@ is already rolling back. This joins that rollback.
            스택 %@{은} 이미 롤백 중입니다. 진행 중인 롤백에 합류합니다.
        an earlier deployment has failed too, and %@ would skip a release that worked
            이전 배포도 실패했으며, %@의 정상 릴리스를 건너뛰게 됩니다
        %@. To return to deployment %@, run skep rollout undo %@ --to %@
            %@. 배포 %@ 상태로 돌아가려면 skep rollout undo %@ --to %@ 명령을 실행하세요
        Wait
            기다리기
        The last step of the canary changes the replica count to %@.
            카나리의 마지막 단계에서 레플리카 수가 %@개로 바뀝니다.
        The update stays paused, but Swarm replaces one more task.
            업데이트는 일시 중지 상태로 남지만 스웜이 태스크를 하나 더 교체합니다.
        Pause the update
            업데이트 일시 중지
        Roll back to the previous good release
            이전 정상 릴리스로 롤백
        %@ is not a release number
            %@{은} 릴리스 번호가 아닙니다
        pause an update; resume continues it
            업데이트 일시 중지, resume으로 재개
        remove leftover temporary changes from services and nodes
            서비스와 노드에 남은 임시 변경 제거
        roll back to the previous good release, or to the release with that number
            이전 정상 릴리스 또는 지정한 번호의 릴리스로 롤백
        Show the rollout of all services by slot
            모든 서비스의 롤링 업데이트를 슬롯별로 보기
        stack rollout
            스택 롤링 업데이트
        TIMELINE
            타임라인
        ✗ %@ on %@: %@
            ✗ %@ (%@): %@
        logs of the new tasks
            새 태스크의 로그
        ▒ %@ old
            ▒ 이전 %@
        █ %@ new ready
            █ 새 버전 %@ 준비됨
        lowest: %@ of %@ ready
            최저: %@/%@ 준비됨
        %@ has no digest, so a rollback cannot guarantee the old build.
            %@: 다이제스트가 없어 롤백해도 이전 빌드를 보장할 수 없습니다.
        A pause does not hold a global service. Swarm updates its task whenever a node changes, even for another stack. To stop the release, roll it back.
            일시 중지로는 글로벌 서비스를 멈춰 둘 수 없습니다. 다른 스택 때문이라도 노드가 바뀌면 스웜이 그 태스크를 업데이트합니다. 릴리스를 멈추려면 롤백하세요.
        secret %@ no longer exists. Create it again first
            비밀 값 %@: 더 이상 없습니다. 먼저 다시 만드세요
        config %@ no longer exists. Create it again first
            컨피그 객체 %@: 더 이상 없습니다. 먼저 다시 만드세요
        network %@ no longer exists. Create it again first
            네트워크 %@: 더 이상 없습니다. 먼저 다시 만드세요
        %@. Free the port first
            %@. 먼저 포트를 비우세요
        no node matches %@. Add or label a node first
            %@ 조건에 맞는 노드가 없습니다. 먼저 노드를 추가하거나 레이블을 붙이세요
        cannot roll back to release %@: %@
            릴리스 %@ 롤백 불가: %@
        see skep why %@
            skep why %@ 참고
        %@ is down
            %@ 다운
        %@ and is its only node
            %@, 다른 노드에서는 실행할 수 없음
        %@ is drained
            %@ 드레인됨
        %@ is paused
            %@ 일시 중지됨
        DETAILS
            상세
        · %@ complete in %@
            · %@ 완료, %@ 소요
        %@ left
            %@ 남음
        %@, SERVICE DOWN
            %@, 서비스 다운
        UPDATING
            업데이트 중
        ROLLING BACK
            롤백 중
        ROLLBACK PAUSED
            롤백 일시 중지
        ROLLED BACK
            롤백됨
        NO UPDATE
            업데이트 없음
        UPDATED
            업데이트됨
        Next
            다음
        Log
            로그
        , lowest %@
            , 최저 %@
        a new task failed, and Swarm no longer has it
            새 태스크가 실패했지만 스웜에 기록이 남아 있지 않습니다
        %@; Swarm ignores failures after the monitor period
            %@. 스웜은 모니터링 기간 뒤의 실패를 무시합니다
        show the running and recent updates of all services
            모든 서비스의 진행 중인 업데이트와 최근 업데이트 보기
        No service was updated in the last 24 hours.
            최근 24시간 동안 업데이트된 서비스가 없습니다.
        Stack %@
            스택 %@
        %@ of %@ finished
            %2$@개 중 %1$@개 완료
        updates
            업데이트
        All at once
            한꺼번에
        All tasks are replaced together. The service's settings do not change.
            모든 태스크를 동시에 교체합니다. 서비스 설정은 바뀌지 않습니다.
        automatic rollback
            자동 롤백
        skep deleted its credentials after the service was removed. Deploy that release's stack file instead
            서비스가 삭제된 뒤 skep이 자격 증명을 지웠습니다. 대신 그 릴리스의 스택 파일을 배포하세요
        %@, or %@
            %@ 또는 %@
        ─ old
            ─ 이전
        ▂ prepare
            ▂ 준비
        ▄ start
            ▄ 시작
        ▆ monitor
            ▆ 관찰
        tasks: ● running ○ starting ◌ stopping - stopped
            태스크: ● 실행 중 ○ 시작 중 ◌ 중지 중 - 중지됨
        · none
            · 없음
        ━ new
            ━ 신규
        ═ both
            ═ 둘 다
        ┄ unseen
            ┄ 미확인
        %@ of %@ slots shown
            슬롯 %@/%@개 표시
        starting, old task still runs
            시작 중, 이전 태스크 실행 중
        """#
}
