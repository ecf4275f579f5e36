extension KoreanTexts {
    static let time = #"""
        past
            과거
        Previous snapshot
            이전 시점
        Next snapshot
            다음 시점
        Previous event
            이전 이벤트
        Next event
            다음 이벤트
        Continue the simulation from the displayed time
            보이는 시점부터 시뮬레이션 계속
        cannot continue from here: %@
            여기서 계속할 수 없습니다: %@
        you are already viewing the present
            이미 현재 시점입니다
        REWIND: %@, %@ ago
            되감기: %@, %@ 전
        you are rewinding; press F8 to return to the present
            과거 시점입니다. F8로 현재로 돌아갑니다
        no earlier snapshot
            이보다 이전 상태가 없습니다
        no earlier events
            이보다 이전 이벤트가 없습니다
        press F8 to rewind first
            먼저 F8로 과거로 이동하세요
        this point is too far back and can only be viewed
            너무 오래전이라 볼 수만 있습니다
        only a simulated cluster's clock can be changed
            시뮬레이션 클러스터의 시계만 바꿀 수 있습니다
        this cluster has real replicas and runs in real time, so its clock cannot be changed
            레플리카가 실제로 실행 중이라 시간을 바꿀 수 없습니다
        clock %@
            시계 %@
        speed
            속도
        next event
            다음 이벤트
        second
            1초
        real time
            실시간
        Rewind, or return to the present; play or pause a recording
            되감기, 현재로 복귀, 녹화 재생
        jump to a position in a recording
            녹화의 다른 시점으로 이동
        REPLAY %@%@ %@
            재생 %@%@ %@
        a recording contains only snapshots, so it cannot be resumed as a cluster
            녹화에는 화면에 보인 내용만 있어 이어서 실행할 수 없습니다
        only the skep process that runs this cluster can control its clock
            시계는 이 클러스터를 실행하는 skep에서만 바꿀 수 있습니다
        no recording is open; open one with skep replay FILE
            녹화 재생 중이 아닙니다: skep replay FILE
        invalid time; use 90s, 1:30, +10s, -1m, 50%, 12:03:05, start or end
            시점을 입력하세요: 90s, 1:30, +10s, -1m, 50%, 12:03:05, start 또는 end
        follow the recorded screens in a replay, or stop following them
            재생할 때 녹화된 화면을 따라가거나 그만 따라가기
        following the recorded screens
            녹화된 화면을 따라갑니다
        not following the recorded screens
            녹화된 화면을 따라가지 않습니다
        Go back 10 seconds in a recording
            녹화에서 10초 뒤로
        Go forward 10 seconds in a recording
            녹화에서 10초 앞으로
        seek
            이동
        not following the recorded screens; type :follow to resume
            녹화된 화면을 따라가지 않습니다. 다시 따라가려면 :follow를 입력하세요
        the recording includes the logs that you view
            화면에 표시한 로그도 녹화에 포함됩니다
        """#
}
