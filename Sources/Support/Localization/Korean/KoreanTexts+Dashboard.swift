extension KoreanTexts {
    static let dashboard = #"""
        Next pane
            다음 창
        next pane
            다음 창
        Previous pane
            이전 창
        Describe the event's object
            이벤트의 대상
        open
            열기
        Open the full log
            로그 전체
        Raw JSON of the event
            이벤트의 원본 JSON
        All events as JSON, one per line
            모든 이벤트를 한 줄에 하나씩 JSON으로
        Go to the owner: a task's service or a service's stack
            상위 객체: 태스크의 서비스, 서비스의 스택
        owner
            상위
        no events yet
            아직 이벤트가 없습니다
        services × nodes
            서비스 × 노드
        one row per node
            행 = 노드
        one symbol per node
            기호 = 노드
        ◐ starting
            =
        ○ preparing
            =
        · pending
            =
        ◌ stopping
            =
        ● all running
            ● 모두 실행
        ◐ partly running
            ◐ 일부 실행
        - not active
            - active 아님
        · empty
            · 비어 있음
        · rows %@-%@ of %@
            · %@-%@번째 줄, 전체 %@
        ● old version
            ● 이전 버전
        """#
}
