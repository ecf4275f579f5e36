extension KoreanTexts {
    static let time = #"""
        past
            과거
        What was seen before
            이전 시점
        What was seen next
            다음 시점
        The event before
            이전 이벤트
        The next event
            다음 이벤트
        Branch here: the moment that is shown becomes the present
            여기서 분기: 보이는 시점이 현재가 됨
        branch: %@
            분기: %@
        this is now already
            이미 현재 시점입니다
        THE PAST: %@, %@ ago
            과거: %@, %@ 전
        this is the past: F8 goes back to now
            과거 시점입니다. F8로 현재로 돌아갑니다
        nothing was seen before this
            이보다 이전 상태가 없습니다
        no event was seen before this
            이보다 이전 이벤트가 없습니다
        F8 goes to the past first
            먼저 F8로 과거로 이동하세요
        that is too long ago: it can be looked at only
            너무 오래전이라 볼 수만 있습니다
        only a simulated cluster has a clock to be set
            시뮬레이션 클러스터의 시계만 바꿀 수 있습니다
        the replicas run for real: their time is the wall's
            레플리카가 실제로 실행 중이라 시간을 바꿀 수 없습니다
        clock %@
            시계 %@
        pace
            속도
        next event
            다음 이벤트
        second
            1초
        real time
            실시간
        Into the past, and back to now; plays recordings
            과거로 이동, 현재로 복귀, 녹화 재생
        another place of a recording
            녹화의 다른 시점으로 이동
        REPLAY %@%@ %@
            재생 %@%@ %@
        a recording holds what was shown, not a cluster that could go on
            녹화에는 화면에 보인 내용만 있어 이어서 실행할 수 없습니다
        the clock is that of the skep that runs this cluster
            시계는 이 클러스터를 실행하는 skep에서만 바꿀 수 있습니다
        this is no recording: skep replay FILE
            녹화 재생 중이 아닙니다: skep replay FILE
        say when: 90s, 1:30, +10s, -1m, 50%, 12:03:05, start or end
            시점을 입력하세요: 90s, 1:30, +10s, -1m, 50%, 12:03:05, start 또는 end
        """#
}
