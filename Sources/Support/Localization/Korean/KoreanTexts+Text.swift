extension KoreanTexts {
    static let text = #"""
        %@ and %@ more
            %@ 외 %@개
        %@ and %@
            %@, %@
        and %@ more
            외 %@개
        %@ task
            태스크 %@개
        unmatched )
            )가 하나 많습니다
        missing closing )
            )가 없습니다
        missing closing ]
            ]가 없습니다
        nothing to repeat before %@
            %@ 앞에 아무것도 없습니다
        invalid pattern: %@
            잘못된 정규식: %@
        """#
}
