extension KoreanTexts {
    static let nodeStorage = #"""
        Pull %@
            %@ 풀
        all nodes have %@
            모든 노드에 %@{이} 있습니다
        %@ of %@ nodes have it
            노드 %@/%@개에 있음
        %@ is not on all nodes: %@
            %@{이} 없는 노드가 있습니다: %@
        not all nodes have pulled %@
            %@{을} 풀하지 못한 노드가 있습니다
        Prune
            정리
        pruned: %@ freed on %@
            정리 완료: %@ 확보, %@
        ? neither the engine nor a container there tells how full it is
            ? 엔진도 컨테이너도 디스크의 남은 공간을 알려 주지 않습니다
        Images
            이미지
        Less than a tenth of the disk is free: %@
            디스크 여유 공간이 10%보다 적음: %@
        what helps: prune shows what nobody needs, and removes it
            해결 방법: prune으로 쓰지 않는 것을 보고 제거
        No node has told
            응답한 노드가 없습니다
        Asking the nodes …
            노드에 묻는 중 …
        %@ of %@ have told: %@ of images
            %@/%@ 응답, 이미지 %@
        FREE
            여유
        OF
            전체
        IMAGES
            이미지
        VOLUMES
            볼륨
        CACHE
            캐시
        CONTAINERS
            컨테이너
        NODES
            노드
        VOLUME
            볼륨
        MOUNTED BY
            마운트한 컨테이너
        it is down
            다운 상태입니다
        not asked: disks NODE asks it
            묻지 않음: disks NODE로 확인
        all
            전체
        nobody
            없음
        All nodes have %@: an update need not wait for it
            모든 노드에 %@{이} 있어 업데이트가 풀을 기다리지 않습니다
        %@ of %@ have %@
            %@/%@에 %@ 있음
        The update begins when all have it.
            모든 노드가 받으면 업데이트를 시작합니다.
        not pulled
            풀하지 않음
        begins
            시작 중
        %@% of %@
            %@% / %@
        a task pulls, as the engine is out of reach: %@
            엔진에 연결할 수 없어 스웜 태스크로 풀하는 중: %@
        pulled
            풀 완료
        there already
            이미 있음
        not needed: %@
            필요 없음: %@
        Asking: %@ of %@ have told
            묻는 중: %@/%@ 응답
        no node has a volume %@
            볼륨 %@{이} 있는 노드가 없습니다
        Nodes that did not tell
            응답하지 않은 노드
        Nothing is there that nobody needs
            쓰지 않는 것이 없습니다
        %@ can be freed on %@
            %@{을} 확보할 수 있음, %@
        Removing: %@ of %@ are done
            제거 중: %@/%@ 완료
        %@ freed on %@
            %@ 확보, %@
        %@ freed
            %@ 확보
        stays
            남김
        container
            컨테이너
        cache
            캐시
        it tells why the task failed last
            태스크가 마지막으로 실패한 이유를 담고 있습니다
        %@ has it mounted
            %@{이} 마운트하고 있습니다
        service %@ mounts it
            서비스 %@{이} 마운트합니다
        service %@ goes back to it with a rollback
            서비스 %@의 롤백에 필요합니다
        service %@ runs it
            서비스 %@{이} 실행합니다
        no node takes tasks that could need it
            이 이미지가 필요할 태스크를 받는 노드가 없습니다
        On %@, %@ at a time: %@
            %@에서 한 번에 %@개씩: %@
        Where an engine is out of reach, a task has the node pull, and runs nothing.
            엔진에 연결할 수 없는 노드는 아무것도 실행하지 않는 태스크로 풀합니다.
        %@ container
            컨테이너 %@개
        build cache
            빌드 캐시
        %@ are freed. What runs stays, and what a rollback needs.
            %@{을} 확보합니다. 실행 중인 것과 롤백에 필요한 것은 남습니다.
        the data in %@ is lost for good
            %@의 데이터가 영구히 삭제됩니다
        %@ has %@ left, and the image takes about %@
            %@의 여유는 %@, 이미지 크기는 약 %@입니다
        Pull
            풀
        Pull first
            먼저 풀
        images, volumes and free space of all nodes, or of one
            모든 노드나 한 노드의 이미지, 볼륨, 여유 공간
        have the nodes that may run it pull an image, before an update; shows one begun
            업데이트 전에 실행할 노드가 이미지를 미리 풀, 진행 중이면 보여 줌
        remove what nobody needs from all nodes, after showing it; volumes by name only
            모든 노드에서 쓰지 않는 것을 보여 준 뒤 제거, 볼륨은 이름을 지정할 때만
        usage: pull IMAGE [SERVICE]
            사용법: pull IMAGE [SERVICE]
        %@ is no image: invalid reference format
            %@{은} 이미지 이름이 아닙니다: invalid reference format
        Stop a pull or a prune: nodes that have not begun do not begin
            풀이나 정리 중단: 시작하지 않은 노드는 시작하지 않음
        nothing is under way
            진행 중인 것이 없습니다
        On the nodes
            노드별
        Their engines are being asked which of them have it.
            어느 노드에 있는지 엔진에 묻고 있습니다.
        On disk
            디스크에 있는 노드
        nowhere
            없음
        disk of %@
            %@의 디스크
        disks of the nodes
            노드의 디스크
        pull
            풀
        prune
            정리
        disks
            디스크
        """#
}
