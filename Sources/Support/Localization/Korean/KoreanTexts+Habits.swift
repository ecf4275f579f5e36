extension KoreanTexts {
    static let habits = #"""
        Find a problem
            문제 찾기
        List and inspect
            목록과 상세 보기
        Deploy and change services
            서비스 배포와 변경
        Follow and undo updates
            업데이트 확인과 되돌리기
        Maintain nodes
            노드 유지보수
        Networks and ports
            네트워크와 포트
        Data and disks
            데이터와 디스크
        Managers and security
            매니저와 보안
        Simulate and learn
            시뮬레이션과 학습
        Use the console
            콘솔 사용
        skep %@ runs only in a shell; :suspend returns to yours
            skep %@ 명령은 셸에서만 실행됩니다. :suspend로 셸에 돌아가세요
        unknown command %@; did you mean :%@?
            알 수 없는 명령 %@. :%@ 명령을 찾으시나요?
        unknown command %@; search with :help WORD, or press ^a for all commands
            알 수 없는 명령 %@. :help WORD로 검색하거나 ^a를 눌러 모든 명령을 보세요
        list all keys and commands, or find an action by your own word for it
            모든 키와 명령을 보거나, 아는 단어로 동작을 찾습니다
        quit; q! does not ask about operations in progress or a changed demo
            종료합니다. q!는 진행 중인 작업이나 변경한 데모가 있어도 묻지 않습니다
        Quit and delete the demo cluster
            종료하고 데모 클러스터 삭제
        your changes to the demo cluster will be lost
            데모 클러스터에서 변경한 내용이 사라집니다
        To keep a cluster, start it with skep demo --state DIR.
            클러스터를 보존하려면 skep demo --state DIR로 시작하세요.
        your changes to the demo cluster will be lost; repeat the command to close the tab anyway
            데모 클러스터에서 변경한 내용이 사라집니다. 그래도 탭을 닫으려면 명령을 다시 실행하세요
        y: %@ · n: cancel
            y: %@ · n: 취소
        Half a page down
            반 페이지 아래로
        Half a page up
            반 페이지 위로
        pager
            페이저
        open the log of one service first
            먼저 서비스 하나의 로그를 여세요
        No results for %@; ^a lists all commands and keys
            %@ 검색 결과가 없습니다. ^a를 누르면 모든 명령과 키가 나옵니다
        Results for %@
            %@ 검색 결과
        Keys
            키
        :help WORD finds an action, such as :help reboot
            :help WORD로 동작 찾기 (예: :help reboot)
        %@ more keys: %@
            키 %@개 더 보기: %@
        Filter: word, a|b, !word, -r PATTERN, -l label=value, -f fuzzy (ages are ignored)
            필터: 단어, a|b, !단어, -r 패턴, -l 레이블=값, -f 퍼지 (경과 시간은 제외)
        likely needs %@
            %@{이} 필요한 것으로 보임
        """#
}
