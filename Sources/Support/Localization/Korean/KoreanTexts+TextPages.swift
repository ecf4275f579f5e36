extension KoreanTexts {
    static let textPages = #"""
        Nodes
            노드
        the service does not belong to a stack
            속한 스택이 없습니다
        not part of a stack
            속한 스택이 없습니다
        search
            검색
        Next match
            다음 일치
        Previous match
            이전 일치
        Scroll left
            왼쪽으로
        Scroll right
            오른쪽으로
        Labels
            레이블
        Raw JSON
            원본 JSON
        raw
            원본
        Show the stack's services
            스택의 서비스
        the %@ no longer exists
            %@{이} 사라졌습니다
        operations
            작업 기록
        zones
            존
        output
            출력
        the task is not assigned to a node yet
            아직 노드가 정해지지 않았습니다
        Search
            검색
        Show the description
            설명으로 보기
        Deploy this plan
            이 계획 배포
        deploy
            배포
        Outcome
            결과
        Services
            서비스
        Tasks
            태스크
        the object no longer exists
            사라졌습니다
        Node
            노드
        Name
            이름
        Driver
            드라이버
        Version
            버전
        Manager
            매니저
        Stack
            스택
        Message
            메시지
        Secrets
            비밀 값
        Configs
            컨피그 객체
        Networks
            네트워크
        Created
            생성
        The object no longer exists.
            사라졌습니다.
        Updated
            갱신
        Used by
            사용처
        Config
            컨피그 객체
        Size
            크기
        Data
            데이터
        Secret
            비밀 값
        not reported
            알 수 없음
        never shown
            표시하지 않음
        Volume
            볼륨
        Resources
            구성
        %@ line
            %@줄
        State
            상태
        event
            이벤트
        loading …
            불러오는 중 …
        json of %@
            %@의 json
        manager join token
            매니저 참가 토큰
        worker join token
            워커 참가 토큰
        unlock key
            잠금 해제 키
        lookup of %@
            %@ 조회
        requests to %@
            %@에 보낸 요청
        drain of %@
            %@ 드레인
        what if: %@
            가정: %@
        plan for stack %@
            스택 %@의 계획
        why %@
            이유 · %@
        the cluster did not return this data
            클러스터가 알려 주지 않습니다
        no event is selected
            선택한 이벤트가 없습니다
        a node has no parent object
            노드에는 상위 객체가 없습니다
        a service is not tied to a single node
            서비스는 한 노드에 속하지 않습니다
        JSON is available only for the current state; press F8 to return to it
            엔진은 현재 상태만 알려 줍니다. F8로 돌아갑니다
        theme %@: %@
            테마 %@: %@
        theme %@
            테마 %@
        Stop the plugin and its child processes
            플러그인과 플러그인이 시작한 것을 모두 종료
        stop
            중지
        the deployment has finished
            이미 끝났습니다
        the plugin is not running
            이미 끝났습니다
        Stop the operation after the current step
            진행 중인 작업을 지금 단계까지만 하고 중지
        saving %@ lines …
            %@줄 저장 중 …
        Plan with new versions of the changed configs and secrets
            바뀐 컨피그 객체와 비밀 값을 새로 만들어 대체하도록 계획
        Revert the changes made before the deployment failed
            배포가 실패하기 전에 만든 것 되돌리기
        Repository
            저장소
        Tag
            태그
        Digest
            다이제스트
        %@ of %@ running
            %2$@ 중 %1$@ 실행
        Plan again from the current files
            현재 파일로 다시 계획
        plan again
            다시 계획
        %@ of %@ lines
            %2$@줄 중 %1$@줄
        """#
}
