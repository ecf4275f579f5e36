extension KoreanTexts {
    static let forecast = #"""
        why
            이유
        Explain the task's state and placement
            대기하거나 여기 배치된 이유
        Apply the change after confirmation
            실행 확인
        apply
            실행
        forecast the result of a command without running it, such as what-if drain node2
            what-if drain node2처럼 명령의 결과만 예측, 실행하지 않음
        READY
            준비
        CPU/MEM
            =
        PLUGINS
            플러그인
        CONSTR
            제약
        PLATFORM
            플랫폼
        MAX
            최대
        FILTERS
            필터
        OWN
            자체
        FAIL
            실패
        Expected result: calculating …
            예측: 계산 중 …
        Expected result
            예측
        Forecast
            예측
        Expected result (dry run)
            지금 skep이 시작할 때의 예측
        Expected result (estimate)
            이 클러스터의 알려진 정보로 추정
        · refreshing …
            · 다시 계산 중 …
        What if
            가정
        exact: simulated on a copy of this cluster, assuming no other changes
            정확: 이 클러스터의 사본을 미리 실행했습니다. 다른 일이 없으면 맞습니다
        estimate: based on Swarm's rules, the known state and observed startup times
            추정: 알려진 정보에 스웜의 규칙과 관찰한 시작 시간을 적용했습니다
        dry run: skep ran each of its steps on a copy of this cluster
            예행: 이 클러스터의 사본에서 skep의 단계를 차례로 실행했습니다
        No forecast: this change does not affect tasks or managers.
            예측 없음: 이동하는 태스크나 매니저가 없습니다.
        No forecast: the cluster returns to its state at that time.
            예측 없음: 클러스터가 그 시점의 상태로 돌아갑니다.
        No forecast: skep cannot parse the edited spec.
            예측 없음: 입력한 내용을 이해할 수 없습니다.
        a plan makes no changes; press enter on the plan to see the forecast
            계획만으로는 아무것도 실행하지 않습니다. enter를 누르면 예측이 나옵니다
        use edit without whatif: it shows a forecast before it sends the change
            edit는 보내기 전에 예측을 보여 줍니다
        No tasks move.
            이동하는 태스크가 없습니다.
        … and %@ more, of which %@ will run
            … 그 밖에 %@개, 그중 %@개 실행
        stops, not replaced
            중지, 교체되지 않음
        completes
            완료
        ✗ pending:
            ✗ 대기:
        in progress: %@
            진행 중: %@
        ✗ fails repeatedly:
            ✗ 실패 반복:
        new on %@
            %@에 추가
        replaced on %@
            %@에서 교체
        → none
            → 없음
        → at least %@
            → 최소 %@
        · update
            · 업데이트
        %@ (unchanged)
            %@, 이전과 같음
        %@ of %@, %@
            %2$@ 중 %1$@개 연결, %3$@
        ▲ Only the first %@ simulated: the change is too large
            ▲ 계산이 많아 %@까지만 예측했습니다
        ▲ The update has a long delay and ends after the forecast
            ▲ 업데이트 지연 시간이 길어 예측 범위 이후에 끝남
        ▲ Does not converge within %@
            ▲ %@ 뒤에도 안정되지 않음
        All tasks start in about %@; jobs run until they complete
            %@ 뒤 모두 시작됨. 작업은 끝나면 스스로 종료됩니다
        Converges in about %@
            %@ 뒤 모두 안정
        after %@
            %@ 뒤
        is in progress
            진행 중
        pauses on a failure
            실패로 멈춤
        starts a rollback
            롤백 중
        rolls back and pauses
            롤백 중 멈춤
        is rolled back
            롤백됨
        loading the placement …
            스케줄러에 확인하는 중 …
        One task per node
            노드마다 태스크 하나
        a global service runs one task on each eligible node
            global 서비스는 조건을 통과한 노드마다 태스크를 하나씩 둡니다
        Next replica
            다음 레플리카
        %@, desired %@
            %@, 원하는 상태 %@
        Nodes (estimate)
            노드 (추정)
        %@: %@ of %@ addresses are in use
            %@: 주소 %3$@개 중 %2$@개 사용 중
        The job is complete; any update reruns it
            작업이 완료되었습니다. 업데이트하면 다시 실행합니다
        %@ is pending: %@
            %@ 대기 중: %@
        The task would run on %@: %@
            %@에 배치할 수 있습니다: %@
        filters: ready, CPU and memory, plugins, constraints, platform, ports, max
            필터: ready, CPU와 메모리, 플러그인, 제약 조건, 플랫폼, 포트, 최대
        ✓ passed  ✗ failed  · not checked  → would be chosen
            ✓ 통과  ✗ 첫 거부  · 확인 안 함  → 선택될 노드
        ✓ passed  ✗ failed  · not checked  ● current node
            ✓ 통과  ✗ 첫 거부  · 확인 안 함  ● 현재 노드
        OWN: this service's tasks, ALL: all active tasks, FAIL: failures in 5 minutes
            자체: 이 서비스의 태스크, 전체: 활성 태스크, 실패: 최근 5분의 실패
        ranked by FAIL (if %@ or more), then OWN, then ALL; current counts, excluding this task
            실패(%@회부터), 자체, 전체 순으로 비교, 현재 상태 기준, 이 태스크 제외
        the spread group with the fewest tasks of the service is chosen first
            이 서비스의 태스크가 가장 적은 그룹을 먼저, 그 안에서 노드를 선택
        estimate: skep calculated this from the state that the managers report
            추정: 매니저가 알려 준 목록으로 계산했습니다
        the only eligible node
            배치할 다른 노드가 없습니다
        spread group %@ has the fewest tasks of the service (%@)
            그룹 %@에 이 서비스의 태스크가 가장 적음(%@개)
        fewer recent failures of the service
            이 서비스의 실패가 더 적음
        fewest tasks of the service (%@)
            이 서비스의 태스크가 가장 적음(%@개)
        tied on tasks of the service, but fewest tasks overall (%@)
            전체 태스크가 가장 적음(%@개), 이 서비스의 태스크 수는 같음
        tied with other nodes, which are used in rotation
            다른 노드와 조건이 같아 번갈아 선택
        REASON
            이유
        what-if needs a command that makes a change, such as what-if drain NODE
            what-if는 what-if drain NODE 같은 변경 명령만 예측합니다
        nothing to forecast: add the missing value to the command
            예측할 내용이 없습니다. 수량이나 대상을 입력하세요
        forecasts are not available while you rewind: press F8 to return to the present
            현재 시점에서만 예측할 수 있습니다. F8로 돌아갑니다
        placement is not available while you rewind: press F8 to return to the present
            스케줄러는 현재 시점만 압니다. F8로 돌아갑니다
        the new node
            새 노드
        ▲ Stalls after %@ without converging
            ▲ %@ 뒤로 바뀌는 태스크는 없지만 모두 안정되지는 않음
        ▲ Stalls after %@ with unfinished updates: %@
            ▲ %@ 뒤로 바뀌는 태스크는 없지만 업데이트가 끝나지 않음: %@
        %@ becomes eligible within %@s, after a stopping task exits
            늦어도 %2$@초 안에 %1$@에 배치됩니다. 자리를 차지한 태스크가 종료 중입니다
        The change is rejected: %@
            거부됩니다: %@
        The operation stops and needs your decision: %@
            도중에 멈추고 묻습니다: %@
        The swarm loses its quorum and cannot accept changes
            매니저가 쿼럼을 잃습니다. 더는 아무것도 바꿀 수 없습니다
        %@ will be down for up to %@
            최대 %2$@ 동안 실행 중인 레플리카 없음: %1$@
        %@ will have no running replicas
            남는 레플리카 없음: %@
        %@ fails repeatedly: %@
            %@: 계속 실패합니다: %@
        %@ and %@ more fail or stay pending: %@
            %@ 외 %@개가 실패하거나 대기합니다: %@
        %@ cannot be scheduled: %@
            %@: 받아 줄 노드가 없습니다: %@
        %@ tasks cannot be scheduled, including %@: %@
            태스크 %@개를 받아 줄 노드가 없습니다. 첫째 %@: %@
        The update of %@ does not complete
            업데이트가 끝까지 가지 못합니다: %@
        The update has a long delay and ends after the forecast
            업데이트 지연 시간이 길어 예측 범위 이후에 끝납니다
        The cluster does not converge within %@
            %@ 뒤에도 안정되지 않습니다
        No tasks move
            이동하는 태스크가 없습니다
        %@ on %@
            %@(%@)
        not ready or not active
            준비 안 됨 또는 비활성
        insufficient CPU or memory
            CPU나 메모리 부족
        missing plugin
            플러그인 없음
        constraints not satisfied
            제약 불충족
        unsupported platform
            플랫폼이 다름
        host port already in use
            포트 사용 중
        max replicas reached
            레플리카가 이미 한도
        The swarm has no quorum and cannot schedule tasks until it is restored
            매니저에 쿼럼이 없습니다. 돌아올 때까지 아무것도 배치되지 않습니다
        The task cannot be scheduled until its network addresses are allocated
            네트워크가 주소를 줄 때까지 노드를 찾지 않습니다
        no address or port is available
            남은 주소나 포트가 없습니다
        Network %@ has no free addresses
            네트워크 %@에 남은 주소가 없습니다
        Every node is eligible
            모든 노드에 하나씩 배치됩니다
        %@ of %@ nodes are eligible; %@
            노드 %2$@개 중 %1$@개에 배치됩니다. %3$@
        The task's node no longer exists
            노드를 더는 알 수 없습니다
        The task is on %@, which is no longer eligible: %@
            %@에 있습니다. 지금이라면 받지 않습니다: %@
        The task is on %@: %@
            %@에 있습니다: %@
        The task is on %@; the scheduler would now choose %@: %@
            %@에 있습니다. 지금이라면 %@: %@
        No suitable node: %@
            받아 줄 노드가 없습니다: %@
        The update of %@ does not complete: %@
            업데이트가 끝까지 가지 못합니다: %@: %@
        ✗ fails permanently:
            ✗ 실패 후 재시작 없음:
        %@ fails permanently: %@
            %@: 실패한 뒤 재시작되지 않습니다: %@
        ✓ passed  ✗ failed  · not checked
            ✓ 통과  ✗ 첫 거부  · 확인 안 함
        stops and needs your decision: %@
            멈추고 확인을 요청합니다: %@
        %@: Swarm no longer retries %@ until you force an update
            %@: 강제 업데이트 전까지 스웜이 %@{을} 다시 시도하지 않습니다
        %@ pending task
            대기 태스크 %@개
        The full result is unknown because the change is too large to simulate
            변경이 너무 커서 끝까지 시뮬레이션하지 못해 전체 결과를 알 수 없습니다
        quorum will be lost: the swarm needs %@ of %@ managers to accept changes and replace tasks
            쿼럼을 잃습니다. 변경과 태스크 교체에는 매니저 %2$@개 중 %1$@개가 필요합니다
        %@ is the leader, so another manager takes over
            %@{이} 리더이므로 다른 매니저가 이어받습니다
        no leader for %@: the swarm cannot accept changes
            %@ 동안 리더가 없어 변경할 수 없습니다
        %@ is marked down after about %@
            %@{이} 약 %@ 후 다운으로 표시됩니다
        %@: volume %@ stays on %@, and the task starts on another node with an empty volume
            %@: 볼륨 %@{은} %@에 남고, 태스크는 다른 노드에서 빈 볼륨으로 시작합니다
        %@: volume %@ stays on %@, and the task can start on another node with an empty volume
            %@: 볼륨 %@{은} %@에 남고, 태스크가 다른 노드에서 빈 볼륨으로 시작할 수 있습니다
        %@ will be down for about %@
            %@{이} 약 %@ 동안 중단됩니다
        %@: %@ will stay pending
            %@: %@{이} 대기 상태로 남습니다
        %@: %@ will stay pending until other tasks of the job finish
            %@: 잡의 다른 태스크가 끝날 때까지 %@{이} 대기 상태로 남습니다
        %@: %@ will exit with code 0, possibly after a failed health check
            %@: %@{이} 코드 0으로 종료되며, 헬스 체크 실패가 원인일 수 있습니다
        %@: %@ will fail
            %@: %@{이} 실패합니다
        %@: %@ will not be replaced because of the restart policy
            %@: 재시작 정책 때문에 %@{이} 교체되지 않습니다
        %@: running job tasks are stopped, even if unfinished
            %@: 실행 중인 잡 태스크는 끝나지 않았어도 중지됩니다
        %@: job tasks do not move, and are stopped when the job finishes on another node
            %@: 잡 태스크는 이동하지 않으며, 다른 노드에서 잡이 끝나면 중지됩니다
        %@: job tasks do not move, and stay on the node until they finish
            %@: 잡 태스크는 이동하지 않고 끝날 때까지 노드에 남습니다
        The update is paused until you resume it
            재개할 때까지 업데이트가 일시 중지됩니다
        ▲ The result is not known yet.
            ▲ 아직 결과를 알 수 없습니다.
        ▲ The result is unknown, so skep cannot warn you about it.
            ▲ 결과를 알 수 없어 경고를 표시할 수 없습니다.
        Expected result: unknown
            예상 결과: 알 수 없음
        The cluster does not change.
            클러스터는 바뀌지 않습니다.
        is paused
            일시 중지됨
        Quorum is restored.
            쿼럼이 복구됩니다.
        Ready again after about %@: %@
            약 %@ 후 다시 준비됩니다: %@
        Pauses after about %@ until you resume the update
            약 %@ 후 업데이트를 재개할 때까지 일시 중지됩니다
        Expected result: unknown until the registry returns the digest.
            예상 결과: 레지스트리가 다이제스트를 반환하기 전에는 알 수 없습니다.
        no node is ready and active
            준비되고 활성 상태인 노드가 없습니다
        the image is for %@, but %@ is %@
            이미지는 %@용이지만 %@의 플랫폼은 %@입니다
        missing plugin: %@
            없는 플러그인: %@
        install the plugin %@ on a node, or change the service's driver
            노드에 %@ 플러그인을 설치하거나 서비스의 드라이버를 바꿉니다
        %@ matches, but its status is %@
            %@ 노드가 조건에 맞지만 상태가 %@입니다
        %@ matches, but its availability is %@
            %@ 노드가 조건에 맞지만 가용성이 %@입니다
        no available node satisfies %@ together
            사용 가능한 노드 중 %@ 조건을 모두 만족하는 노드가 없습니다
        %@ has an unknown key or an invalid address
            %@: 알 수 없는 키이거나 잘못된 주소입니다
        no available node has %@
            사용 가능한 노드 중 %@ 값이 있는 노드가 없습니다
        no available node satisfies %@; the nodes have %@
            사용 가능한 노드 중 %@ 조건을 만족하는 노드가 없습니다. 노드의 값: %@
        %@ will have no eligible node
            실행할 수 있는 노드 없음: %@
        ✗ This change does not complete.
            ✗ 이 변경은 끝까지 진행되지 않습니다.
        ▲ This change breaks the quorum.
            ▲ 이 변경으로 쿼럼을 잃습니다.
        ▲ This change cannot be undone.
            ▲ 이 변경은 되돌릴 수 없습니다.
        ✓ No tasks are affected.
            ✓ 영향을 받는 태스크가 없습니다.
        ✓ No downtime.
            ✓ 서비스 중단이 없습니다.
        (estimate)
            (추정)
        SERVICE
            서비스
        NOW
            현재
        LOWEST
            최저
        AFTER
            이후
        %@ not running
            %@개 실행 안 됨
        %@ added
            %@개 추가
        %@ replaced in place
            %@개 같은 노드에서 교체
        %@ stopped
            %@개 중지
        %@ completed
            %@개 완료
        %@ moved to %@
            %@개 %@{으로} 이동
        . Also affected: %@
            . 같은 문제: %@
        ▲ This change stops all replicas of a service.
            ▲ 이 변경으로 한 서비스의 레플리카가 모두 멈춥니다.
        The swarm recovers
            스웜이 복구됩니다
        The change succeeds
            변경이 성공합니다
        %@, but one more manager failure would break the quorum
            %@. 하지만 매니저가 하나 더 실패하면 쿼럼을 잃습니다
        %@ with no temporary drop in replicas
            %@. 레플리카가 일시적으로 줄어들지 않습니다
        %@; fewer replicas of %@ run for up to %@
            %@. %@의 레플리카가 최대 %@ 동안 줄어듭니다
        %@ will still be down
            %@{은} 계속 다운 상태입니다
        %@ will come back
            %@{이} 복구됩니다
        Already failing: %@
            이미 실패 중: %@
        %@ moves to a worker, but needs a manager
            %@{이} 워커로 이동하지만 매니저가 필요합니다
        unknown: the forecast did not finish
            알 수 없음: 예측이 끝나지 않았습니다
        bring the unreachable managers back
            연결할 수 없는 매니저를 복구하세요
        spread the managers over three zones, so that no zone has half of them
            어느 존에도 절반이 몰리지 않도록 매니저를 세 존에 분산하세요
        the swarm loses its quorum
            스웜이 쿼럼을 잃습니다
        ✓ recovers
            ✓ 복구됨
        %@ is not replaced
            %@{이} 교체되지 않습니다
        %@ stays down: %@
            %@{이} 다운 상태로 남습니다: %@
        %@ keeps only %@ of %@ replicas: %@
            %1$@의 레플리카 %3$@개 중 %2$@개만 남습니다: %4$@
        no other node matches its constraint
            제약 조건에 맞는 다른 노드가 없습니다
        keep the constraint, which protects its data; to survive this loss, replicate the data or use shared storage
            데이터를 보호하는 제약 조건은 유지하세요. 이 장애를 견디려면 데이터를 복제하거나 공유 스토리지를 사용하세요
        make a second node match the constraint, or remove the constraint
            제약 조건에 맞는 노드를 하나 더 만들거나 제약 조건을 제거하세요
        no other node has its platform and plugins
            플랫폼과 플러그인이 맞는 다른 노드가 없습니다
        add a matching node
            조건에 맞는 노드를 추가하세요
        no other matching node is available
            조건에 맞는 다른 노드를 사용할 수 없습니다
        return %@ to service
            %@{을} 다시 투입하세요
        no other node has room for its reservations
            예약을 수용할 다른 노드가 없습니다
        the other nodes have its maximum of replicas
            다른 노드는 최대 레플리카 수에 도달했습니다
        its host port is in use on the other nodes
            다른 노드에서 호스트 포트가 사용 중입니다
        %@ restarts with an empty volume
            %@{이} 빈 볼륨으로 다시 시작됩니다
        %@ restarts a replica without its data
            %@의 레플리카가 데이터 없이 다시 시작됩니다
        use shared storage for its volumes
            볼륨에 공유 스토리지를 사용하세요
        Weaknesses
            약점
        What if this node is lost: the weaknesses and their fixes
            이 노드를 잃는다면: 약점과 해결 방법
        if lost
            장애 시
        IF LOST
            장애 시
        the node is already down
            노드가 이미 다운되었습니다
        """#
}
