extension KoreanTexts {
    static let admission = #"""
        %@ anyway
            그래도 %@
        This removes the pin that keeps %@ with its data.
            %@{을} 데이터가 있는 노드에 고정한 제약을 제거합니다.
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
        """#
}
