extension KoreanTexts {
    static let specs = #"""
        Open a shell in the container
            컨테이너에서 셸 실행
        the task's container is not running
            컨테이너가 실행 중이 아닙니다
        Edit the full spec
            정의 전체 편집
        Update the spec of %@ %@
            %@ %@의 정의 변경
        No changes were made.
            바뀐 것이 없습니다.
        the edited spec is not valid JSON: %@
            작성한 내용이 JSON이 아닙니다: %@
        Tasks are replaced if the task template changed.
            태스크에 관한 설정이 바뀌면 태스크를 교체합니다.
        The text is too long to be compared line by line.
            텍스트가 너무 길어 줄 단위로 비교할 수 없습니다.
        labels (key=value …)
            레이블 (키=값 …)
        a label needs a key: key=value
            레이블에는 키가 필요합니다: 키=값
        unclosed quote: put the whole label in quotes
            따옴표가 닫히지 않았습니다: 레이블 전체를 따옴표로 묶으세요
        The labels are unchanged.
            바뀐 레이블이 없습니다.
        edit the full spec in $EDITOR and review the diff before it is applied, or edit a file
            $EDITOR로 정의 전체를 편집하고 보내기 전에 변경 내용 표시, 또는 파일 편집
        usage: edit service NAME, edit node NAME
            사용법: edit service NAME, edit node NAME
        run a command in a task's container (default: a shell)
            태스크의 컨테이너에서 명령 실행, 명령이 없으면 셸
        %@ applies only to services
            %@{은} 서비스에만 쓸 수 있습니다
        all at once
            한꺼번에
        %@ at a time
            %@개씩
        delay %@
            지연 %@
        monitor %@
            관찰 %@
        on failure %@
            실패 시 %@
        up to %@% may fail
            실패 %@% 허용
        at most %@ attempts
            최대 %@번
        within %@
            %@ 동안
        no changes were made
            바뀐 것이 없습니다
        Unlock the engine
            엔진 잠금 해제
        the command has exited; press any key to return
            끝났습니다. 아무 키나 누르면 돌아갑니다
        Labels of service %@
            서비스 %@의 레이블
        the service will no longer belong to stack %@
            더 이상 스택 %@에 속하지 않습니다
        add labels to a node or a service, or remove one with KEY-
            노드나 서비스에 레이블 추가, 제거는 KEY-
        no such node or service: %@
            노드나 서비스 %@{을} 찾을 수 없습니다
        ambiguous name: use label node %@ or label service %@
            어느 쪽인지 지정하세요: label node %@ 또는 label service %@
        a limit that is never reached because the window is no longer than the delay
            window가 delay보다 길지 않아 횟수가 쌓이지 않음
        Service labels do not apply to containers.
            서비스 레이블은 컨테이너에 적용되지 않습니다.
        """#
}
