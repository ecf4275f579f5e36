extension KoreanTexts {
    static let tasks = #"""
        Show the task's logs
            태스크의 로그
        Go to the task's service
            속한 서비스
        Show or hide finished tasks
            끝난 태스크 보이기/숨기기
        Kill the task's container
            컨테이너 강제 종료
        port %@/%@ is in use by %@
            포트 %@/%@{은} %@에서 사용 중입니다
        waiting for an IP address on %@
            %@의 주소를 기다립니다
        Swarm does not replace job tasks on a node that is down; restore the node or update the job
            다운된 노드에 있는 작업(job) 태스크는 스웜이 교체하지 않습니다. 노드를 복구하거나 업데이트하세요
        no tasks left to update, but Swarm keeps this status until the next update
            업데이트할 태스크가 없어 다음 업데이트까지 이 상태로 남습니다
        completed, and the restart policy does not require a restart
            완료된 태스크라 재시작 정책에 따라 더 실행하지 않습니다
        %@ of %@ restart attempts used; no new task starts until the service is updated
            재시작 %@/%@회를 썼습니다. 서비스를 업데이트해야 새로 시작합니다
        the restart condition is none; no new task starts until the service is updated
            재시작 정책이 none이라 서비스를 업데이트해야 새로 시작합니다
        no restarts left; the job replaces this task when another of its tasks ends
            재시작 횟수를 다 썼습니다. 작업의 다른 태스크가 끝나면 그 자리를 다시 채웁니다
        standalone container
            스웜의 태스크가 아님
        standalone container, exit code %@
            스웜의 태스크가 아님, 종료 코드 %@
        standalone container, started with docker run on this node
            스웜의 태스크가 아니라 이 노드에서 docker run으로 만든 컨테이너입니다
        """#
}
