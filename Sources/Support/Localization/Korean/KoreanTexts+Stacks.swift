extension KoreanTexts {
    static let stacks = #"""
        %@ stop.
            %@{이} 중지됩니다.
        %@ stops.
            %@{이} 중지됩니다.
        Deploy
            배포
        The plan behind this dialog is applied one service at a time.
            뒤에 보이는 계획을 서비스별로 실행합니다.
        No changes.
            바뀔 것이 없습니다.
        Applied:
            실행한 단계:
        press r to plan again from the current files
            r을 누르면 파일을 다시 읽어 계획합니다
        press enter to show the stack's services
            enter를 누르면 서비스를 봅니다
        press enter to confirm and deploy
            enter를 누르면 한 번 더 확인하고 실행합니다
        Recordings do not include the operation log.
            녹화에는 클러스터에 요청한 작업이 들어 있지 않습니다.
        See :events for the results. Typed commands appear at the bottom.
            결과는 :events에서, 입력한 키는 화면 맨 아래에서 볼 수 있습니다.
        No operations have been started from this console yet.
            아직 여기서 클러스터에 요청한 작업이 없습니다.
        See :history for the changes of other clients.
            다른 곳에서 요청한 작업은 :history에서 볼 수 있습니다.
        … in progress
            … 진행 중
        ✓ done in %@
            ✓ %@ 만에 완료
        ✗ failed after %@
            ✗ %@ 만에 거부
        the plan has already been applied
            이미 실행했습니다
        there is no plan to apply yet
            아직 실행할 계획이 없습니다
        … stopping after this step; press ^k again to stop now
            … 이 단계 뒤에 중지, ^k를 다시 누르면 응답을 기다리지 않습니다
        press ^k to stop after the current step
            ^k를 누르면 지금 단계까지만 하고 중지합니다
        Stopped without waiting for a response. This step may have been applied:
            응답을 기다리지 않았습니다. 이미 실행되었을 수 있습니다:
        Skipped:
            실행하지 않은 단계:
        ▲ stopped; the applied changes remain in effect
            ▲ 중지됨, 실행한 단계는 그대로 남습니다
        ▲ stopped after %@
            ▲ %@ 만에 중지됨
        skipped: %@
            미실행: %@
        reading the files and querying the registries …
            파일을 읽고 레지스트리를 조회하는 중 …
        Docker would reject this deployment because configs and secrets are immutable.
            도커는 이 배포를 거부합니다. 컨피그 객체와 비밀 값은 수정할 수 없습니다.
        press v to plan with new versions instead: %@
            v를 누르면 새로 만들어 대체하도록 계획합니다: %@
        configs or secrets have changed
            컨피그 객체나 비밀 값이 바뀌었습니다
        no config or secret has changed
            바뀐 컨피그 객체나 비밀 값이 없습니다
        Applied before the failure:
            그때까지 만든 것:
        press r to plan the remaining steps, or u to revert the applied steps
            r을 누르면 나머지를 계획하고, u를 누르면 만든 것을 되돌립니다
        the revert was started; run :ops to see its progress
            되돌렸습니다. 자세한 결과는 :ops에 있습니다
        there is no partial deployment to revert
            여기에는 도중에 실패한 배포가 없습니다
        the deployment is still in progress
            아직 실행 중입니다
        the plan has no changes
            바뀔 것이 없습니다
        %@ step
            %@단계
        %@: the tag now points to a different image
            %@: 태그가 이제 다른 이미지를 가리킵니다
        %@ %@ replaces %@
            %@ %@: %@ 대신
        %@ %@ gets new registry credentials
            %@ %@: 레지스트리 자격 증명을 새로 받음
        %@ %@ resumes its paused update
            %@ %@: 멈춘 업데이트를 계속함
        %@ %@ is unchanged
            %@ %@: 변경 없음
        %@ %@ keeps its old settings (%@), because Docker cannot update a network. To apply the new settings, remove the stack and deploy it again, or give the network a new name and an unused subnet in the file.
            %@ %@: 도커는 네트워크를 업데이트할 수 없어 이전 설정(%@)이 유지됩니다. 새 설정을 적용하려면 스택을 제거한 뒤 다시 배포하거나, 파일에서 네트워크에 새 이름과 사용하지 않는 서브넷을 지정하세요.
        %@ %@ keeps its old settings (%@), because Docker cannot update them. To apply the new settings, give it a new name in the file.
            %@ %@: 도커가 업데이트할 수 없어 이전 설정(%@)이 유지됩니다. 새 설정을 적용하려면 파일에서 새 이름을 지정하세요.
        volume %@ keeps its old settings (%@) on every node that already has it. To apply the new settings, give the volume a new name in the file. Docker does not copy data to the new volume.
            볼륨 %@: 이미 이 볼륨이 있는 노드에서는 이전 설정(%@)이 유지됩니다. 새 설정을 적용하려면 파일에서 볼륨에 새 이름을 지정하세요. 도커는 새 볼륨으로 데이터를 복사하지 않습니다.
        %@ %@ is kept although the file differs: %@
            %@ %@: 파일과 다르지만 그대로 둠: %@
        %@ %@ is kept; its contents cannot be compared
            %@ %@: 내용을 비교할 수 없어 그대로 둠
        %@ %@ is removed because it is no longer in the file
            %@ %@: 파일에 더 이상 없어 제거
        %@ %@ is kept although it is no longer in the file
            %@ %@: 파일에 더 이상 없지만 남음
        %@ %@: %@ (reruns the job)
            %@ %@: %@ (작업을 처음부터 다시 실행)
        %@ %@ gets new registry credentials (reruns the job)
            %@ %@: 레지스트리 자격 증명을 새로 받음 (작업을 처음부터 다시 실행)
        %@ %@: %@ (tasks keep running)
            %@ %@: %@ (태스크는 계속 실행)
        %@ %@: %@ (stops the extra tasks)
            %@ %@: %@ (남는 태스크는 중지)
        %@ %@: %@ (moves tasks that no longer match)
            %@ %@: %@ (배치가 맞지 않는 태스크는 이동)
        %@ %@: %@ (replaces all tasks because of %@)
            %@ %@: %@ (모든 태스크 교체, 이유: %@)
        %@ %@: %@ (replaces all tasks)
            %@ %@: %@ (모든 태스크 교체)
        %@ is kept because it is used outside the stack by %@
            %@{은} 남습니다. 스택 밖의 %@에서 사용 중입니다
        stack %@ is deployed; Swarm now updates its tasks
            스택 %@ 배포를 마쳤습니다. 이제 스웜이 태스크를 업데이트합니다
        stack %@ is deployed
            스택 %@ 배포 완료
        %@ %@ is unchanged; its rollback status is cleared
            %@ %@: 변경 없음, 롤백 상태를 지웁니다
        Export stack %@
            스택 %@ 내보내기
        Only skep deploy and :deploy record a stack's deployments. To undo the last deployment by another client, press ^l on the stack.
            스택의 배포는 skep deploy와 :deploy만 기록합니다. 다른 클라이언트의 마지막 배포를 되돌리려면 스택에서 ^l을 누르세요.
        cannot roll back stack %@: %@
            스택 %@{을} 롤백할 수 없습니다: %@
        - service %@ is removed
            - 서비스 %@ 삭제
        + service %@ is created again
            + 서비스 %@ 다시 생성
        ~ service %@ continues its rollback
            ~ 서비스 %@ 롤백 계속
        ~ service %@ is no longer paused
            ~ 서비스 %@ 일시 정지 해제
        ~ service %@: %@
            ~ 서비스 %@: %@
        Not rolled back because of a later release: %@
            이후 릴리스가 있어 롤백하지 않습니다: %@
        Choose the services to roll back, because %@.
            %@. 롤백할 서비스를 선택하세요.
        its last deployment has left nothing that skep can restore
            마지막 배포에는 skep이 복원할 수 있는 변경이 없습니다
        it is unclear whether its last deployment includes %@
            마지막 배포에 %@{이} 포함되는지 분명하지 않습니다
        %@ of %@ selected. Space: select · ↑↓: move
            %2$@개 중 %1$@개 선택. Space: 선택 · ↑↓: 이동
        Preview
            미리 보기
        ROLLBACK
            롤백
        Show or hide credentials
            자격 증명 표시 또는 숨기기
        skep cannot read its history and its records of operations, because this connection does not allow GET /configs.
            이 연결은 GET /configs를 허용하지 않으므로 skep이 이력과 작업 기록을 읽을 수 없습니다.
        the last update only restarted the tasks, so a rollback would run the same image. To return to an earlier build, deploy its digest
            마지막 업데이트는 태스크를 재시작하기만 했으므로 롤백해도 같은 이미지가 실행됩니다. 이전 빌드로 돌아가려면 그 다이제스트를 배포하세요
        it is running
            실행 중임
        it may be a stopped server, so add the label %@=server or %@=one-shot
            중지된 서버일 수 있으므로 %@=server 또는 %@=one-shot 레이블을 추가하세요
        Swarm may have forgotten the last good release of %@, because it no longer lists the tasks from before another client's release.
            다른 클라이언트의 릴리스 이전 태스크가 더 이상 표시되지 않아, 스웜이 %@의 마지막 정상 릴리스를 잊었을 수 있습니다.
        Stack %@ returns to deployment %@ from %@:
            스택 %@을(를) 배포 %@(%@)(으)로 되돌립니다:
        Stack %@ returns to its last good state before deployment %@:
            스택 %@을(를) 배포 %@ 이전의 마지막 정상 상태로 되돌립니다:
        Stack %@ returns to its state before the deployment that %@ started at %@:
            스택 %@을(를) %@이(가) %@에 시작한 배포 이전 상태로 되돌립니다:
        Stack %@ returns to its state before the last deployment, which skep did not record:
            스택 %@을(를) skep이 기록하지 않은 마지막 배포 이전 상태로 되돌립니다:
        its services have no earlier good release
            서비스에 이전 정상 릴리스가 없습니다
        it has no unfinished deployment
            완료되지 않은 배포가 없습니다
        no earlier release of %@ is known to be good
            %@의 이전 릴리스 중 정상으로 확인된 것이 없습니다
        Swarm may have forgotten the last good release of %@
            스웜이 %@의 마지막 정상 릴리스를 잊었을 수 있습니다
        it has no earlier good deployment. Run skep rollout history %@, and choose one with --to.
            이전 정상 배포가 없습니다. skep rollout history %@ 명령을 실행한 뒤 --to로 선택하세요.
        partly stopped (%@)
            일부 중지됨(%@)
        scale a stack to 0 and back, remove it, or write it as a Compose file
            스택을 0으로 줄이거나 되돌리기, 제거하기, Compose 파일로 쓰기
        usage: stack stop|start|rm|export NAME [DIR]
            사용법: stack stop|start|rm|export NAME [DIR]
        Start stack %@
            스택 %@ 시작
        Stop: scale all services to 0, and remember the counts
            중지: 모든 서비스를 0으로 줄이고 레플리카 수를 기억
        Start: restore the counts of a stopped stack
            시작: 중지된 스택의 레플리카 수를 복원
        %@ %@ has changed, and Docker cannot update it. Use --renew to create %@ as its replacement.
            %@ %@의 내용이 바뀌었지만 도커는 이를 업데이트할 수 없습니다. --renew로 %@을(를) 만들어 교체하세요.
        Scale stack %@ to 0
            스택 %@을(를) 0으로 줄이기
        skep keeps its records of where the volumes are. After you have deleted the volumes, run docker config rm %@
            skep은 볼륨 위치에 대한 기록을 유지합니다. 볼륨을 삭제한 뒤 다음을 실행하세요: docker config rm %@
        """#
}
