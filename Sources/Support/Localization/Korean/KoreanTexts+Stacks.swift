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
        See :events for changes made by other clients.
            다른 곳에서 요청한 작업은 :events에서 볼 수 있습니다.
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
        unknown flag: %@
            알 수 없는 플래그: %@
        flag needs an argument: %@
            플래그에 값이 필요합니다: %@
        invalid option %@ for flag --rules: expected stack or compose
            --rules에 쓸 수 없는 값: %@ (stack 또는 compose)
        invalid option %@ for flag --resolve-image
            --resolve-image에 쓸 수 없는 값: %@
        invalid argument "%@" for "%@" flag: expected true or false
            플래그 "%2$@"에 쓸 수 없는 값 "%1$@": true 또는 false
        reading the files and querying the registries …
            파일을 읽고 레지스트리를 조회하는 중 …
        Docker would reject this deployment because configs and secrets are immutable.
            도커는 이 배포를 거부합니다. 컨피그와 시크릿은 수정할 수 없습니다.
        press v to plan with new versions instead: %@
            v를 누르면 새로 만들어 대체하도록 계획합니다: %@
        configs or secrets have changed
            컨피그나 시크릿이 바뀌었습니다
        no config or secret has changed
            바뀐 컨피그나 시크릿이 없습니다
        Applied before the failure:
            그때까지 만든 것:
        press r to plan the remaining steps, or u to revert the applied steps
            r을 누르면 나머지를 계획하고, u를 누르면 만든 것을 되돌립니다
        the revert was started; run :ops to see its progress
            되돌렸습니다. 자세한 결과는 :ops에 있습니다
        there is no partial deployment to revert
            여기에는 도중에 실패한 배포가 없습니다
        Revert the partial deployment of stack %@
            스택 %@에서 만든 것 되돌리기
        Revert
            되돌리기
        These steps are reverted, in this order:
            마지막 단계부터 되돌립니다:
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
            스택 %@ 배포를 마쳤습니다. 이제 Swarm이 태스크를 업데이트합니다
        %@ %@ is unchanged; its rollback status is cleared
            %@ %@: 변경 없음, 롤백 상태를 지웁니다
        remove a stack, or write it as a Compose file
            스택을 삭제하거나 Compose 파일로 내보내기
        usage: stack rm|export NAME [DIR]
            사용법: stack rm|export NAME [DIR]
        Export stack %@
            스택 %@ 내보내기
        """#
}
