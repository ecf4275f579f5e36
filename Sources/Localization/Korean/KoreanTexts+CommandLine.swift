extension KoreanTexts {
    static let commandLine = #"""
        refresh
            새로 고침
        quit
            종료
        pause
            멈춤
        the cluster has not answered yet
            클러스터가 아직 응답하지 않았습니다
        there is no command %@; ^a lists all
            %@ 명령이 없습니다. 명령 목록은 ^a
        %@ may be %@
            %@에 맞는 명령이 여럿입니다: %@
        usage: %@
            사용법: %@
        there is no command
            명령이 없습니다
        there is no table %@
            표 %@{이} 없습니다
        task %@ not found
            태스크 %@{을} 찾을 수 없습니다
        volume %@ not found
            볼륨 %@{을} 찾을 수 없습니다
        volume %@ is on %@ nodes: say %@@NODE
            볼륨 %@{이} 노드 %@개에 있습니다. %@@NODE처럼 입력하세요
        a %@ is missing
            %@{이} 빠졌습니다
        %@ %@ not found
            %@ %@{을} 찾을 수 없습니다
        %@ %@ is ambiguous (%@ matches found)
            %@ %@에 %@개가 일치합니다
        remove a stack
            스택 제거
        usage: stack rm NAME
            사용법: stack rm NAME
        remove an object
            객체 제거
        an image is removed on its node: docker image rm
            이미지는 그 노드에서 제거합니다: docker image rm
        the pace of a simulated cluster's clock
            시뮬레이션 클러스터의 시계 속도
        run
            실행
        a pace is a number from 0.1 to 1000, pause or run
            속도는 0.1~1000 사이의 수, pause 또는 run입니다
        other colours; without a name, a list that shows each one at once
            테마 변경, 이름이 없으면 목록에서 바로 보며 선택
        there is no theme %@: %@
            테마 %@{이} 없습니다: %@
        ask the cluster now
            지금 새로 고침
        draw the whole terminal anew
            터미널 화면 다시 그리기
        back to the shell for a while; fg returns
            셸로 잠시 나가기, fg로 복귀
        what is shown, to a file; save! writes over one
            보이는 내용을 파일로 저장, save!는 덮어쓰기
        %@ takes no !
            %@에는 !를 붙일 수 없습니다
        the overview
            전체 현황
        list of volumes, or those of a node
            전체 또는 한 노드의 볼륨 목록
        all tasks, or those of a service or node
            전체 또는 한 서비스나 노드의 태스크
        neither a service nor a node is called %@
            %@{이라}는 서비스나 노드가 없습니다
        its update, slot by slot
            업데이트를 슬롯별로 보기
        lines in order of time
            시간순 로그
        an object in words
            객체 상세 정보
        what was asked for, and what came of it
            요청한 작업과 그 결과
        all keys and commands
            모든 키와 명령
        list of %@
            %@ 목록
        %@ is none of %@
            %@{은} 없는 종류입니다: %@
        %@ node
            노드 %@개
        %@ match
            일치 %@건
        the language of the console's own texts
            콘솔 언어
        usage: language en|ko
            사용법: language en|ko
        plan a stack from compose files, then ask; flags as docker's
            컴포즈 파일로 스택을 계획하고 확인 후 배포, 플래그는 docker와 같음
        a docker command on this cluster, also with $(…), pipes and > FILE
            이 클러스터에 docker 명령 실행, $(…), 파이프, > FILE 사용 가능
        where the paths of files begin from now on
            이제부터 파일 경로가 시작되는 폴더
        ^c ends it
            ^c로 끝내기
        left and right move the columns into sight
            왼쪽, 오른쪽 키로 가려진 열을 볼 수 있습니다
        a recording has no docker commands
            녹화에서는 docker 명령을 쓸 수 없습니다
        Type a line: docker service ls
            입력 예: docker service ls
        the same here: :%@
            콘솔 명령: :%@
        the same by key: %@ (%@, %@)
            같은 키: %@ (%@, %@)
        %@ %@ %@
            =
        Change
            변경
        Signal
            시그널
        z on the service shows how its tasks turn.
            서비스에서 z를 누르면 태스크가 바뀌는 과정이 보입니다.
        the view of an address, such as services/web/logs or tasks?failed
            services/web/logs나 tasks?failed 같은 주소의 화면
        copies this view's address; skep attach --at VIEW opens it
            이 화면의 주소를 복사, skep attach --at VIEW로 열기
        this page has no address: only this console has it
            이 화면은 이 콘솔에만 있어 주소가 없습니다
        this view is %@; skep attach --at opens it
            이 화면의 주소는 %@입니다. skep attach --at로 엽니다
        there is no view %@: %@
            %@{이라}는 화면은 없습니다: %@
        %@ have no view %@
            %@에는 %@ 화면이 없습니다
        no such object: %@
            %@{이라}는 객체가 없습니다
        """#
}
