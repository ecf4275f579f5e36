extension KoreanTexts {
    static let forecast = #"""
        why
            이유
        Why it waits, or is where it is
            대기하거나 여기 배치된 이유
        Ask whether to do it
            실행 확인
        do it
            실행
        what would come of a command, such as whatif drain node2; nothing is done
            whatif drain node2처럼 명령의 결과만 예측, 실행하지 않음
        why a task waits, or is where it is; where the next replica would go
            태스크가 대기하거나 배치된 이유, 다음 레플리카가 갈 노드
        empty a node, N tasks of a service at a time, each replacement first; shows one begun
            노드 비우기, 서비스마다 N개씩 대체 태스크 먼저, 진행 중이면 보여 줌
        %@ is no number of tasks
            %@{은} 태스크 수가 아닙니다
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
        Forecast: working it out …
            예측: 계산 중 …
        Forecast
            예측
        Forecast, if it is done now
            지금 실행할 때의 예측
        Forecast, if skep begins now
            지금 skep이 시작할 때의 예측
        Estimate, from what is known of this cluster
            이 클러스터의 알려진 정보로 추정
        · working it out anew …
            · 다시 계산 중 …
        What if
            가정
        exact: a copy of this cluster was run ahead; holds if nothing else comes between
            정확: 이 클러스터의 사본을 미리 실행했습니다. 다른 일이 없으면 맞습니다
        an estimate: Swarm's rules over what is known here, with start-up times as observed
            추정: 알려진 정보에 스웜의 규칙과 관찰한 시작 시간을 적용했습니다
        a rehearsal: skep's own steps, one after the other, on a copy of this cluster
            예행: 이 클러스터의 사본에서 skep의 단계를 차례로 실행했습니다
        No forecast: no task and no manager moves by this.
            예측 없음: 이동하는 태스크나 매니저가 없습니다.
        No forecast: the cluster is then as it was at that moment.
            예측 없음: 클러스터가 그 시점의 상태로 돌아갑니다.
        No forecast: what was written is not understood.
            예측 없음: 입력한 내용을 이해할 수 없습니다.
        nothing is done by a plan; enter on it shows the forecast
            계획만으로는 아무것도 실행하지 않습니다. enter를 누르면 예측이 나옵니다
        edit itself shows a forecast before anything is sent
            edit는 보내기 전에 예측을 보여 줍니다
        ✗ it stops and asks: %@
            ✗ 멈추고 확인을 요청합니다: %@
        ▲ no leader any more: nothing can be changed, and nothing is replaced
            ▲ 리더가 없어 변경도 태스크 교체도 할 수 없습니다
        ✗ the cluster refuses: %@
            ✗ 클러스터가 거부합니다: %@
        No task moves.
            이동하는 태스크가 없습니다.
        … and %@ more, %@ of them running in the end
            … 그 밖에 %@개, 그중 %@개 실행
        stops, not replaced
            중지, 교체되지 않음
        completes
            완료
        ✗ waits:
            ✗ 대기:
        on its way: %@
            진행 중: %@
        ✗ fails again and again:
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
        %@, as before
            %@, 이전과 같음
        ▲ no leader for %@: nothing can be changed
            ▲ %@ 동안 리더가 없어 변경할 수 없습니다
        %@ of %@, %@
            %2$@ 중 %1$@개 연결, %3$@
        ▲ looked ahead %@ only: it is much work
            ▲ 계산이 많아 %@까지만 예측했습니다
        ▲ not at rest after %@
            ▲ %@ 뒤에도 안정되지 않음
        all is begun after %@; a job ends by itself
            %@ 뒤 모두 시작됨. 작업은 끝나면 스스로 종료됩니다
        all at rest after %@
            %@ 뒤 모두 안정
        after %@
            %@ 뒤
        goes on
            진행 중
        pauses on a failure
            실패로 멈춤
        rolls back
            롤백 중
        rolls back and pauses
            롤백 중 멈춤
        is rolled back
            롤백됨
        asking the scheduler …
            스케줄러에 확인하는 중 …
        One task on each node
            노드마다 태스크 하나
        a global service has a task on each node that passes
            global 서비스는 조건을 통과한 노드마다 태스크를 하나씩 둡니다
        The next replica
            다음 레플리카
        %@, wanted %@
            %@, 원하는 상태 %@
        Nodes, an estimate
            노드 (추정)
        %@: %@ of %@ addresses are in use
            %@: 주소 %3$@개 중 %2$@개 사용 중
        The job is complete: an update runs it anew
            작업이 완료되었습니다. 업데이트하면 다시 실행합니다
        %@ waits: %@
            %@ 대기 중: %@
        %@ would take it: %@
            %@에 배치할 수 있습니다: %@
        filters: ready, CPU and memory, plugins, constraints, platform, ports, max
            필터: ready, CPU와 메모리, 플러그인, 제약 조건, 플랫폼, 포트, 최대
        ✓ passes  ✗ refuses first  · not asked any more  → would be chosen
            ✓ 통과  ✗ 첫 거부  · 확인 안 함  → 선택될 노드
        ✓ passes  ✗ refuses first  · not asked any more  ● is here
            ✓ 통과  ✗ 첫 거부  · 확인 안 함  ● 현재 노드
        OWN tasks of this service there, ALL active ones, FAIL failures in five minutes;
            자체: 이 서비스의 태스크, 전체: 활성 태스크, 실패: 최근 5분의 실패
        ranked by failures from %@ on, then OWN, then ALL; as things stand now, this task left out
            실패(%@회부터), 자체, 전체 순으로 비교, 현재 상태 기준, 이 태스크 제외
        first the branch with the fewest tasks of the service, then the node in it
            이 서비스의 태스크가 가장 적은 그룹을 먼저, 그 안에서 노드를 선택
        an estimate: worked out here from what the managers list
            추정: 매니저가 알려 준 목록으로 계산했습니다
        no other node takes it
            배치할 다른 노드가 없습니다
        branch %@ has the fewest tasks of the service, %@
            그룹 %@에 이 서비스의 태스크가 가장 적음(%@개)
        the service failed less often there
            이 서비스의 실패가 더 적음
        fewest tasks of the service, %@
            이 서비스의 태스크가 가장 적음(%@개)
        fewest tasks in all, %@, where the service has as many
            전체 태스크가 가장 적음(%@개), 이 서비스의 태스크 수는 같음
        as good as the others: equals take turns
            다른 노드와 조건이 같아 번갈아 선택
        REASON
            이유
        whatif looks ahead of changes only, such as whatif drain NODE
            whatif는 whatif drain NODE 같은 변경 명령만 예측합니다
        there is nothing to look ahead of: say how much, or what
            예측할 내용이 없습니다. 수량이나 대상을 입력하세요
        only the present is looked ahead of: F8 goes there
            현재 시점에서만 예측할 수 있습니다. F8로 돌아갑니다
        the scheduler knows the present only: F8 goes there
            스케줄러는 현재 시점만 압니다. F8로 돌아갑니다
        the new node
            새 노드
        ▲ no task changes after %@, though not all is at rest
            ▲ %@ 뒤로 바뀌는 태스크는 없지만 모두 안정되지는 않음
        ▲ no task changes after %@, but updates do not end: %@
            ▲ %@ 뒤로 바뀌는 태스크는 없지만 업데이트가 끝나지 않음: %@
        %@ takes it in %@ s at most: what holds it is stopping
            늦어도 %2$@초 안에 %1$@에 배치됩니다. 자리를 차지한 태스크가 종료 중입니다
        It is refused: %@
            거부됩니다: %@
        It stops half way and asks: %@
            도중에 멈추고 묻습니다: %@
        The managers lose their quorum: nothing can be changed any more
            매니저가 쿼럼을 잃습니다. 더는 아무것도 바꿀 수 없습니다
        No replica of %@ runs for up to %@
            최대 %2$@ 동안 실행 중인 레플리카 없음: %1$@
        No replica of %@ is left
            남는 레플리카 없음: %@
        %@ fails again and again: %@
            %@: 계속 실패합니다: %@
        %@ and %@ more fail or wait: %@
            %@ 외 %@개가 실패하거나 대기합니다: %@
        %@ finds no node: %@
            %@: 받아 줄 노드가 없습니다: %@
        %@ tasks find no node, %@ first: %@
            태스크 %@개를 받아 줄 노드가 없습니다. 첫째 %@: %@
        The update of %@ does not come through
            업데이트가 끝까지 가지 못합니다: %@
        It is not at rest after %@
            %@ 뒤에도 안정되지 않습니다
        It works, but the loss of one more manager stops the cluster
            됩니다. 다만 매니저 하나를 더 잃으면 클러스터가 멈춥니다
        No task moves
            이동하는 태스크가 없습니다
        It works, and no service is short of replicas meanwhile
            됩니다. 그동안 레플리카가 모자란 서비스도 없습니다
        It works; fewer replicas run for up to %@: %@
            됩니다. 최대 %@ 동안 레플리카가 줄어듭니다: %@
        %@ on %@
            %@(%@)
        what helps: make a node active (a in the table of nodes), or add one
            해결: 노드를 활성화(노드 표에서 a)하거나 추가
        what helps: smaller reservations (E on the service), or one more node
            해결: 예약량 줄이기(서비스에서 E), 노드 추가
        what helps: the plugin on a node, or another driver (E on the service)
            해결: 노드에 플러그인 설치, 다른 드라이버(서비스에서 E)
        what helps: a label on a node (L there), or other constraints (E)
            해결: 노드에 레이블(노드에서 L), 다른 제약(E)
        what helps: an image for that platform, or a node of another one
            해결: 그 플랫폼용 이미지, 다른 플랫폼의 노드
        what helps: one more node, fewer replicas (s), or the routing mesh (E)
            해결: 노드 추가, 레플리카 줄이기(s), 라우팅 메시(E)
        what helps: one more node, or a higher limit on each (E on the service)
            해결: 노드 추가, 노드당 한도 늘리기(서비스에서 E)
        not ready or not active
            준비 안 됨 또는 비활성
        too little CPU or memory
            CPU나 메모리 부족
        a plugin is missing
            플러그인 없음
        a constraint is not met
            제약 불충족
        the wrong platform
            플랫폼이 다름
        the port is taken
            포트 사용 중
        as many replicas as allowed
            레플리카가 이미 한도
        The managers have no quorum: nothing is placed until it is back
            매니저에 쿼럼이 없습니다. 돌아올 때까지 아무것도 배치되지 않습니다
        No node is looked for until its networks have given it addresses
            네트워크가 주소를 줄 때까지 노드를 찾지 않습니다
        no address or port is free for it
            남은 주소나 포트가 없습니다
        Network %@ has no address left
            네트워크 %@에 남은 주소가 없습니다
        what helps: fewer tasks on it, or a network with a larger subnet
            해결: 이 네트워크의 태스크 줄이기, 서브넷이 더 큰 네트워크
        Every node takes one
            모든 노드에 하나씩 배치됩니다
        %@ of %@ nodes take one; %@
            노드 %2$@개 중 %1$@개에 배치됩니다. %3$@
        Its node is not known any more
            노드를 더는 알 수 없습니다
        It is on %@, which would not take it again: %@
            %@에 있습니다. 지금이라면 받지 않습니다: %@
        It is on %@: %@
            %@에 있습니다: %@
        It is on %@; today %@ would be chosen: %@
            %@에 있습니다. 지금이라면 %@: %@
        No node takes it: %@
            받아 줄 노드가 없습니다: %@
        The update of %@ does not come through: %@
            업데이트가 끝까지 가지 못합니다: %@: %@
        ✗ fails for good:
            ✗ 실패 후 재시작 없음:
        %@ fails for good: %@
            %@: 실패한 뒤 재시작되지 않습니다: %@
        ✓ passes  ✗ refuses first  · not asked any more
            ✓ 통과  ✗ 첫 거부  · 확인 안 함
        """#
}
