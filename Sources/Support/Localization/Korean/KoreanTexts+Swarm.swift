extension KoreanTexts {
    static let swarm = #"""
        Show or hide the tokens and the unlock key
            토큰과 키 보이기/숨기기
        reveal
            보이기
        Rotate the worker join token
            새 워커 참가 토큰 발급, 이전 토큰은 무효
        rotate worker
            워커 토큰 교체
        Rotate the manager join token
            새 매니저 참가 토큰 발급, 이전 토큰은 무효
        rotate manager
            매니저 토큰 교체
        Enable or disable autolock
            매니저 잠금 켜기/끄기
        quorum
            쿼럼
        Rotate the %@ join token
            %@ 참가 토큰 교체
        New nodes need the new token to join as a %@.
            이제부터 %@{으로} 참가하는 컴퓨터에는 새 토큰이 필요합니다.
        Nodes that have already joined are not affected.
            이미 참가한 컴퓨터에는 영향이 없습니다.
        Rotate the unlock key
            잠금 해제 키 교체
        Restarted managers need the new key. The old key stops working.
            재시작하는 매니저에는 새 키가 필요하며, 이전 키는 무효가 됩니다.
        autolock is disabled; enable it first with :lock on
            매니저가 잠겨 있지 않습니다. 먼저 lock on을 실행하세요
        Enable autolock
            매니저 잠금
        Disable autolock
            매니저 잠금 끄기
        Enable
            활성화
        Disable
            비활성화
        Unlock
            잠금 해제
        A restarted manager rejoins the swarm automatically.
            재시작한 매니저는 자동으로 복귀합니다.
        Running managers are not affected.
            실행 중인 매니저에는 영향이 없습니다.
        autolock is already enabled
            매니저가 이미 잠겨 있습니다
        autolock is already disabled
            매니저가 잠겨 있지 않습니다
        Unlock manager %@
            매니저 %@ 잠금 해제
        If the key is correct, the manager rejoins the quorum.
            키가 맞으면 다시 매니저 합의에 참여합니다.
        the node is not a manager
            매니저가 아닙니다
        Make node %@ leave the swarm
            노드 %@ 스웜 이탈
        Leave
            이탈
        The node's containers stop. The node is listed as down until you remove it.
            컨테이너가 중지되고, 노드는 제거할 때까지 목록에 down으로 남습니다.
        The manager still counts toward the quorum size. Demote it first, or remove it afterward.
            여전히 매니저 수에 포함됩니다. 먼저 강등하거나 나중에 제거하세요.
        Force a new cluster from manager %@
            매니저 %@ 단독으로 계속
        Recover
            복구
        This manager drops the other managers and becomes the only manager. It keeps its copy of the cluster state.
            다른 매니저를 모두 잊고, 가진 데이터로 단독 스웜을 이끕니다.
        do not let any other manager return with its old state
            잠시 끊겼던 매니저가 이전 상태로 다시 참가하면 안 됩니다
        the swarm still has a quorum, so this is not necessary
            매니저 쿼럼이 있어 이 작업이 필요하지 않습니다
        list the managers with their Raft role, term, log index and reachability
            투표하는 매니저와 리더: 텀, 로그, 연결 상태
        show zones and the links between them
            데이터 센터와 그 사이의 링크
        show the command and token for joining the swarm
            컴퓨터가 참가할 때 쓰는 토큰
        rotate a join token or the unlock key, or replace a config or secret in all services
            새 참가 토큰이나 잠금 해제 키, 또는 모든 사용처의 컨피그 객체나 비밀 값 교체
        usage: rotate worker|manager|unlock-key
            사용법: rotate worker|manager|unlock-key
        enable or disable autolock (restarted managers need the unlock key)
            재시작한 매니저에 잠금 해제 키를 요구할지 설정
        usage: lock on|off
            사용법: lock on|off
        show the unlock key
            매니저의 잠금 해제 키
        unlock a restarted manager; omit NODE for a real engine
            재시작한 매니저 잠금 해제, 실제 엔진에서는 이름 생략
        make a node leave the swarm
            컴퓨터를 스웜에서 이탈
        recover from lost quorum by making one manager the only manager
            다른 매니저를 완전히 잃었을 때 매니저 하나로 계속
        usage: rotate %@ NAME FILE [NEWNAME]
            사용법: rotate %@ NAME FILE [NEWNAME]
        Task history
            슬롯당 태스크
        unlimited
            모두 보관
        %@ per slot
            %@개 보관
        Heartbeat
            하트비트
        Log driver
            로그 드라이버
        engine default
            엔진 설정대로
        Pools
            풀
        Security
            보안
        Certificates
            인증서
        valid for %@
            유효 기간 %@
        Autolock
            자동 잠금
        on (restarted managers need the unlock key)
            켜짐 (재시작한 매니저에 잠금 해제 키 필요)
        Unlock key
            잠금 해제 키
        Join tokens
            참가
        This cluster does not report its join tokens.
            이 클러스터는 참가 토큰을 알려 주지 않습니다.
        Worker token
            워커 토큰
        Manager token
            매니저 토큰
        press x to hide the tokens
            x로 다시 숨깁니다
        press x to show the tokens
            x로 모두 표시합니다
        Anyone with a token can join the swarm; %@.
            토큰이 있으면 누구나 참가할 수 있습니다. %@.
        No events yet.
            아직 이벤트가 없습니다.
        Cluster changes appear here. For example, scale a service or drain a node.
            이제부터의 변경이 여기에 나옵니다. 스케일 조정이나 드레인을 해 보세요.
        %@ older events were discarded
            더 오래된 %@개는 지웠습니다
        Your aliases
            내 별칭
        none; define them under aliases: in ~/.config/skep/config.yml
            아직 없음, ~/.config/skep/config.yml의 aliases:에 추가
        Built-in aliases
            기본 별칭
        To add a %@ to this swarm, run the following command:
            이 스웜에 %@{을} 추가하려면 다음 명령을 실행하세요:
        Anyone with this token can join as a %@. To revoke it, run :rotate %@.
            이 토큰이 있으면 누구나 %@{으로} 참가할 수 있습니다. :rotate %@{으로} 무효화합니다.
        To add a simulated node, run :join %@.
            여기서는 :join %@{으로} 시뮬레이션 컴퓨터가 참가합니다.
        No unlock key is set because autolock is disabled.
            잠금 해제 키가 없어 매니저가 잠겨 있지 않습니다.
        To enable autolock, run :lock on.
            :lock on으로 키를 만듭니다.
        To unlock a swarm manager after it restarts, run the `docker swarm unlock`
            재시작한 스웜 매니저의 잠금을 풀려면 `docker swarm unlock` 명령을
        command and provide the following key:
            실행하고 다음 키를 입력하세요:
        Please remember to store this key in a password manager, since without it you
            이 키를 비밀번호 관리자에 꼭 보관하세요. 키가 없으면
        will not be able to restart the manager.
            매니저를 재시작할 수 없습니다.
        In this console, run :unlock NODE KEY.
            여기서는 :unlock NODE KEY를 씁니다.
        %@, %@ reachable, NO QUORUM
            %@, 연결 %@, 쿼럼 없음
        no failures
            장애 0개
        %@, %@ reachable, tolerates %@
            %@, 연결 %@, %@까지 허용
        the node is the last manager of the swarm
            스웜의 마지막 매니저입니다
        the swarm would lose its quorum: %@ managers need %@ reachable, but only %@ would be
            쿼럼을 잃습니다. 매니저 %@개 중 %@개가 연결되어야 하는데 %@개뿐입니다
        %@ · NO QUORUM
            %@ · 쿼럼 없음
        %@ · tolerates %@
            %@ · %@까지 허용
        %@ managers tolerate no more failures than %@
            매니저 %@개는 %@개일 때보다 장애를 더 허용하지 못합니다
        after this change, the swarm loses its quorum if any manager fails
            이후에는 매니저를 하나만 잃어도 모든 변경이 중단됩니다
        failures
            =
        With skep, connect to the manager with skep attach, then run :unlock KEY.
            여기서는 그 엔진에 skep attach를 한 뒤 :unlock KEY를 씁니다.
        the old token stops working immediately
            이전 토큰은 바로 무효가 됩니다
        A restarted manager stays locked until you run :unlock NODE KEY. The next page shows the key.
            다시 시작한 매니저는 :unlock 노드 키 로 풀어야 합니다. 다음 화면에 키가 표시됩니다.
        A restarted manager stays locked until you run :unlock KEY on it. The next page shows the key.
            다시 시작한 매니저는 그 매니저에서 :unlock 키 로 풀어야 합니다. 다음 화면에 키가 표시됩니다.
        Press c to copy it.
            c로 복사합니다.
        quorum recovery
            쿼럼 복구
        ask each manager for its state, and list the ways to restore the quorum
            각 매니저의 상태를 확인하고 쿼럼을 복구할 방법 표시
        The group of %@ has a quorum, so forcing a new cluster would split the swarm.
            %@ 그룹에 쿼럼이 있으므로 새 클러스터를 강제하면 스웜이 둘로 나뉩니다.
        %@ are running and may have a quorum. Run skep recover on one of them.
            %@ 매니저가 실행 중이며 쿼럼이 있을 수 있습니다. 그중 하나에서 skep recover를 실행하세요.
        The swarm uses autolock, so Docker cannot force a new cluster.
            스웜이 자동 잠금을 사용하므로 도커가 새 클러스터를 강제로 만들 수 없습니다.
        A new cluster needs a manager that is running and unlocked.
            새 클러스터에는 실행 중이고 잠기지 않은 매니저가 필요합니다.
        Start Docker on %@. This loses nothing.
            %@에서 도커를 시작하세요. 잃는 것이 없습니다.
        Run docker swarm unlock on %@. This loses nothing.
            %@에서 docker swarm unlock을 실행하세요. 잃는 것이 없습니다.
        Check that %@ can reach each other on their manager port (TCP 2377 by default).
            %@ 사이에 매니저 포트(기본값 TCP 2377)가 연결되는지 확인하세요.
        Only if the other managers are permanently lost, run %@. %@
            다른 매니저를 영구히 잃은 경우에만 %@ 명령을 실행하세요. %@
        Return to three managers: skep promote %@
            매니저를 다시 세 대로 만드세요: skep promote %@
        Add nodes until you have three managers. To get the join command, run docker swarm join-token manager.
            매니저가 세 대가 될 때까지 노드를 추가하세요. 가입 명령은 docker swarm join-token manager로 확인합니다.
        This engine does not know the managers
            이 엔진에는 매니저 목록이 없습니다
        Unlock it, or connect to another manager.
            잠금을 해제하거나 다른 매니저에 연결하세요.
        The swarm has a quorum
            스웜에 쿼럼이 있습니다
        No manager that skep can reach has a leader. A quorum needs %@ of %@ managers.
            연결되는 매니저 중 리더가 있는 곳이 없습니다. 쿼럼에는 매니저 %2$@대 중 %1$@대가 필요합니다.
        Some managers are cut off from the quorum
            일부 매니저가 쿼럼에서 끊겼습니다
        Next steps, safest first
            다음 단계(안전한 순)
        running, with a leader
            실행 중, 리더 있음
        running, without a leader
            실행 중, 리더 없음
        locked
            잠김
        cannot start its manager: %@
            매니저를 시작할 수 없음: %@
        no longer a manager of this swarm
            더 이상 이 스웜의 매니저가 아님
        running, but skep cannot reach its engine: %@
            실행 중이지만 엔진에 연결할 수 없음: %@
        unreachable: %@
            연결 불가: %@
        Waiting for the key. If it does not appear, run docker swarm unlock-key on a manager.
            키를 기다리는 중입니다. 표시되지 않으면 매니저에서 docker swarm unlock-key 명령을 실행하세요.
        skep cannot tell which of %@ has the latest changes. Run %@ on each, and choose the highest logterm, then the highest index.
            %@ 중 어느 매니저에 최신 변경 내용이 있는지 skep은 알 수 없습니다. 각각에서 %@ 명령을 실행해 logterm이 가장 큰 매니저를, 같으면 index가 가장 큰 매니저를 고르세요.
        It may lack the latest changes, so first check on the other machines that no manager runs there.
            최신 변경 내용이 없을 수 있으니 먼저 다른 컴퓨터에서 매니저가 실행 중이 아닌지 확인하세요.
        """#
}
