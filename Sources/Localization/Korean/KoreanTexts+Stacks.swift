extension KoreanTexts {
    static let stacks = #"""
        %@ stop.
            %@{이} 중지됩니다.
        %@ stops.
            %@{이} 중지됩니다.
        Deploy
            배포
        The plan behind this box is carried out, service by service.
            뒤에 보이는 계획을 서비스별로 실행합니다.
        Nothing would change.
            바뀔 것이 없습니다.
        Carried out:
            실행한 단계:
        ✓ stack %@ is deployed
            ✓ 스택 %@{을} 배포했습니다
        r plans it again, from the files as they are then
            r을 누르면 파일을 다시 읽어 계획합니다
        enter shows its services
            enter를 누르면 서비스를 봅니다
        enter carries it out, after asking once more
            enter를 누르면 한 번 더 확인하고 실행합니다
        A recording does not hold what was asked of the cluster.
            녹화에는 클러스터에 요청한 작업이 들어 있지 않습니다.
        What came of it is seen in :events, what was typed at the bottom.
            결과는 :events에서, 입력한 키는 화면 맨 아래에서 볼 수 있습니다.
        Nothing was asked of the cluster from here yet.
            아직 여기서 클러스터에 요청한 작업이 없습니다.
        What others ask of it is seen in :events.
            다른 곳에서 요청한 작업은 :events에서 볼 수 있습니다.
        … in flight
            … 진행 중
        ✓ done in %@
            ✓ %@ 만에 완료
        ✗ refused after %@
            ✗ %@ 만에 거부
        it has been carried out already
            이미 실행했습니다
        there is no plan to carry out yet
            아직 실행할 계획이 없습니다
        … stopping after this step; ^k again waits for no answer
            … 이 단계 뒤에 중지, ^k를 다시 누르면 응답을 기다리지 않습니다
        ^k stops it after the step that is being carried out
            ^k를 누르면 지금 단계까지만 하고 중지합니다
        No answer was waited for; it may have been carried out:
            응답을 기다리지 않았습니다. 이미 실행되었을 수 있습니다:
        Not carried out:
            실행하지 않은 단계:
        ▲ stopped: what was carried out stays
            ▲ 중지됨, 실행한 단계는 그대로 남습니다
        ▲ stopped after %@
            ▲ %@ 만에 중지됨
        not carried out: %@
            미실행: %@
        unknown flag: %@
            알 수 없는 플래그: %@
        flag needs an argument: %@
            플래그에 값이 필요합니다: %@
        invalid option %@ for flag --rules: stack or compose
            --rules에 쓸 수 없는 값: %@ (stack 또는 compose)
        invalid option %@ for flag --resolve-image
            --resolve-image에 쓸 수 없는 값: %@
        invalid argument "%@" for "%@" flag: it is true or false
            플래그 "%2$@"에 쓸 수 없는 값 "%1$@": true 또는 false
        reading the files, asking the registries …
            파일을 읽고 레지스트리를 조회하는 중 …
        Docker would refuse this: no config or secret can be changed.
            도커는 이 배포를 거부합니다. 컨피그와 시크릿은 수정할 수 없습니다.
        v plans it with new ones in their place: %@
            v를 누르면 새로 만들어 대체하도록 계획합니다: %@
        configs or secrets have changed
            컨피그나 시크릿이 바뀌었습니다
        no config or secret has changed
            바뀐 컨피그나 시크릿이 없습니다
        Made until then:
            그때까지 만든 것:
        r plans what is left, to finish it; u takes back what was made
            r을 누르면 나머지를 계획하고, u를 누르면 만든 것을 되돌립니다
        it is taken back; :ops tells how far
            되돌렸습니다. 자세한 결과는 :ops에 있습니다
        no deployment has failed half-way here
            여기에는 도중에 실패한 배포가 없습니다
        Take back what was made of stack %@
            스택 %@에서 만든 것 되돌리기
        Take back
            되돌리기
        It is undone, the last step first:
            마지막 단계부터 되돌립니다:
        it is still being carried out
            아직 실행 중입니다
        nothing would change
            바뀔 것이 없습니다
        %@ step
            %@단계
        %@: the tag points to another image now
            %@: 태그가 이제 다른 이미지를 가리킵니다
        %@ %@ in the place of %@
            %@ %@: %@ 대신
        %@ %@ gets the registry's credentials anew
            %@ %@: 레지스트리 자격 증명을 새로 받음
        %@ %@ goes on with the update that is paused
            %@ %@: 멈춘 업데이트를 계속함
        %@ %@ is unchanged
            %@ %@: 변경 없음
        %@ %@ stays as it is, though the file differs: %@
            %@ %@: 파일과 다르지만 그대로 둠: %@
        %@ %@ stays as it is; what it holds cannot be compared
            %@ %@: 내용을 비교할 수 없어 그대로 둠
        %@ %@ is removed: it is no longer in the file
            %@ %@: 파일에 더 이상 없어 제거
        %@ %@ is no longer in the file, and stays
            %@ %@: 파일에 더 이상 없지만 남음
        %@ %@: %@ (the job runs anew)
            %@ %@: %@ (작업을 처음부터 다시 실행)
        %@ %@ gets the registry's credentials anew (the job runs anew)
            %@ %@: 레지스트리 자격 증명을 새로 받음 (작업을 처음부터 다시 실행)
        %@ %@: %@ (its tasks run on)
            %@ %@: %@ (태스크는 계속 실행)
        %@ %@: %@ (spare tasks stop)
            %@ %@: %@ (남는 태스크는 중지)
        %@ %@: %@ (tasks in wrong places move)
            %@ %@: %@ (배치가 맞지 않는 태스크는 이동)
        %@ %@: %@ (all its tasks are replaced, for: %@)
            %@ %@: %@ (모든 태스크 교체, 이유: %@)
        %@ %@: %@ (all its tasks are replaced)
            %@ %@: %@ (모든 태스크 교체)
        %@ stays: %@ outside the stack uses it
            %@{은} 남습니다. 스택 밖의 %@에서 사용 중입니다
        """#
}
