extension KoreanTexts {
    static let storage = #"""
        Remove the stack and its resources
            구성 요소까지 모두 제거
        Show the services that use it
            사용하는 서비스
        used by
            사용처
        Kill the container of %@
            %@의 컨테이너 강제 종료
        Kill
            강제 종료
        the task has no running container (state: %@)
            상태가 %@{이라} 실행 중인 컨테이너가 없습니다
        only the engine of %@ can kill this container, so run docker on that node
            이 컨테이너는 %@의 엔진만 강제 종료할 수 있으므로 그 노드에서 docker를 실행하세요
        The container on %@ is killed immediately, without a graceful shutdown.
            %@의 컨테이너가 정리할 시간 없이 즉시 종료됩니다.
        Remove %@ %@
            %@ %@ 제거
        Update %@ %@
            %@ %@ 업데이트
        Roll back %@ %@
            %@ %@ 롤백
        Stop %@ %@
            %@ %@ 중지
        Signal %@ %@
            %@ %@에 시그널 보내기
        docker stack deploy of %@ fails if this %@'s source file has the new content. To deploy that content, set name: %@ for the %@ in the stack file.
            스택 %@의 docker stack deploy는 이 %@의 원본 파일에 새 내용이 있으면 실패합니다. 새 내용을 배포하려면 스택 파일에서 name: %@ 줄을 이 %@ 항목에 설정하세요.
        Rotate %@ %@
            %@ %@ 교체
        in use by %@
            %@에서 사용 중입니다
        this is the ingress network, which published ports need for the routing mesh
            공개된 포트에 필요한 인그레스 네트워크입니다
        the volume's data on %@ is permanently deleted
            %@에 저장된 데이터가 영구히 삭제됩니다
        No service uses it.
            사용하는 서비스가 없습니다.
        Remove stack %@
            스택 %@ 제거
        This also removes %@.
            함께 제거: %@.
        Volumes are kept.
            볼륨은 남습니다.
        this cannot be undone, except by deploying the stack again
            다시 배포해야만 되돌릴 수 있습니다
        Rotate %@ %@ to %@
            %@ %@{을} %@{으로} 교체
        %@ is created from the current content of %@.
            %@{은} 지금 %@에 있는 내용으로 만듭니다.
        %@ mounts it at the same path, and its tasks are replaced.
            %@{이} 같은 경로에서 사용하며, 태스크가 교체됩니다
        No service uses %@.
            %@{을} 쓰는 서비스가 없습니다.
        %@ is kept for rollbacks. To remove it, run :rm %@ %@.
            %@{은} 되돌릴 수 있게 남겨 둡니다. 제거 명령: rm %@ %@.
        %@ %@ already exists
            %@ %@{이} 이미 있습니다
        create a config or secret from a file, or an overlay network
            파일로 컨피그 객체나 비밀 값 생성, 또는 오버레이 네트워크 생성
        usage: create config NAME FILE, create secret NAME FILE, create network NAME
            사용법: create config NAME FILE, create secret NAME FILE, create network NAME
        Create %@ %@
            %@ %@ 생성
        Create
            생성
        The current content of %@ is stored and cannot be changed later.
            지금 %@에 있는 내용을 담으며, 이후 바뀌지 않습니다.
        The secret is encrypted on disk and is never shown again.
            디스크에 암호화되며 다시 볼 수 없습니다.
        Create network %@
            네트워크 %@ 생성
        Creates an overlay network with a subnet from the cluster's address pool.
            클러스터의 주소 풀에서 서브넷을 받는 오버레이 네트워크입니다.
        none (defaults to latest)
            없음 (latest 사용)
        not pinned
            고정되지 않음
        no stack
            스택 없음
        The services are updated one at a time. The first one that fails is rolled back, and ends the rotation.
            서비스를 하나씩 업데이트합니다. 처음 실패한 서비스는 롤백되고 교체가 끝납니다.
        Not updated, because an update would run them again: %@
            업데이트하면 다시 실행되므로 제외합니다: %@
        Include jobs
            작업 포함
        Jobs and migrations get the new file too, and run again.
            작업과 마이그레이션도 새 파일을 받고 다시 실행됩니다.
        No task tests the new file in the services that are scaled to 0: %@
            레플리카가 0인 서비스에서는 새 파일을 시험할 태스크가 없습니다: %@
        the progress of a deployment
            배포 진행 상황
        the progress of a maintenance run
            유지보수 진행 상황
        the location of a volume
            볼륨 위치
        the releases of a service
            서비스 릴리스 이력
        a deployment in a stack's history
            스택 배포 이력
        the nodes with a service's data
            서비스 데이터가 있는 노드
        skep record: %@
            skep 기록: %@
        for a rollback of %@
            %@ 롤백에 필요
        this is one of skep's own records, so skep loses %@
            skep 자체 기록이므로 다음 정보를 잃습니다: %@
        the next rollback of %@ needs it
            %@의 다음 롤백에 필요합니다
        a rollback of %@ to an earlier release needs it
            %@의 이전 릴리스로 롤백할 때 필요합니다
        a secret cannot be read back, so keep a copy of its value
            비밀 값은 다시 읽을 수 없으므로 값을 따로 보관하세요
        rollbacks
            롤백
        """#
}
