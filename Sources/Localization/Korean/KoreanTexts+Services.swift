extension KoreanTexts {
    static let services = #"""
        Show the service's tasks
            서비스의 태스크
        Show the rollout by slot
            슬롯별 롤아웃
        Show the logs of all replicas in time order
            모든 레플리카의 로그, 시간순
        Scale
            스케일 조정
        only replicated services can be scaled
            레플리카 수가 없는 서비스입니다
        Set an environment variable
            환경 변수
        Force update: replace every task
            강제 업데이트: 모든 태스크 교체
        Resume a paused update
            멈춘 업데이트 재개
        the service has no paused update
            멈춘 업데이트가 없습니다
        Scale service %@
            서비스 %@ 스케일 조정
        a %@ service cannot be scaled
            %@ 서비스에는 레플리카 수가 없습니다
        enter a whole number, 0 or greater
            0 이상의 정수
        The replica count is already %@.
            이미 %@개입니다.
        %@ more
            %@개 추가
        %@ fewer
            %@개 감소
        %@ → %@ replicas: %@
            레플리카 %@ → %@: %@
        no replicas remain, so the service stops serving requests
            레플리카가 0개가 되어 서비스가 응답하지 않습니다
        at most %@ replicas can be scheduled (%@ per node on %@ nodes)
            최대 %1$@개까지 배치할 수 있습니다(노드 %3$@개에 %2$@개씩)
        Change the image of service %@
            서비스 %@의 이미지
        Update
            업데이트
        invalid image reference
            이미지 이름이 아닙니다
        The service already uses this image. To replace its tasks anyway, use a force update (r).
            이미 이 이미지를 씁니다. 그래도 태스크를 교체하려면 r을 누르세요.
        The current digest of %@ is resolved from the registry.
            %@의 현재 다이제스트를 레지스트리에서 확인합니다.
        Tasks are replaced if the digest has changed.
            지금 태스크의 이미지와 다르면 태스크를 교체합니다.
        Tasks are replaced because the service has no pinned digest yet.
            서비스에 아직 다이제스트가 없으므로 태스크를 교체합니다.
        A simulated cluster uses no registry, so %@ has no effect.
            여기서는 레지스트리를 조회하지 않아 %@{은} 효과가 없습니다.
        Your credentials for the image's registry are sent to the nodes.
            이미지 레지스트리의 자격 증명을 노드에 전달합니다.
        Environment of service %@
            서비스 %@의 환경 변수
        KEY=VALUE, or KEY- to remove
            키=값, 제거는 키-
        The environment is unchanged.
            이미 그렇게 설정되어 있습니다.
        Force update of service %@
            서비스 %@ 강제 업데이트
        the job's running tasks are stopped, even if they have not finished
            지금 실행 중인 태스크는 끝나지 않았어도 중지됩니다
        The job reruns from the start (total: %@, concurrent: %@).
            작업을 처음부터 다시 실행합니다: 모두 %@번, 동시에 %@개.
        The job reruns from the start, once on each node.
            작업을 처음부터 다시 실행합니다: 노드마다 한 번씩.
        jobs have no rollout; press enter to show the tasks
            작업(job)에는 롤아웃이 없습니다. enter로 태스크를 봅니다
        Every task is replaced and rescheduled. The service's settings do not change.
            모든 태스크를 교체하고 다시 배치합니다. 다른 것은 바뀌지 않습니다.
        Roll back service %@
            서비스 %@ 롤백
        Roll back
            롤백
        no previous spec: the service was never updated, or was rolled back automatically
            이전 스펙이 없습니다. 업데이트한 적이 없거나 자동으로 롤백되었습니다
        The previous spec is the same.
            이전 스펙이 지금과 같습니다.
        The service returns to the previous spec:
            롤백할 내용:
        Swarm keeps one previous spec, so a second rollback undoes this one.
            이전 스펙은 하나만 보관하므로, 한 번 더 롤백하면 지금 스펙으로 돌아옵니다.
        Remove service %@
            서비스 %@ 제거
        %@ stops, and the task history is deleted.
            %@{이} 중지되고 이력도 사라집니다.
        %@ stop, and the task history is deleted.
            %@{이} 중지되고 이력도 사라집니다.
        the service belongs to stack %@, so the next deployment recreates it
            스택 %@에 속한 서비스라 다음 배포 때 다시 생성됩니다
        Networks, configs, secrets and volumes are kept.
            네트워크, 컨피그, 시크릿, 볼륨은 남습니다.
        this cannot be undone
            되돌릴 수 없습니다
        all tasks stop before their replacements start, so the service will have downtime
            새 태스크가 실행되기 전에 모두 중지되므로 그동안 서비스가 중단됩니다
        this change resumes the paused update
            멈춰 있던 업데이트가 다시 진행됩니다
        set the number of replicas
            레플리카 수 변경
        invalid replica count: %@
            %@{은} 레플리카 수가 아닙니다
        change the image of a service
            이미지 변경
        invalid image reference: %@
            %@{은} 이미지 이름이 아닙니다
        set an environment variable, or remove it with KEY-
            환경 변수 설정, 제거는 KEY-
        force an update, which replaces every task
            모든 태스크 교체 (강제 업데이트)
        resume a paused update
            멈춘 업데이트 재개
        kill a task's container
            태스크의 컨테이너 강제 종료
        send N requests to a service (simulated clusters only)
            요청 N개 보내기 (시뮬레이션 클러스터)
        Send %@ requests to %@
            %2$@에 요청 %1$@개 보내기
        Stalled
            멈춘 이유
        Started
            시작
        Completed
            완료
        Update config
            업데이트 설정
        Rollback config
            롤백 설정
        Rollback changes
            롤백할 내용
        Restart
            재시작
        Endpoint mode
            엔드포인트 모드
        Virtual IPs
            가상 IP 주소
        %@ within %@
            %2$@의 %1$@
        %@ in %@
            %2$@의 %1$@
        none yet
            아직 없음
        Desired
            원하는 상태
        Waiting
            대기 이유
        Since
            시각
        Exit code
            종료 코드
        Host ports
            호스트 포트
        Container, templates expanded
            컨테이너 (템플릿 적용)
        Timeline
            이력
        Assigned
            배정
        Preparing
            준비
        Starting
            시작
        Ended
            종료
        no longer exists
            사라졌습니다
        matches the current service spec
            현재 서비스 스펙
        from an older service spec
            이전 서비스 스펙
        %@ service
            서비스 %@개
        the job's tasks keep failing and being replaced
            태스크가 실패하고 다른 태스크로 교체됩니다
        tasks exit soon after they start, but Swarm does not count this as an update failure
            태스크가 시작 직후 종료되기를 반복합니다. 업데이트는 이를 실패로 세지 않습니다
        resume
            재개
        The unfinished update is canceled.
            끝나지 않은 업데이트는 취소됩니다.
        tasks exit soon after they start
            태스크가 시작 직후 종료되기를 반복합니다
        tasks exit soon after they start, and the restart limit is never reached because the restart window is no longer than the delay
            태스크가 시작 직후 종료되기를 반복합니다. 집계 기간이 지연 시간보다 길지 않아 재시작 한도에 이르지 않습니다
        """#
}
