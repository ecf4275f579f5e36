extension KoreanTexts {
    static let incident = #"""
        releases
            릴리스
        report
            보고서
        ready replicas
            준비된 레플리카
        releases of %@
            %@의 릴리스
        %@ (by %@)
            %@ (작성자 %@)
        Save an incident report as Markdown
            장애 보고서를 Markdown으로 저장
        save the timeline, spec changes, causes and logs as Markdown; report! overwrites a file
            타임라인, 정의 변경, 원인, 로그를 Markdown으로 저장. report!는 파일을 덮어씁니다
        collecting the logs for the report …
            보고서에 넣을 로그를 모으는 중 …
        List the releases, and roll back to one
            릴리스 목록을 보고 롤백
        Preview a rollback to the selected release
            선택한 릴리스로의 롤백 미리 보기
        List the deployments of the service's stack
            서비스가 속한 스택의 배포 목록
        Roll back to the previous good deployment
            이전 정상 배포로 롤백
        Roll back stack %@
            스택 %@ 롤백
        TIME (UTC)
            시각(UTC)
        BY
            작성자
        OUTCOME
            결과
        This is what runs now.
            지금 실행 중인 것과 같습니다.
        A rollback to #%@ changes
            #%@(으)로 롤백할 때 바뀌는 항목
        To roll back all of stack %@, press J.
            스택 %@ 전체를 롤백하려면 J를 누르세요.
        The specs of this deployment were not stored.
            이 배포의 정의는 저장되지 않았습니다.
        %@ is removed
            %@ 삭제
        %@ is created
            %@ 생성
        current
            현재
        last good
            마지막 정상
        back to #%@
            #%@(으)로 롤백
        %@: release %@: %@
            %@: 릴리스 %@: %@
        %@: rolled back after a failure of %@
            %@: 실패로 롤백됨: %@
        stack %@: deployment %@%@
            스택 %@: 배포 %@%@
        %@: %@ tasks %@%@
            %@: 태스크 %@개 %@%@
        node %@: %@
            노드 %@: %@
        the update
            업데이트
        %@: %@ failed, and the update is paused
            %@: %@ 실패로 업데이트가 일시 정지되었습니다
        %@: %@ failed and is being rolled back
            %@: %@ 실패로 롤백하는 중입니다
        %@: %@ failed and was rolled back
            %@: %@ 실패로 롤백되었습니다
        %@ problem
            문제 %@개
        %@ (%@)
            =
        operation %@
            작업 %@
        operation %@ by %@
            작업 %@, 실행한 사람: %@
        the object changed before the request arrived
            요청이 도착하기 전에 객체가 바뀌었습니다
        runs on %@ without its data, which is on %@
            %@에서 데이터 없이 실행 중입니다. 데이터는 %@에 있습니다
        is stopped by a volume move that was interrupted, and its data is on %@
            중단된 볼륨 이동 때문에 멈춰 있습니다. 데이터는 %@에 있습니다
        ▒ %@ bad
            ▒ 불량 %@
        █ %@ good ready
            █ 정상 %@ 준비됨
        One more replica would not fit: %@
            레플리카를 더 배치할 수는 없습니다: %@
        a safe drain is moving its tasks off %@
            안전한 드레인이 %@에서 태스크를 옮기는 중
        a rebalance is moving a task off %@
            재분배가 %@에서 태스크를 옮기는 중
        a maintenance keeps it on %@
            유지보수가 %@에 고정함
        a restore keeps it on %@
            복원이 %@에 고정함
        a volume move is starting it on %@
            볼륨 이동이 %@에서 시작하는 중
        a volume move has stopped it, to copy its data from %@ to %@
            볼륨 이동이 데이터를 %@에서 %@ 노드로 복사하려고 멈춤
        the volume move has ended, and its data is on %@
            볼륨 이동이 끝났고 데이터는 %@에 있음
        it is no longer kept on %@
            %@ 고정이 풀림
        the drain has started
            드레인을 시작함
        the node is back
            노드가 돌아옴
        ended
            끝남
        maintenance of %@: %@
            %@ 유지보수: %@
        %@: volume %@ was moved to %@
            %@: %@ 볼륨을 %@ 노드로 옮김
        cannot reach %@
            연결할 수 없음: %@
        to connect through the manager, add "*": {jump: "%@"} under nodes: in config.yml
            매니저를 거쳐 연결하려면 config.yml의 nodes: 아래에 다음을 추가하세요: "*": {jump: "%@"}
        %@ can run only on %@, so they will be down until the node returns.
            %@ 서비스는 %@에서만 실행할 수 있으므로 노드가 돌아올 때까지 모두 중단됩니다.
        %@ can run only on %@, so it will be down until the node returns.
            %@ 서비스는 %@에서만 실행할 수 있으므로 노드가 돌아올 때까지 중단됩니다.
        %@ keeps its data on %@, so it will be down until the node returns.
            %@ 서비스는 데이터가 %@에 있으므로 노드가 돌아올 때까지 중단됩니다.
        down until the node returns: %@
            노드가 돌아올 때까지 중단됨: %@
        node %@ is drained; down until it returns: %@
            %@ 노드를 드레인했습니다. 노드가 돌아올 때까지 중단됨: %@
        waits for %@
            %@ 대기
        """#
}
