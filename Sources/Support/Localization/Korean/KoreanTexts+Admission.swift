extension KoreanTexts {
    static let admission = #"""
        %@ anyway
            그래도 %@
        %@ stays pinned to its data because of %@.
            %2$@ 때문에 %1$@{은} 데이터가 있는 노드에 고정된 채로 유지됩니다.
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
        %@ stays on %@ with volume %@ until the update ends.
            업데이트가 끝날 때까지 %1$@{은} 볼륨 %3$@{이} 있는 %2$@에 유지됩니다.
        %@ has volume %@ on %@, and a task would start on another node with an empty volume.
            %@의 볼륨 %@{은} %@에 있지만 태스크가 다른 노드에서 빈 볼륨으로 시작됩니다.
        Change the replica count after the update.
            레플리카 수는 업데이트 후에 변경하세요.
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
        The update of %@ is failing, and this change would replace another working task with the failing release.
            %@의 업데이트가 실패하고 있으며, 이 변경은 정상 태스크를 하나 더 실패하는 릴리스로 교체합니다.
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
        %@ It uses stop-first, so each task is down while it is replaced.
            %@ stop-first를 사용하므로 각 태스크는 교체되는 동안 중단됩니다.
        The update of %@ is unfinished, so a start would give its release to every task.
            %@의 업데이트가 끝나지 않아, 다시 시작하면 모든 태스크가 그 릴리스를 받습니다.
        Finish the update or roll it back first.
            먼저 업데이트를 끝내거나 롤백하세요.
        After a stop of %@, Swarm can give a slot the node of another slot, where its volume is empty.
            %@: 중지한 뒤에는 스웜이 슬롯을 다른 슬롯의 노드에 배치할 수 있고, 그 노드에서는 볼륨이 비어 있습니다.
        %@: a task is still stopping, and a new one can start on its volume %@ before it has exited
            %@: 아직 중지 중인 태스크가 있으며, 종료되기 전에 새 태스크가 같은 볼륨(%@)에서 시작될 수 있습니다
        %@: every task gets release %@, whose update has not finished.
            %@: 업데이트가 끝나지 않은 릴리스(%@)가 모든 태스크에 적용됩니다.
        The update of %@ is unfinished, and this change gives its new %@ to %@.
            %@: 업데이트가 끝나지 않았으며, 이 변경은 새 설정(%@)을 %@에 적용합니다.
        %@ working task
            정상 태스크 %@개
        %@ keeps its registry credentials until its next release, because new ones could restart it on another node with an empty volume. To renew them on its node, %@, and deploy again.
            %@: 새 레지스트리 자격 증명을 보내면 빈 볼륨이 있는 다른 노드에서 재시작될 수 있으므로 다음 릴리스까지 기존 자격 증명을 유지합니다. 같은 노드에서 갱신하려면 다음을 수행한 뒤 다시 배포하세요: %@
        %@: its task keeps skep's temporary constraint, so docker stack deploy with new registry credentials restarts it, possibly on another node with an empty volume. To prevent that move, %@.
            %@: 태스크에 skep의 임시 제약 조건이 남아 있어, 새 레지스트리 자격 증명으로 docker stack deploy를 실행하면 빈 볼륨이 있는 다른 노드에서 재시작될 수 있습니다. 이동을 막는 방법: %@
        run %@
            %@ 실행
        add %@ to its stack file
            스택 파일에 %@ 추가
        run %@, and add %@ to its stack file
            %@ 실행 후 스택 파일에 %@ 추가
        %@: if the registry credentials have changed, Swarm restarts %@ that started with other constraints.
            %@: 레지스트리 자격 증명이 바뀌었다면 스웜이 다른 제약 조건으로 시작된 %@를 재시작합니다.
        %@ To prevent that, run skep stack start %@ first.
            %@ 이를 막으려면 먼저 skep stack start %@ 명령을 실행하세요.
        %@: only skep stack start returns each slot to its own volume. Run it before the next deployment.
            %@: skep stack start만 각 슬롯을 자신의 볼륨으로 되돌립니다. 다음 배포 전에 실행하세요.
        """#
}
