extension KoreanTexts {
    static let logs = #"""
        Follow new lines
            최신 로그 따라가기
        Freeze or unfreeze the log
            화면 멈춤
        Wrap long lines
            자동 줄 바꿈
        wrap
            줄 바꿈
        Timestamps: local, UTC, relative, none
            시각: 현지, UTC, 경과, 없음
        times
            시각
        Filter: word, a|b, !word, key=value, -r PATTERN, node:NAME, task:N
            필터: 단어, a|b, !단어, 키=값, -r 패턴, node:이름, task:번호
        filter:
            필터
        Filter by the next node
            한 노드의 로그만, 차례로
        JSON format: pretty, selected fields, one line
            JSON: 한 줄에 한 항목, 고른 필드, 한 줄
        JSON
            =
        Search; -r PATTERN for a regular expression
            검색, 정규식은 -r 패턴
        Show %@
            범위: %@
        the last %@ lines per task
            태스크마다 마지막 %@줄
        the full log
            전부
        the last minute
            최근 1분
        the last 5 minutes
            최근 5분
        the last 15 minutes
            최근 15분
        the last 30 minutes
            최근 30분
        the last hour
            최근 1시간
        no timestamps
            시각 없음
        local time
            현지 시각
        UTC time
            UTC 시각
        relative time
            경과 시간
        no lines match the filter; press f to change it
            맞는 로그가 없습니다. f로 필터를 바꿉니다
        no lines; press 1 to load the full log
            로그가 없습니다. 1로 전부 가져옵니다
        no lines yet
            아직 로그가 없습니다
        %@% scanned
            %@% 검색
        · pattern too complex, lines may be missing
            · 패턴이 너무 복잡해 빠진 줄이 있을 수 있음
        · %@ dropped
            · %@줄 버림
        · FROZEN, %@ newer
            · 멈춤, 새 줄 %@
        · following
            · 따라가는 중
        · not following
            · 따라가지 않음
        · ended
            · 끝남
        · wrap
            · 줄 바꿈
        · JSON
            =
        · fields %@
            · 필드 %@
        match
            일치
        matches
            일치
        these log lines have no node information
            노드가 표시된 로그가 없습니다
        open a log first
            여기에는 로그가 없습니다
        still searching
            아직 검색 중
        not found
            찾지 못했습니다
        · REWIND: lines until %@
            · 과거: %@까지의 로그
        no lines recorded yet: a recording has only the lines that were displayed
            지금까지 기록된 로그가 없습니다. 콘솔에 표시된 로그만 기록됩니다
        · %@ of %@ sources
            · 로그 %@/%@개
        show the merged logs in time order
            로그를 합쳐 시간순으로 보기
        Merged logs of all services
            모든 서비스의 로그 합쳐 보기
        no service, stack, task or node matches %@
            %@에 해당하는 서비스, 스택, 태스크, 노드가 없습니다
        invalid --grep pattern: %@
            잘못된 --grep 패턴: %@
        Show only warnings and errors
            경고와 오류만 보기
        warn+error
            경고+오류
        all levels
            모든 수준
        Next error
            다음 오류
        next error
            다음 오류
        Previous error
            이전 오류
        Show raw or formatted lines
            원본 또는 정리된 줄 보기
        formatted
            정리
        · raw
            · 원본
        no errors
            오류가 없습니다
        wrapped around to the oldest error
            가장 오래된 오류로 돌아갔습니다
        wrapped around to the newest error
            가장 최근 오류로 돌아갔습니다
        older lines may be missing; press %@ to load the full log
            이전 줄이 더 있을 수 있습니다. %@로 전부 가져옵니다
        older lines were dropped; skep logs --grep searches all
            이전 줄은 버렸습니다. skep logs --grep은 전부 검색합니다
        %@ started on %@, release %@ (%@)
            %@ 시작: %@, 릴리스 %@ (%@)
        %@ started on %@ (%@)
            %@ 시작: %@ (%@)
        rollback of %@ to release %@ (%@)
            %@ 롤백: 릴리스 %@ (%@)
        release %@ of %@ (%@)
            릴리스 %@: %@ (%@)
        %@ of release %@ was stopped
            %@ (릴리스 %@) 중지됨
        %@ was stopped
            %@ 중지됨
        %@ failed its health check
            %@ 헬스 체크 실패
        %@ failed: %@
            %@ 실패: %@
        error
            오류
        warning
            경고
        %@, NEW ERRORS
            %@, 새 오류
        Errors
            오류
        %@ → %@ a minute in each task
            태스크마다 분당 %@ → %@
        """#
}
