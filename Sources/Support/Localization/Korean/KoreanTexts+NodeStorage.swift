extension KoreanTexts {
    static let nodeStorage = #"""
        Pull %@
            %@ 풀
        all nodes have %@
            모든 노드에 %@{이} 있습니다
        %@ of %@ nodes have the image
            노드 %@/%@개에 있음
        could not pull %@ on all nodes: %@
            %@{이} 없는 노드가 있습니다: %@
        not all nodes have pulled %@
            %@{을} 풀하지 못한 노드가 있습니다
        Prune
            정리
        volume %@ removed: %@ freed
            볼륨 %@ 삭제 완료: %@ 확보
        pruned: %@ freed on %@
            정리 완료: %@ 확보, %@
        ? free space is unknown: neither the engine nor a container reported it
            ? 엔진도 컨테이너도 디스크의 남은 공간을 알려 주지 않습니다
        Images
            이미지
        No node reported its disk usage
            응답한 노드가 없습니다
        Loading disk usage …
            노드에 묻는 중 …
        %@ of %@ reported: %@ of images
            %@/%@ 응답, 이미지 %@
        FREE
            여유
        TOTAL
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
        the node is down
            다운 상태입니다
        not loaded: use disks NODE
            묻지 않음: disks NODE로 확인
        all
            전체
        unused
            사용 안 함
        All nodes have %@, so an update will not wait for a pull
            모든 노드에 %@{이} 있어 업데이트가 풀을 기다리지 않습니다
        %@ of %@ have %@
            %@/%@에 %@ 있음
        The update starts when all nodes have the image.
            모든 노드가 받으면 업데이트를 시작합니다.
        not pulled
            풀하지 않음
        starting
            시작 중
        %@% of %@
            %@% / %@
        pulling with a task because the engine is unreachable: %@
            엔진에 연결할 수 없어 스웜 태스크로 풀하는 중: %@
        pulled
            풀 완료
        already present
            이미 있음
        Loading: %@ of %@ reported
            묻는 중: %@/%@ 응답
        volume %@ not found on any node
            볼륨 %@{이} 있는 노드가 없습니다
        Nodes that did not respond
            응답하지 않은 노드
        Nothing to prune
            쓰지 않는 것이 없습니다
        %@ can be freed on %@
            %@{을} 확보할 수 있음, %@
        Removing: %@ of %@ done
            제거 중: %@/%@ 완료
        %@ freed on %@
            %@ 확보, %@
        %@ freed
            %@ 확보
        kept
            남김
        container
            컨테이너
        cache
            캐시
        needed to diagnose the slot's last failure
            태스크가 마지막으로 실패한 이유를 담고 있습니다
        mounted by %@
            %@{이} 마운트하고 있습니다
        mounted by service %@
            서비스 %@{이} 마운트합니다
        needed to roll back service %@
            서비스 %@의 롤백에 필요합니다
        used by service %@
            서비스 %@{이} 실행합니다
        no eligible node needs this image
            이 이미지가 필요할 태스크를 받는 노드가 없습니다
        On %@, %@ at a time: %@
            %@에서 한 번에 %@개씩: %@
        If a node's engine is unreachable, a no-op task pulls the image instead.
            엔진에 연결할 수 없는 노드는 아무것도 실행하지 않는 태스크로 풀합니다.
        %@ container
            컨테이너 %@개
        build cache
            빌드 캐시
        Frees %@. Keeps everything that running tasks or rollbacks need.
            %@{을} 확보합니다. 실행 중인 것과 롤백에 필요한 것은 남습니다.
        permanently deletes the data in %@
            %@의 데이터가 영구히 삭제됩니다
        %@ has %@ free, but the image needs about %@
            %@의 여유는 %@, 이미지 크기는 약 %@입니다
        Pull
            풀
        Pull first
            먼저 풀
        show the images, volumes and free space of all nodes or one node
            모든 노드나 한 노드의 이미지, 볼륨, 여유 공간
        pull an image on all eligible nodes before an update, or show progress
            업데이트 전에 실행할 노드가 이미지를 미리 풀, 진행 중이면 보여 줌
        review and remove unused data on all nodes; volumes are removed only by name
            모든 노드에서 쓰지 않는 것을 보여 준 뒤 제거, 볼륨은 이름을 지정할 때만
        usage: pull IMAGE [SERVICE]
            사용법: pull IMAGE [SERVICE]
        invalid reference format: %@
            %@{은} 이미지 이름이 아닙니다: invalid reference format
        Stop the pull or prune on nodes that have not started
            풀이나 정리 중단: 시작하지 않은 노드는 시작하지 않음
        no pull or prune is in progress
            진행 중인 것이 없습니다
        On the nodes
            노드별
        Loading the nodes' image lists …
            어느 노드에 있는지 엔진에 묻고 있습니다.
        On disk
            디스크에 있는 노드
        on no node
            없음
        disk usage of %@
            %@의 디스크
        disk usage of all nodes
            노드의 디스크
        pull
            풀
        prune
            정리
        disks
            디스크
        %@ uses the copy on another node.
            %@은(는) 다른 노드의 사본을 사용합니다.
        %@ has left this data behind, and runs without it on another node
            %@은(는) 이 데이터를 남겨 둔 채 다른 노드에서 실행 중입니다
        skep cannot tell which copy %@ needs
            %@에 어느 사본이 필요한지 알 수 없습니다
        Back up volume %@
            볼륨 %@ 백업
        Restore volume %@
            볼륨 %@ 복원
        The next dialog shows the size and the service that stops. Nothing changes until you confirm it.
            다음 대화 상자에 크기와 중지되는 서비스가 표시됩니다. 확인하기 전에는 아무것도 바뀌지 않습니다.
        enter the name of a file
            파일 이름을 입력하세요
        Save the volume to a file
            볼륨을 파일로 저장
        back up
            백업
        restore
            복원
        Restore the volume from a file
            파일에서 볼륨 복원
        is held by %@, which was interrupted
            중단된 %@ 작업이 점유하고 있습니다
        is held by %@
            %@ 작업이 점유하고 있습니다
        in use
            사용 중
        left behind
            남겨짐
        outdated
            오래됨
        partial
            불완전
        file
            파일
        Databases in an anonymous volume
            익명 볼륨에 있는 데이터베이스
        an anonymous volume starts empty in every new task, even on the same node
            익명 볼륨은 같은 노드에서도 새 태스크마다 비어 있는 상태로 시작합니다
        save the data with the database's own tool first, because any update discards it, and then mount a named volume at that path
            업데이트하면 데이터가 사라지므로 먼저 데이터베이스 도구로 저장한 뒤, 해당 경로에 이름 있는 볼륨을 마운트하세요
        Continue
            계속
        %@ loses its data in %@, because a new task gets an empty anonymous volume. Dump the database first, and mount a named volume there.
            %@: 새 태스크는 빈 익명 볼륨을 받으므로 %@의 데이터를 잃습니다. 먼저 데이터베이스를 덤프하고 그 경로에 이름 있는 볼륨을 마운트하세요.
        is back on %@, and volume %@ on %@ has the writes from in between
            %@ 노드로 돌아왔으며, 그사이에 쓴 데이터는 볼륨 %@(%@)에 있습니다
        %@ These nodes have a copy: %@.
            %@ 사본이 있는 노드: %@.
        needed to finish the restore of %@
            %@ 복원을 마치는 데 필요
        To remove this copy, first choose another one with the service label skep.data=NODE.
            이 사본을 삭제하려면 먼저 서비스 레이블 skep.data=NODE로 다른 사본을 선택하세요.
        disk is full
            디스크가 가득 찼습니다
        disk is nearly full
            디스크가 거의 가득 찼습니다
        %@; the largest log is that of %@ (%@)
            %@. 가장 큰 로그는 %@의 것입니다(%@)
        list the unused images and stopped containers
            사용하지 않는 이미지와 중지된 컨테이너 보기
        see what uses the space with :disks in the console
            콘솔에서 :disks로 공간 사용 내역 보기
        free disk space is unknown on %@
            %@의 디스크 여유 공간을 알 수 없습니다
        remove the stopped container with its log
            중지된 컨테이너를 로그와 함께 제거
        create the container again with --log-opt max-size=10m
            --log-opt max-size=10m으로 컨테이너를 다시 생성
        rotate its logs, and then prune the old container
            로그 로테이션을 설정한 뒤 이전 컨테이너를 prune
        the engine reports: no space left on device
            엔진의 보고: no space left on device
        %@ of %@ free
            여유 %@ / 전체 %@
        unknown; see :disks and :access
            알 수 없음. :disks와 :access를 확인하세요
        at %@
            (%@ 기준)
        DISK FREE
            디스크 여유
        LOGS
            로그
        OTHER
            기타
        ROTATED
            로테이션
        CONTAINER
            컨테이너
        %@ has its images on another disk: %@
            %@의 이미지는 다른 디스크에 있습니다: %@
        Largest container logs
            가장 큰 컨테이너 로그
        ≥ a log is larger than skep has measured so far; the rest is in OTHER
            ≥ 지금까지 측정한 것보다 큰 로그가 있으며, 나머지는 기타에 포함됩니다
        """#
}
