extension KoreanTexts {
    static let canary = #"""
        Canary
            카나리
        CANARY
            카나리
        canary
            카나리
        Enter: plan a canary
            Enter: 카나리 계획
        Start canary
            카나리 시작
        Start a canary of service %@
            서비스 %@의 카나리 시작
        %@. Abort the canary, and then deploy again.
            %@. 카나리를 중단한 다음 다시 배포하세요.
        enter an image other than the current one
            현재와 다른 이미지를 입력하세요
        %@ of %@ tasks get %@. The steps are %@.
            태스크 %@개(전체 %@개)에 %@{을} 배포합니다. 단계는 %@입니다.
        Each step waits until you promote or abort the canary.
            각 단계는 카나리를 승격하거나 중단할 때까지 기다립니다.
        Each step passes after %@ without failures.
            각 단계는 실패 없이 %@{이} 지나면 통과합니다.
        While skep is running, it aborts the canary if a new task fails.
            skep이 실행 중일 때 새 태스크가 실패하면 카나리를 중단합니다.
        Promote the canary of %@
            %@의 카나리 승격
        no canary is in progress
            진행 중인 카나리가 없습니다
        the new tasks of this step are not running yet; wait, or promote with --full
            이 단계의 새 태스크가 아직 실행되지 않았습니다. 기다리거나 --full로 승격하세요
        %@: %@ → %@ of %@ tasks run the new release.
            %@: 새 릴리스를 실행하는 태스크 %@ → %@개(전체 %@개)
        The gates of this step are skipped if they have not run yet.
            이 단계의 게이트가 아직 실행되지 않았다면 건너뜁니다.
        The remaining bake time of %@ is skipped.
            남은 관찰 시간 %@{을} 건너뜁니다.
        Abort the canary of %@
            %@의 카나리 중단
        Abort
            중단
        abort
            중단
        %@ returns to %@.
            %@{을} %@ 상태로 되돌립니다.
        The deployment is still running, and will be stopped.
            배포가 아직 진행 중이며, 중지됩니다.
        %@ is removed, because the deployment created it.
            %@{은} 이 배포가 만든 서비스이므로 삭제됩니다.
        Jobs are not rerun, and their migrations are not undone: %@
            잡은 다시 실행하지 않으며 마이그레이션도 되돌리지 않습니다: %@
        starting new tasks
            새 태스크 시작 중
        baking, %@ left
            관찰 중, %@ 남음
        baking
            관찰 중
        waiting for promotion
            승격 대기 중
        waiting for its gates
            게이트 대기 중
        passed
            통과
        failed: %@
            실패: %@
        step %@ of %@, %@
            단계 %@/%@, %@
        %@ of %@ tasks are new (%@%)
            새 태스크 %@/%@개(%@%)
        %@, %@ planned
            %@, 계획은 %@개
        canary %@; %@
            카나리 %@; %@
        RESTARTS
            재시작
        HEALTH
            상태
        ERRORS/MIN
            분당 오류
        IMAGE (simulated)
            이미지(시뮬레이션)
        old
            이전
        new
            신규
        old release
            이전 릴리스
        release an image in steps, such as 1,25%,100%, each with a bake time such as 2m
            이미지를 1,25%,100% 같은 단계로 배포, 단계마다 2m 같은 관찰 시간 지정
        Promote the canary to its next step
            카나리를 다음 단계로 승격
        Abort the canary or the unfinished deployment
            카나리나 끝나지 않은 배포 중단
        invalid bake time %@: use a duration, such as 2m
            잘못된 관찰 시간 %@: 2m 같은 시간을 입력하세요
        %@: the election moves one more task to the canary release
            %@: 리더 선출로 태스크 하나가 더 카나리 릴리스로 바뀝니다
        %@: the canary grows from %@ of %@ tasks to %@ of %@
            %@: 카나리 태스크가 %@/%@개에서 %@/%@개로 늘어납니다
        the service is in a canary release; promote or abort it instead
            카나리 릴리스가 진행 중입니다. 승격하거나 중단하세요
        %@: canary started
            %@: 카나리 시작됨
        Advance the canary of %@
            %@의 카나리 진행
        Aborting the canary of %@: %@
            %@의 카나리를 중단합니다: %@
        %@ is deploying wave %@ of %@
            %@{이} 웨이브 %@/%@ 배포 중
        the deployment by %@ stopped in wave %@ of %@
            %@의 배포가 웨이브 %@/%@에서 멈췄습니다
        plan a stack from Compose files, then confirm; accepts the flags of Docker and of skep deploy
            컴포즈 파일로 스택을 계획하고 확인 후 배포, 플래그는 docker 및 skep deploy와 같음
        Wave %@: %@
            웨이브 %@: %@
        %@: released as a canary, in the steps %@
            %@: %@ 단계의 카나리로 배포
        %@: its canary ends, and all tasks get the new release
            %@: 카나리가 끝나고 모든 태스크가 새 릴리스로 바뀝니다
        To try a canary of a bad release, use the tag v5-errors and choose Canary.
            잘못된 릴리스로 카나리를 시험하려면 태그 v5-errors를 입력하고 카나리를 선택하세요.
        Reaches the canary step in about %@
            약 %@ 뒤에 카나리 단계에 도달합니다
        The canary waits at its step
            카나리가 현재 단계에서 기다립니다
        simulated
            시뮬레이션
        Swarm cannot hold the update of a global service, so no task gets %@ before the last step.
            스웜은 글로벌 서비스의 업데이트를 멈춰 둘 수 없으므로 마지막 단계 전에는 %@ 이미지를 받는 태스크가 없습니다.
        The step %@ is a number of replicas, and updates all of them. For a percentage, add a percent symbol.
            단계 값 %@: 레플리카 수로 해석되어 모든 레플리카가 업데이트됩니다. 비율이라면 퍼센트 기호를 붙이세요.
        %@; the release has spread to %@ tasks instead of %@
            %@; 릴리스가 태스크 %@개로 퍼졌습니다(계획 %@개)
        waiting for job %@
            작업 %@ 완료 대기 중
        waiting for its probe
            프로브 대기 중
        no task is replaced
            교체되는 태스크가 없습니다
        its changes wait for the last step
            변경 사항은 마지막 단계에서 적용됩니다
        job %@ has not completed yet; wait, or promote with --full
            작업 %@: 아직 완료되지 않았습니다. 기다리거나 --full로 승격하세요
        %@ is removed, because it is no longer in the file.
            %@: 파일에 더 이상 없으므로 제거됩니다.
        Another client ended the canary of %@ without a promotion.
            다른 클라이언트가 승격 없이 %@의 카나리를 끝냈습니다.
        %@: updated only at the last step, because Swarm cannot hold the update of a global service
            %@: 스웜은 글로벌 서비스의 업데이트를 멈춰 둘 수 없으므로 마지막 단계에서만 업데이트됩니다
        %@: changed only at the last step of the canary
            %@: 카나리의 마지막 단계에서만 변경됩니다
        usage: rollout [history|undo|promote|abort] SERVICE|STACK
            사용법: rollout [history|undo|promote|abort] SERVICE|STACK
        Release an image as a canary
            이미지를 카나리로 릴리스
        a canary needs a step below 100%
            카나리에는 100% 미만인 단계가 필요합니다
        a job cannot have a canary
            잡에는 카나리를 쓸 수 없습니다
        the service already has a canary; promote or abort it first
            이미 카나리가 진행 중입니다. 먼저 승격하거나 중단하세요
        the update is paused; resume it or roll it back first
            업데이트가 일시 정지되어 있습니다. 먼저 재개하거나 롤백하세요
        a rollback is in progress; wait until it is complete
            롤백이 진행 중입니다. 끝날 때까지 기다리세요
        another operation holds the service; see :operations
            다른 작업이 이 서비스를 사용 중입니다. :operations를 확인하세요
        show the update progress or the releases, roll back, or promote (--full: to the end) or abort a canary
            업데이트 진행 상황이나 릴리스 보기, 롤백, 카나리 승격(--full: 끝까지) 또는 중단
        """#
}
