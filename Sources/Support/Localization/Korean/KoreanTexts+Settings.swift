extension KoreanTexts {
    static let settings = #"""
        running …
            실행 중 …
        finished successfully
            정상 종료
        failed with exit code %@
            종료 코드 %@
        the command exited with code %@
            종료 코드 %@{으로} 끝났습니다
        %@ opens the selected item
            %@{으로} 선택한 항목을 엽니다
        %@ goes back
            %@{으로} 이전 화면에 돌아갑니다
        %@ lists the main keys of this screen
            %@{으로} 이 화면의 주요 키를 봅니다
        %@ opens the command line; tab completes
            %@ 뒤에 명령을 입력하고 tab으로 완성합니다
        %@ filters the table
            %@{으로} 표를 필터링합니다
        %@ lists the available actions
            %@{으로} 여기서 할 수 있는 작업을 봅니다
        hint: %@
            힌트: %@
        ✗ failed
            =
        no themes are available
            테마가 없습니다
        themes · enter: apply · esc: cancel
            테마 · enter 선택 · esc 취소
        output truncated to the first %@ lines
            출력이 더 있지만 처음 %@줄만 남깁니다
        stopping …
            중지하는 중 …
        stopped
            중지됨
        %@ finished
            %@{이} 끝났습니다
        %@ has ended
            %@{이} 끝났습니다
        %@ failed with exit code %@
            %@{이} 종료 코드 %@{으로} 끝났습니다
        configuration reloaded
            바뀐 설정이 적용되었습니다
        """#
}
