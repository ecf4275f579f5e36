extension KoreanTexts {
    static let tables = #"""
        nodes
            노드
        node
            노드
        down
            아래
        up
            위
        tasks
            태스크
        services
            서비스
        network
            네트워크
        config
            컨피그 객체
        secret
            비밀 값
        volume
            볼륨
        image
            이미지
        nothing is selected
            선택된 것이 없습니다
        managers
            매니저
        stacks
            스택
        networks
            네트워크
        configs
            컨피그 객체
        secrets
            비밀 값
        volumes
            볼륨
        images
            이미지
        swarm
            스웜
        events
            이벤트
        aliases
            별칭
        messages
            메시지
        filter
            필터
        name
            이름
        age
            생성
        status
            상태
        stack
            스택
        Select the column to the left
            왼쪽 열 선택
        Select the column to the right
            오른쪽 열 선택
        Sort by the selected column: ascending, descending, default
            선택한 열로 정렬, 다시 누르면 역순, 또 누르면 원래 순서
        mark
            표시
        Mark or unmark the row for a bulk action
            여러 개를 한 번에 작업하도록 표시
        Mark from the last mark to here
            마지막 표시부터 여기까지 표시
        Clear all marks
            표시 지우기
        wide
            넓게
        Show all columns or the default columns
            모든 열 또는 기본 열
        faulty
            문제
        Show only rows with problems
            문제 있는 행만
        Sort by %@
            %@ 순으로 정렬
        service
            서비스
        freeze
            화면 고정
        Freeze or unfreeze the display
            클러스터가 움직여도 화면 고정, 다시 누르면 해제
        copy
            복사
        Copy the marked or selected names, or the text (OSC 52)
            이름(표시한 항목) 또는 텍스트 복사 (OSC 52)
        Copy the name
            이름 복사
        task
            태스크
        between
            두 쪽:
        show recent console messages, newest first
            화면 아래에 나온 메시지, 최신순
        choose the table's columns: names, +name or -name; no arguments restores the defaults
            이 표의 열: 이름, +이름 -이름, 생략하면 기본 열
        write the filtered and sorted rows to a file; export! overwrites an existing file
            이 표의 행을 필터와 정렬 그대로 파일로 저장, export!는 덮어쓰기
        usage: export csv|json [FILE]
            사용법: export csv|json [FILE]
        copy to the terminal's clipboard (OSC 52)
            터미널의 클립보드로 (OSC 52)
        usage: copy [name|id|row|screen]
            사용법: copy [name|id|row|screen]
        choose the fields to show from JSON log lines; use a.b for nested fields
            이 로그에 표시할 JSON 항목, a.b는 객체 안의 항목
        freeze or unfreeze the display
            클러스터가 움직여도 화면 고정, 다시 실행하면 해제
        show the swarm's settings and join tokens
            스웜의 설정과 참가 토큰
        show cluster events, newest first
            이벤트, 최신순
        list built-in and custom command aliases
            명령의 별칭, 기본 별칭과 내 별칭
        by
            입력:
        via %@
            게이트웨이 %@
        %@ of %@
            %2$@ 중 %1$@
        of
            ·
        line
            줄
        NODE
            노드
        STATE
            상태
        %@ marked
            %@개 표시
        problems only
            문제 있는 것만
        %@ finished hidden
            끝난 %@개 숨김
        by %@ ↑
            %@ ↑
        by %@ ↓
            %@ ↓
        there is nothing to copy here
            여기에는 복사할 것이 없습니다
        too large to copy (%@ bytes); use :save to write a file
            %@바이트는 너무 커서 복사할 수 없습니다. save로 파일에 저장합니다
        copied, if the terminal allows it: %@
            복사함(터미널이 허용할 때): %@
        this screen has no table to export; use :save to write its text to a file
            내보낼 표가 없습니다. 보이는 내용은 :save로 저장합니다
        this screen has no table
            여기에는 표가 없습니다
        no such column: %@ (available: %@)
            %@{은} 없는 열입니다: %@
        the table needs at least one column
            열이 하나는 남아야 합니다
        of %@
            · %@
        AGE
            생성
        ID
            =
        LABELS
            레이블
        NAME
            이름
        STATUS
            상태
        AVAILABILITY
            가용성
        MANAGER
            매니저
        TASKS
            태스크
        CPU
            =
        MEM
            메모리
        ZONE
            존
        ADDRESS
            주소
        ENGINE
            엔진
        ROLE
            역할
        REACHABLE
            연결
        TERM
            텀
        COMMIT
            커밋
        APPLIED
            적용
        LOG
            로그
        REPLICAS
            레플리카
        MODE
            모드
        PORTS
            포트
        IMAGE
            이미지
        STACK
            스택
        SINCE
            경과
        DESIRED
            원하는 상태
        ERROR
            오류
        SERVICES
            서비스
        NETWORKS
            네트워크
        CONFIGS
            컨피그 객체
        SECRETS
            비밀 값
        DRIVER
            드라이버
        SCOPE
            범위
        SUBNET
            서브넷
        OPTIONS
            옵션
        SIZE
            크기
        TAG
            태그
        STACKS
            스택
        DIGEST
            다이제스트
        the filter is not in effect: %@
            필터가 적용되지 않았습니다: %@
        Scroll the columns left
            왼쪽 열 보기
        Scroll the columns right; the first column stays fixed
            오른쪽 열 보기, 첫 열은 고정
        %@ mark
            표시 %@개
        %@ cleared because the rows are no longer listed
            행이 사라져 %@{이} 해제되었습니다
        Copy the text
            텍스트 복사
        not in effect: %@
            적용되지 않음: %@
        a label name is required before =
            레이블은 = 앞에 이름이 있어야 합니다
        no matches (ages are not searched); press esc to clear the filter
            일치하는 항목이 없습니다(시간 열 제외). esc로 필터를 지웁니다
        no matches; press esc to clear the filter
            일치하는 항목이 없습니다. esc로 필터를 지웁니다
        no active tasks have problems; %@ shows finished tasks
            실행 중인 것에는 문제가 없습니다. %@{으로} 끝난 태스크를 봅니다
        no problems found; %@ shows all rows, %@ checks the whole swarm
            문제가 없습니다. %@{으로} 모든 행을 보고, %@{으로} 스웜 전체를 점검합니다
        all tasks have finished; %@ shows them
            모두 끝났습니다. %@{으로} 봅니다
        no services; deploy a stack with :deploy FILE NAME
            서비스가 없습니다. :deploy FILE NAME으로 스택을 배포합니다
        no service uses this object
            사용하는 서비스가 없습니다
        no tasks; deploy a stack with :deploy FILE NAME
            태스크가 없습니다. :deploy FILE NAME으로 서비스를 배포합니다
        no tasks
            태스크가 없습니다
        no stacks; deploy one with :deploy FILE NAME
            스택이 없습니다. :deploy FILE NAME으로 배포합니다
        no networks; create one with :create network NAME
            네트워크가 없습니다. :create network NAME으로 만듭니다
        no configs; create one with :create config NAME FILE
            컨피그 객체가 없습니다. :create config NAME FILE로 만듭니다
        no secrets; create one with :create secret NAME FILE
            비밀 값이 없습니다. :create secret NAME FILE로 만듭니다
        no volumes; a volume is created when a service mounts it
            볼륨이 없습니다. 볼륨을 마운트하는 서비스가 만듭니다
        no service uses an image; deploy a stack with :deploy FILE NAME
            이미지가 없습니다. :deploy FILE NAME으로 서비스를 배포합니다
        no data from the cluster yet
            아직 정보가 없습니다
        no nodes
            노드가 없습니다
        play
            재생
        typed
            입력
        none at this point in the recording
            녹화의 이 시점에는 없습니다
        not copied because the configuration sets clipboard: false
            복사하지 않았습니다. 설정이 clipboard: false입니다
        row %@ of %@
            %@/%@번째 줄
        CPUS
            CPU 수
        TOTAL MEM
            전체 메모리
        """#
}
