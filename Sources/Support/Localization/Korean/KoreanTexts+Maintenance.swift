extension KoreanTexts {
    static let maintenance = #"""
        maintenance
            유지보수
        operation
            작업
        unfinished operations
            끝나지 않은 작업
        list all volumes or a node's volumes, or move a volume with its service
            전체 또는 한 노드의 볼륨 보기, 볼륨을 서비스와 함께 옮기기
        list the unfinished operations of every skep, and this console's requests
            모든 skep의 끝나지 않은 작업과 이 콘솔의 요청 보기
        Recover the quorum
            쿼럼 복구
        In this console, type :recover instead of skep recover.
            이 콘솔에서는 skep recover 대신 :recover를 입력하세요.
        Enter: preview
            Enter: 미리 보기
        Stop in place
            제자리 중지
        Move volume
            볼륨 이동
        An update that skep completes or rolls back, because Swarm cannot
            스웜 대신 skep이 완료하거나 롤백해야 하는 업데이트
        no volumes on the nodes that skep can reach; :access tests the connections
            접속 가능한 노드에 볼륨이 없습니다. :access로 연결을 시험하세요
        Resume %@
            %@ 재개
        It continues with its original options.
            원래 옵션으로 계속합니다.
        The remaining nodes are not processed. The current node returns to service, unless it may be restarting.
            남은 노드는 처리하지 않습니다. 현재 노드는 재시작 중일 수 있는 경우가 아니면 다시 활성화됩니다.
        The specs and the node are restored. Tasks that have moved stay where they are.
            정의와 노드를 복원합니다. 이미 옮긴 태스크는 그대로 둡니다.
        The service starts on the node that has its complete data.
            서비스가 완전한 데이터를 가진 노드에서 시작됩니다.
        The update is rolled back to the last good release.
            업데이트를 마지막 정상 릴리스로 롤백합니다.
        The pin is removed once the service runs on the node with its data.
            서비스가 데이터가 있는 노드에서 실행되면 고정을 해제합니다.
        Cancel %@
            %@ 취소
        OPERATION
            작업
        OWNER
            실행자
        PROGRESS
            진행 상황
        waiting for your confirmation
            확인을 기다리는 중
        this console
            이 콘솔
        Requests from this console
            이 콘솔의 요청
        Show the operation's progress
            작업의 진행 상황 보기
        show
            보기
        Resume the operation
            작업 재개
        the operation is still running
            작업이 아직 실행 중입니다
        no unfinished operation is selected
            끝나지 않은 작업이 선택되지 않았습니다
        Cancel the operation and revert its changes
            작업을 취소하고 변경 되돌리기
        usage: operations [resume|cancel NAME]
            사용법: operations [resume|cancel NAME]
        no such operation: %@
            작업을 찾을 수 없습니다: %@
        Operations depend on this console
            이 콘솔에 의존하는 작업이 있습니다
        Stopping operations before skep exits
            skep을 종료하기 전에 작업을 중지하는 중입니다
        They stop halfway if you quit. To finish one later, resume it in :operations or repeat its command.
            종료하면 작업이 도중에 멈춥니다. 나중에 마치려면 :operations에서 재개하거나 같은 명령을 다시 실행하세요.
        the last request is still in progress
            마지막 요청을 아직 처리 중입니다
        %@ is running this maintenance
            %@이(가) 이 유지보수를 실행 중입니다
        no maintenance is in progress
            진행 중인 유지보수가 없습니다
        the maintenance is in progress
            유지보수가 진행 중입니다
        the command is still running
            명령이 아직 실행 중입니다
        drain nodes in turn for a command or your own work; without nodes, show the board
            노드를 차례로 드레인하고 명령이나 수동 작업 수행. 노드를 생략하면 현황판 표시
        Maintenance
            유지보수
        Maintenance: drain the marked nodes in turn, and return each to service
            유지보수: 표시한 노드를 차례로 드레인한 뒤 다시 활성화
        Confirm that the work on the node is done
            노드 작업이 끝났음을 확인
        work done
            작업 완료
        no node is waiting for you
            확인을 기다리는 노드가 없습니다
        Pause before the next node, or continue
            다음 노드 전에 일시 정지하거나 계속
        this console is not running a maintenance
            이 콘솔은 유지보수를 실행하고 있지 않습니다
        Skip the current node
            현재 노드 건너뛰기
        Skip node %@
            노드 %@ 건너뛰기
        The node returns to service if it is ready, and the maintenance continues with the next node.
            노드가 준비 상태이면 다시 활성화하고 다음 노드로 넘어갑니다.
        Retry the current node
            현재 노드 다시 시도
        Retry node %@
            노드 %@ 다시 시도
        skep checks the node again, and continues where the maintenance stopped.
            노드를 다시 검사하고 멈춘 곳부터 계속합니다.
        Accept the risks that stopped the maintenance
            유지보수를 멈춘 위험 감수
        accept risk
            위험 감수
        no risk has stopped the maintenance
            유지보수를 멈춘 위험이 없습니다
        Accept the risks
            위험 감수
        Cancel the maintenance
            유지보수 취소
        Show all the output
            출력 전체 보기
        The work on %@ is done
            %@ 작업 완료
        The command does not run again for this node.
            이 노드에는 명령을 다시 실행하지 않습니다.
        Maintenance of %@
            %@ 유지보수
        Start
            시작
        command (optional)
            명령(선택)
        a quote is not closed
            따옴표가 닫히지 않았습니다
        another maintenance is unfinished; see :maintenance
            끝나지 않은 유지보수가 있습니다. :maintenance를 확인하세요
        One node at a time: %@
            한 번에 한 노드씩: %@
        skep drains the node, runs the command on this machine, and returns the node to service.
            노드를 드레인하고, 이 컴퓨터에서 명령을 실행한 뒤, 노드를 다시 활성화합니다.
        skep drains the node, reboots the simulated machine, and returns the node to service.
            노드를 드레인하고, 시뮬레이션 컴퓨터를 재부팅한 뒤, 노드를 다시 활성화합니다.
        skep drains the node, and waits until you confirm that your work on it is done.
            노드를 드레인하고, 작업이 끝났다고 확인할 때까지 기다립니다.
        skep waits until %@ is ready, returns it to service, and continues with the next node.
            %@이(가) 준비되면 다시 활성화하고 다음 노드로 넘어갑니다.
        In a command, {} is the hostname: ssh {} sudo reboot
            명령에서 {}는 호스트 이름입니다: ssh {} sudo reboot
        %@ stays with its data, and is down until its node is back
            %@은(는) 데이터와 함께 남으며, 노드가 돌아올 때까지 중단됩니다
        Moving tasks (%@)
            이동 중인 태스크(%@)
        Output
            출력
        %@ is drained. Do the work on it, then press Enter.
            %@ 드레인이 끝났습니다. 작업을 마친 뒤 Enter를 누르세요.
        ▲ Paused before %@. Press p to continue.
            ▲ %@ 전에 일시 정지했습니다. 계속하려면 p를 누르세요.
        %@ is drained, and the command is running
            %@ 노드를 드레인했고 명령을 실행하는 중입니다
        checking the nodes …
            노드를 검사하는 중 …
        · pauses before the next node
            · 다음 노드 전에 일시 정지
        ✗ Stopped by a risk. r: check again · D: accept it · s: skip the node
            ✗ 위험 때문에 멈췄습니다. r: 다시 검사 · D: 감수 · s: 노드 건너뛰기
        ✗ Stopped at %@. r: retry · s: skip the node · x: cancel
            ✗ %@에서 멈췄습니다. r: 다시 시도 · s: 노드 건너뛰기 · x: 취소
        No maintenance is in progress. To start one, mark nodes in :nodes with Space and press W.
            진행 중인 유지보수가 없습니다. 시작하려면 :nodes에서 Space로 노드를 표시하고 W를 누르세요.
        ✓ The maintenance is complete: %@ of %@ nodes done.
            ✓ 유지보수가 끝났습니다: 노드 %2$@개 중 %1$@개 완료.
        ▲ The maintenance has ended: %@ of %@ nodes done.
            ▲ 유지보수가 중단되었습니다: 노드 %2$@개 중 %1$@개 완료.
        STEP
            단계
        %@ of %@ nodes are done
            노드 %2$@개 중 %1$@개 완료
        skipped
            건너뜀
        waiting
            대기
        draining
            드레인 중
        drained, work in progress
            드레인됨, 작업 중
        drained, waiting for you
            드레인됨, 확인 대기
        the command failed
            명령 실패
        waiting for the node
            노드를 기다리는 중
        waiting for the services
            서비스를 기다리는 중
        Quorum: %@ of %@ managers are reachable, and %@ are required
            쿼럼: 매니저 %2$@개 중 %1$@개 접속 가능, %3$@개 필요
        the maintenance has not started
            유지보수가 시작되지 않았습니다
        ✗ Not started. r: check again · x: cancel
            ✗ 시작하지 못했습니다. r: 다시 확인 · x: 취소
        ✗ Not started because of a risk. r: check again · D: accept it · x: cancel
            ✗ 위험이 있어 시작하지 못했습니다. r: 다시 확인 · D: 위험 감수 · x: 취소
        Confirm
            확인
        copy skep command
            skep 명령 복사
        not done
            완료되지 않음
        %@ exited with code 0%@
            %@ 종료 코드 0으로 끝남%@
        Runs %@
            실행: %@
        answer
            답
        Move volume %@
            볼륨 %@ 이동
        Estimate
            예상 보기
        target node
            대상 노드
        The service stops, its volumes are copied and verified, and it starts on the target node.
            서비스를 중지하고, 볼륨을 복사해 검증한 뒤, 대상 노드에서 시작합니다.
        The next dialog shows the size and the downtime. Nothing changes until you confirm it.
            다음 창에 크기와 중단 시간이 나옵니다. 거기서 확인하기 전에는 아무것도 바뀌지 않습니다.
        enter the name of a node
            노드 이름을 입력하세요
        the volume cannot move to %@
            볼륨을 %@(으)로 옮길 수 없습니다
        move
            이동
        save the swarm's services, networks, configs and settings; backup! overwrites a file
            스웜의 서비스, 네트워크, 컨피그 객체, 설정 저장. backup!은 파일을 덮어씁니다
        Back up the swarm
            스웜 백업
        preview a backup's missing objects, then create them
            백업에는 있고 스웜에는 없는 객체를 미리 본 뒤 생성
        Restore a backup
            백업 복원
        list the known problems of a Docker version, and an order for the nodes
            도커 버전의 알려진 문제와 노드 순서 보기
        Plan an upgrade
            업그레이드 계획
        Stop the operation
            작업 중지
        Move the volume and its service to another node
            볼륨과 서비스를 다른 노드로 이동
        usage: volume move VOLUME [NODE]
            사용법: volume move VOLUME [NODE]
        %@ waits for you; see :operations
            %@: 확인을 기다립니다. :operations를 확인하세요
        ✓ %@: done
            ✓ %@: 완료
        ✓ %@: no changes were made
            ✓ %@: 아무것도 바꾸지 않았습니다
        ▲ %@: interrupted
            ▲ %@: 중단됨
        The maintenance stops before %@, until you accept that risk.
            이 위험을 수락할 때까지 유지보수가 %@ 앞에서 멈춥니다.
        ✗ %@: failed with exit code %@
            ✗ %@: 종료 코드 %@(으)로 실패
        accept it
            감수하기
        accept it (%@ in the label is not a kind of weakness)
            감수하기 (레이블의 %@은(는) 약점의 종류가 아닙니다)
        accepted: %@
            감수함: %@
        """#
}
