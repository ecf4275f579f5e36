extension KoreanTexts {
    static let commandLine = #"""
        refresh
            새로 고침
        quit
            종료
        pauses
            멈춤
        pause
            멈춤
        the cluster has not responded yet
            클러스터가 아직 응답하지 않았습니다
        %@ is ambiguous: %@
            %@에 맞는 명령이 여럿입니다: %@
        usage: %@
            사용법: %@
        the command is empty
            명령이 없습니다
        unknown table %@
            표 %@{이} 없습니다
        task %@ not found
            태스크 %@{을} 찾을 수 없습니다
        volume %@ not found
            볼륨 %@{을} 찾을 수 없습니다
        volume %@ exists on %@ nodes; use %@@NODE
            볼륨 %@{이} 노드 %@개에 있습니다. %@@NODE처럼 입력하세요
        missing %@ name
            %@{이} 빠졌습니다
        %@ %@ not found
            %@ %@{을} 찾을 수 없습니다
        %@ %@ is ambiguous (%@ matches found)
            %@ %@에 %@개가 일치합니다
        remove an object
            객체 제거
        to remove an image, run docker image rm on its node
            이미지는 그 노드에서 제거합니다: docker image rm
        set the simulation speed
            시뮬레이션 클러스터의 시계 속도
        run
            실행
        invalid speed: expected a number from 0.1 to 1000, pause or run
            속도는 0.1~1000 사이의 수, pause 또는 run입니다
        change the color theme; without a name, open a list with a live preview
            테마 변경, 이름이 없으면 목록에서 바로 보며 선택
        no such theme: %@ (available: %@)
            테마 %@{이} 없습니다: %@
        reload the cluster state now
            지금 새로 고침
        redraw the screen
            터미널 화면 다시 그리기
        suspend to the shell; resume with fg
            셸로 잠시 나가기, fg로 복귀
        %@ does not support !
            %@에는 !를 붙일 수 없습니다
        show the cluster overview
            전체 현황
        show an object's details
            객체 상세 정보
        list %@
            %@ 목록
        unknown kind %@; use one of %@
            %@{은} 없는 종류입니다: %@
        %@ node
            노드 %@개
        %@ match
            일치 %@건
        set the language of the console
            콘솔 언어
        usage: language en|ko
            사용법: language en|ko
        run a docker command on this cluster; supports $(…), pipes and > FILE
            이 클러스터에 docker 명령 실행, $(…), 파이프, > FILE 사용 가능
        change the working directory for file paths
            이제부터 파일 경로가 시작되는 디렉터리
        press ^c to stop
            ^c로 끝내기
        press left or right to see more columns
            왼쪽, 오른쪽 키로 가려진 열을 볼 수 있습니다
        docker commands are not available in a recording
            녹화에서는 docker 명령을 쓸 수 없습니다
        Type a command, such as docker service ls
            입력 예: docker service ls
        console command: :%@
            콘솔 명령: :%@
        console key: %@ (%@, %@)
            같은 키: %@ (%@, %@)
        %@ %@ %@
            =
        Change
            변경
        Signal
            시그널
        Press z on the service to watch the rollout.
            서비스에서 z를 누르면 태스크가 바뀌는 과정이 보입니다.
        open a view by address, such as services/web/logs or tasks?failed
            services/web/logs나 tasks?failed 같은 주소의 화면
        copy this view's address, for use with skep attach --at VIEW
            이 화면의 주소를 복사, skep attach --at VIEW로 열기
        this page has no address because it exists only in this console
            이 화면은 이 콘솔에만 있어 주소가 없습니다
        this view's address is %@; open it with skep attach --at
            이 화면의 주소는 %@입니다. skep attach --at로 엽니다
        unknown view %@; use one of %@
            %@{이라}는 화면은 없습니다: %@
        %@ have no %@ view
            %@에는 %@ 화면이 없습니다
        no such object: %@
            %@{이라}는 객체가 없습니다
        node %@ is ambiguous; use an ID: %@
            이름이 %@인 노드가 여럿입니다. ID를 사용하세요: %@
        save this view as text, or as a picture (.svg, .html); save! overwrites a file
            이 화면을 글이나 그림(.svg, .html)으로 저장. save!는 파일을 덮어씁니다
        unclosed quote; close it, or put a backslash before it
            따옴표가 닫히지 않았습니다. 닫거나 앞에 백슬래시를 넣으세요
        no such service, stack or node: %@
            그런 서비스, 스택, 노드가 없습니다: %@
        list all tasks, or the tasks of a service, stack or node
            모든 태스크, 또는 서비스·스택·노드의 태스크를 나열합니다
        %@ is a service, and %@ takes a node; use rollout %@ %@
            %@{은} 서비스이고 %@ 명령은 노드를 받습니다. rollout %@ %@ 명령을 쓰세요
        """#
}
