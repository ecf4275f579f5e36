extension KoreanTexts {
    static let admission = #"""
        %@ anyway
            그래도 %@
        %@ is in use by %@.
            %@{은} 사용 중입니다: %@.
        operation %@ (%@)
            작업 %@ (%@)
        operation %@ (%@, started by %@ at %@)
            작업 %@ (%@, 시작한 사람 %@, 시작 시각 %@)
        cancel it with skep operations cancel %@
            skep operations cancel %@ 명령으로 취소하세요
        Wait for it with skep operations wait %@, or %@.
            skep operations wait %@ 명령으로 기다리거나 %@.
        Continue it with skep rollout promote %@, or %@.
            skep rollout promote %@ 명령으로 계속하거나 %@.
        Finish it with skep operations resume %@, or %@.
            skep operations resume %@ 명령으로 마치거나 %@.
        %@ could start on %@, which has a partial copy of volume %@. The current data is on %@.
            %@{이} %@에서 시작될 수 있는데, 이 노드에는 볼륨 %@의 일부만 있습니다. 최신 데이터는 %@에 있습니다.
        %@ could start on %@, which has a stale copy of volume %@. The current data is on %@.
            %@{이} %@에서 시작될 수 있는데, 이 노드에는 볼륨 %@의 오래된 사본이 있습니다. 최신 데이터는 %@에 있습니다.
        %@ could start on %@ without its data. skep moved volume %@ to %@.
            %@{이} 데이터 없이 %@에서 시작될 수 있습니다. skep이 볼륨 %@{을} %@{으로} 옮겼습니다.
        Change the constraint '%@' to '%@'.
            제약 '%@' 대신 '%@' 제약을 사용하세요.
        Use the constraint '%@'.
            '%@' 제약을 사용하세요.
        Join %@ to the swarm again.
            %@{을} 스웜에 다시 참여시키세요.
        Several replicas of %@ would write to volume %@, which skep moved to %@.
            %1$@의 여러 레플리카가 skep이 %3$@{으로} 옮긴 볼륨 %2$@에 쓰게 됩니다.
        Keep one replica, or set the label %@=allow.
            레플리카를 하나만 두거나 %@=allow 레이블을 설정하세요.
        %@: with start-first, the old and the new task can both write to volume %@. Use stop-first.
            %@: start-first에서는 이전 태스크와 새 태스크가 함께 볼륨 %@에 쓸 수 있습니다. stop-first를 사용하세요.
        %@: several tasks on one node will write to volume %@
            %@: 한 노드의 여러 태스크가 볼륨 %@에 쓰게 됩니다
        skep sends this change as you wrote it, so a task can start without its data.
            skep은 이 변경을 작성한 그대로 보내므로 태스크가 데이터 없이 시작될 수 있습니다.
        Let the service run on %@, or move the volume first.
            서비스가 %@에서 실행되도록 하거나 먼저 볼륨을 옮기세요.
        Swarm no longer lists the task that shows where %@ has volume %@.
            %@의 볼륨 %@ 위치를 알 수 있는 태스크가 스웜에 남아 있지 않습니다.
        Add a constraint for the node with the data.
            데이터가 있는 노드의 제약 조건을 추가하세요.
        Any update reruns job %@, even a label change.
            레이블만 변경해도 잡 %@{이} 다시 실행됩니다.
        Make the change together with the job's next run.
            잡의 다음 실행과 함께 변경하세요.
        Not rolled back, because no earlier release is known to be good: %@
            정상으로 확인된 이전 릴리스가 없어 롤백하지 않음: %@
        the console has no stdin or stdout: name a file instead of -
            콘솔에는 stdin과 stdout이 없습니다. - 대신 파일을 지정하세요
        %@: a working task is replaced with the release that has failed
            %@: 정상 태스크가 실패한 릴리스로 교체됩니다
        The update of %@ is failing, and this change would replace another working task with the failing release.
            %@의 업데이트가 실패하고 있으며, 이 변경은 정상 태스크를 하나 더 실패하는 릴리스로 교체합니다.
        A pause makes Swarm replace one more task of %@, which would leave no task of the old release.
            일시 중지하면 Swarm이 %@의 태스크를 하나 더 교체하므로 이전 릴리스의 태스크가 남지 않습니다.
        To stop the update, run skep rollout undo %@.
            업데이트를 멈추려면 skep rollout undo %@ 명령을 실행하세요.
        First deploy a fix, or roll back with skep rollout undo %@.
            먼저 수정본을 배포하거나 skep rollout undo %@ 명령으로 롤백하세요.
        %@ is in a canary release, and this change would give that release to more tasks.
            %@{은} 카나리 릴리스 중이며, 이 변경은 그 릴리스를 더 많은 태스크에 적용합니다.
        First run skep rollout promote %@ --full, or skep rollout abort %@.
            먼저 skep rollout promote %@ --full 또는 skep rollout abort %@ 명령을 실행하세요.
        %@ is in a canary release, and this change can leave no task of the old release.
            %@{은} 카나리 릴리스 중이며, 이 변경 후에는 이전 릴리스의 태스크가 남지 않을 수 있습니다.
        The update of %@ stays paused, because its new tasks are not healthy.
            새 태스크가 정상이 아니므로 %@의 업데이트는 일시 중지 상태로 유지됩니다.
        it is held by %@
            다음 작업이 점유하고 있습니다: %@
        First deploy a fix.
            먼저 수정된 릴리스를 배포하세요.
        The update of %@ is waiting for a node, and this change can leave no task of the old release.
            %@의 업데이트가 노드를 기다리고 있으며, 이 변경으로 이전 릴리스의 태스크가 하나도 남지 않을 수 있습니다.
        %@: a new task is waiting for a node, and this change can stop another working task for one that must wait too.
            %@: 새 태스크가 노드를 기다리고 있으며, 이 변경은 정상 태스크를 하나 더 중지하고 대기하는 태스크로 바꿀 수 있습니다.
        %@: the update stays paused, but Swarm replaces one more task.
            %@: 업데이트는 일시 중지 상태로 유지되지만 스웜이 태스크를 하나 더 교체합니다.
        %@ %@ To continue anyway, add --accept %@.
            %@ %@ 그래도 계속하려면 --accept %@ 옵션을 추가하세요.
        This release replaces the paused update, and reaches every task.
            이 릴리스는 일시 중지된 업데이트를 대체하며 모든 태스크에 적용됩니다.
        %@ is meant to exit, and this change runs it again.
            %@{은} 실행 후 종료되는 서비스이며, 이 변경으로 다시 실행됩니다.
        %@ uses start-first, but a second task cannot start next to its volume %@ on %@.
            %1$@{은} start-first를 사용하지만 %3$@의 볼륨 %2$@ 옆에서 두 번째 태스크를 시작할 수 없습니다.
        Use stop-first, which keeps the data but stops each old task first.
            stop-first를 사용하세요. 데이터는 유지되지만 이전 태스크가 먼저 중지됩니다.
        Finish the update or roll it back first.
            먼저 업데이트를 끝내거나 롤백하세요.
        %@: every task gets release %@, whose update has not finished.
            %@: 업데이트가 끝나지 않은 릴리스(%@)가 모든 태스크에 적용됩니다.
        The update of %@ is unfinished, and this change gives its new %@ to %@.
            %@: 업데이트가 끝나지 않았으며, 이 변경은 새 설정(%@)을 %@에 적용합니다.
        %@ working task
            정상 태스크 %@개
        %@: if the registry credentials have changed, Swarm restarts %@ that started with other constraints.
            %@: 레지스트리 자격 증명이 바뀌었다면 스웜이 다른 제약 조건으로 시작된 %@를 재시작합니다.
        %@ stays pinned to its data on %@.
            %1$@{은} 데이터가 있는 %2$@에 계속 고정됩니다.
        %@ is pinned to its data on %@. Add '%@' to the stack file, or docker stack deploy removes the pin, and new registry credentials can then move the service.
            %1$@{은} 데이터가 있는 %2$@에 고정됩니다. docker stack deploy가 고정을 없애면 새 레지스트리 자격 증명 때문에 서비스가 옮겨질 수 있으므로 스택 파일에 다음을 추가하세요: '%3$@'
        %@ has its data in %@ on %@, and a task would start on another node without it.
            %1$@의 데이터는 %3$@의 %2$@에 있는데, 태스크가 그 데이터 없이 다른 노드에서 시작됩니다.
        %@ has its data in %@ on %@, which is not available. On another node, it starts without that data.
            %1$@의 데이터는 지금 사용할 수 없는 %3$@의 %2$@에 있습니다. 다른 노드에서는 그 데이터 없이 시작됩니다.
        Make %@ ready and active first.
            먼저 %@{을} ready 및 active 상태로 만드세요.
        %@ already runs a database on %@, and %@ would be a second writer.
            %1$@{이} 이미 %2$@에서 데이터베이스를 실행 중이므로 %3$@{은} 같은 데이터에 동시에 쓰게 됩니다.
        Remove %@ first, or deploy with --prune.
            먼저 %@{을} 제거하거나 --prune으로 배포하세요.
        %@ keeps a database in %@. Another replica would be a second writer there, or would start with an empty database.
            %1$@의 데이터베이스는 %2$@에 있습니다. 레플리카를 추가하면 같은 데이터에 동시에 쓰거나 빈 데이터베이스로 시작됩니다.
        Keep the replica count, or give each replica its own volume.
            레플리카 수를 유지하거나 레플리카마다 별도의 볼륨을 사용하세요.
        %@: a replica on another node gets its own empty %@.
            %1$@: 다른 노드의 레플리카는 비어 있는 별도의 %2$@{을} 사용합니다.
        %@ can start on another node without its data, and skep cannot pin it during an unfinished update.
            %@{은} 데이터 없이 다른 노드에서 시작될 수 있으며, 업데이트가 끝나지 않은 동안에는 skep이 고정할 수 없습니다.
        %@ waits for a node, and would start on %@ without its data.
            %1$@{은} 노드를 기다리는 중이며, 데이터 없이 %2$@에서 시작됩니다.
        Add a constraint for the node with the data, or move the volume first.
            데이터가 있는 노드에 대한 제약 조건을 추가하거나 먼저 볼륨을 옮기세요.
        Copy the data to another node first.
            먼저 데이터를 다른 노드로 복사하세요.
        To keep the data, run %@.
            데이터를 유지하려면 다음을 실행하세요: %@
        To keep the data, run %@, or first run %@.
            데이터를 유지하려면 %@ 명령을 실행하거나 먼저 %@ 명령을 실행하세요.
        %@ would leave its data in %@ behind on %@.
            %1$@의 데이터(%2$@)가 %3$@에 남겨집니다.
        If the data is disposable, set the label %@=any.
            버려도 되는 데이터라면 레이블 %@=any를 설정하세요.
        %@ has its database in %@, which it would no longer mount.
            %1$@의 데이터베이스는 %2$@에 있는데, 더 이상 마운트되지 않습니다.
        Check the name of the volume and the variables in its path, or copy the data first.
            볼륨 이름과 경로의 변수를 확인하거나 먼저 데이터를 복사하세요.
        %@ can take over a minute to stop, so skep scales it to 0 and waits first. After an interruption, start it with skep scale %@=1.
            %@{은} 중지에 1분 넘게 걸릴 수 있어 skep이 먼저 0으로 스케일하고 기다립니다. 중단되면 skep scale %@=1로 시작하세요.
        %@ can take over a minute to stop, and Swarm then starts a second task on the same data.
            %@{은} 중지에 1분 넘게 걸릴 수 있으며, 그러면 Swarm이 같은 데이터에서 두 번째 태스크를 시작합니다.
        %@ of skep run is using the data of %@.
            skep run의 %@{이} %@의 데이터를 사용 중입니다.
        Wait until that run has ended.
            그 실행이 끝날 때까지 기다리세요.
        Stop the service first, and start it after the change.
            먼저 서비스를 중지하고 변경한 뒤에 시작하세요.
        %@: only skep returns each slot to its own volume. Start it with skep before the next deployment.
            %@: 각 슬롯을 자기 볼륨으로 되돌리는 것은 skep뿐입니다. 다음 배포 전에 skep으로 시작하세요.
        Create it with 0 replicas, and then run %@.
            레플리카 0개로 생성한 뒤 다음을 실행하세요: %@
        Start it with %@ first.
            먼저 다음 명령으로 시작하세요: %@
        Set the parallelism of its update to 1.
            업데이트의 parallelism을 1로 설정하세요.
        %@: Swarm can give a slot the node of another slot, where its volume is empty.
            %@: Swarm이 슬롯을 다른 슬롯의 노드에 배치할 수 있으며, 그 노드에서는 볼륨이 비어 있습니다.
        Services whose stack file does not keep them with their data
            스택 파일이 데이터가 있는 노드에 고정하지 않는 서비스
        docker stack deploy removes skep's pin, and with new registry credentials it can restart the service on any node
            docker stack deploy는 skep의 고정을 제거하며, 레지스트리 자격 증명이 바뀌면 서비스를 아무 노드에서나 다시 시작할 수 있습니다
        make the pin permanent
            고정을 영구적으로 만들기
        Proxies that leave their volumes behind
            볼륨을 남겨 두고 이동하는 프록시
        skep does not pin a proxy, so that it can fail over, and it then starts without its certificates
            skep은 장애 조치가 가능하도록 프록시를 고정하지 않으며, 이동한 프록시는 인증서 없이 시작됩니다
        Services whose pinned node has joined again
            고정된 노드가 다시 참가한 서비스
        the node has another ID now, and a machine that was rebuilt no longer has the data
            노드의 ID가 바뀌었으며, 새로 설치한 머신에는 데이터가 없습니다
        if the node still has the data, declare that
            노드에 데이터가 남아 있다면 이를 선언하기
        Services that share a volume and run on different nodes
            볼륨을 공유하지만 서로 다른 노드에서 실행되는 서비스
        each node has its own copy of a local volume, so these services see different files
            로컬 볼륨은 노드마다 따로 있으므로 이 서비스들은 서로 다른 파일을 봅니다
        %@ on %@, apart from %@
            %2$@의 %1$@, %3$@{과} 분리됨
        merge the copies on one node and add a constraint for it to each service, or use shared storage
            사본을 한 노드에 합치고 각 서비스에 그 노드의 제약 조건을 추가하거나 공유 스토리지 사용하기
        it is pinned to its data, and %@
            데이터가 있는 노드에 고정됨, %@
        it is pinned to its data on %@, which is no longer in the swarm
            데이터가 있는 %@에 고정되어 있지만 그 노드가 스웜에 없음
        it is pinned to its data on %@, which has joined again with another ID
            데이터가 있는 %@에 고정되어 있지만 그 노드가 다른 ID로 다시 참가함
        join %@ to the swarm again
            %@{을} 스웜에 다시 참가시키기
        start it on another node without its data
            데이터 없이 다른 노드에서 시작하기
        a task keeps a constraint that its service has lost, so a deployment with new credentials restarts it on any node
            서비스에서 제거된 제약 조건이 태스크에 남아 있어, 새 자격 증명으로 배포하면 아무 노드에서나 재시작됩니다
        Services with data that the next registry credentials restart
            다음 레지스트리 자격 증명으로 재시작되는, 데이터가 있는 서비스
        The update of %@ is paused after a failure, and this change would resume it.
            %@의 업데이트는 실패 후 일시 중지되었으며, 이 변경은 업데이트를 재개합니다.
        The update of %@ is paused, and this change can leave no task of the old release.
            %@의 업데이트는 일시 중지 상태이며, 이 변경 후에는 이전 릴리스의 태스크가 남지 않을 수 있습니다.
        %@: up to %@ of %@ tasks then run the unfinished release.
            %1$@: 변경 후 태스크 %3$@개 중 최대 %2$@개가 끝나지 않은 릴리스를 실행합니다.
        The update of %@ is unfinished, so skep will start it with release %@, unless that start has --accept release.
            %@의 업데이트가 끝나지 않아, 다음 시작에 --accept release가 없으면 skep은 릴리스 %@로 시작합니다.
        %@ starts with release %@ (%@), because its last update did not finish.
            %@: 마지막 업데이트가 끝나지 않아 릴리스 %@(%@)로 시작합니다.
        The update of %@ has just begun, and this change can leave no task of the old release.
            %@의 업데이트가 방금 시작되었으며, 이 변경 후에는 이전 릴리스의 태스크가 남지 않을 수 있습니다.
        First run skep wait %@.
            먼저 skep wait %@ 명령을 실행하세요.
        """#
}
