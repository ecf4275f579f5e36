extension KoreanTexts {
    static let tasks = #"""
        Logs of the task
            태스크의 로그
        Its service
            속한 서비스
        Show or hide finished tasks
            끝난 태스크 보이기/숨기기
        Kill its container
            컨테이너 강제 종료
        port %@/%@ belongs to %@
            포트 %@/%@{은} %@에서 사용 중입니다
        waits for an address on %@
            %@의 주소를 기다립니다
        Swarm replaces no task of a job on a node that is down: its return or an update helps
            다운된 노드에 있는 작업(job) 태스크는 Swarm이 교체하지 않습니다. 노드를 복구하거나 업데이트하세요
        Swarm does not look for nodes again: only an update (r) runs the job
            Swarm은 노드를 다시 찾지 않습니다. 업데이트(r)해야 작업이 실행됩니다
        no task is left to update: Swarm leaves the state so until the next update
            업데이트할 태스크가 없어 다음 업데이트까지 이 상태로 남습니다
        it is complete: its restart policy asks for no more
            완료된 태스크라 재시작 정책에 따라 더 실행하지 않습니다
        %@ of %@ restarts used: nothing comes until the service is updated
            재시작 %@/%@회를 썼습니다. 서비스를 업데이트해야 새로 시작합니다
        its restart policy is none: nothing comes until the service is updated
            재시작 정책이 none이라 서비스를 업데이트해야 새로 시작합니다
        its restarts are used up; the job fills its place when another task of it ends
            재시작 횟수를 다 썼습니다. 작업의 다른 태스크가 끝나면 그 자리를 다시 채웁니다
        no task of the swarm
            스웜의 태스크가 아님
        no task of the swarm; exit code %@
            스웜의 태스크가 아님, 종료 코드 %@
        no task of the swarm: docker run made it on this node
            스웜의 태스크가 아니라 이 노드에서 docker run으로 만든 컨테이너입니다
        the service was changed since: Swarm places it no more, only a forced update (r) does
            그 뒤 서비스가 변경되어 스웜이 배치하지 않습니다. 강제 업데이트(r)가 필요합니다
        """#
}
