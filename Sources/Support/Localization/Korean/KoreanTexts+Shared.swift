extension KoreanTexts {
    /// Used by several parts of the console, or made outside of it.
    static let shared = #"""
        follow
            따라가기
        hold
            멈춤
        Show the logs of the slot's previous task
            같은 슬롯의 이전 태스크 로그
        Logs of the slot's previous task
            같은 슬롯의 이전 태스크 로그
        request
            요청
        drain
            드레인
        activate
            활성화
        role
            역할
        labels
            레이블
        remove
            제거
        Describe
            상세 정보
        json
            json
        Remove
            제거
        scale
            스케일
        Change the image
            이미지
        Image
            이미지
        restart
            재시작
        rollback
            롤백
        lock
            잠금
        previous
            이전
        finished
            끝난 것
        kill
            강제 종료
        fault
            장애
        heal
            복구
        an update is in progress and will restart with the new spec
            업데이트가 진행 중이라 새 정의로 처음부터 다시 시작합니다
        Resume the update of service %@
            서비스 %@의 업데이트 재개
        Resume
            재개
        promote
            승격
        demote
            강등
        Labels of node %@
            노드 %@의 레이블
        Save
            저장
        no node
            미배치
        Rotate
            교체
        replicas
            레플리카
        Deploy stack %@
            스택 %@ 배포
        START
            시작
        start
            시작
        update
            업데이트
        invalid number of requests: %@
            %@{은} 요청 수가 아닙니다
        manager
            매니저
        worker
            워커
        invalid argument %@: expected KEY=VALUE or KEY-
            %@{은} KEY=VALUE도 KEY-도 아닙니다
        ALL
            전체
        Query
            질문
        Question
            질문
        Command
            명령
        Accuracy
            정확도
        Response
            답
        Answer
            답
        … and %@
            … 외 %@
        %@ running
            %@개 실행
        Rejected
            거부됨
        Service
            서비스
        Task
            태스크
        Error
            오류
        Constraints
            제약 조건
        Spread over
            분산 기준
        Network
            네트워크
        Scope
            범위
        Subnets
            서브넷
        Attachable
            연결 가능
        yes
            예
        no
            아니요
        Internal
            내부용
        Tasks (%@ active)
            태스크 (실행 %@)
        … and %@ more
            … 외 %@개
        Hostname
            호스트 이름
        Status
            상태
        Availability
            가용성
        Address
            주소
        Engine
            엔진
        Platform
            플랫폼
        Memory
            메모리
        Volumes
            볼륨
        Role
            역할
        Reachability
            연결
        Reserved
            예약
        Mode
            모드
        Replicas
            레플리카
        Container
            컨테이너
        Environment
            환경 변수
        Mounts
            마운트
        Ports
            포트
        PID
            =
        Running
            실행
        Spec
            정의
        service %@
            서비스 %@
        Swarm
            스웜
        Managers
            매니저
        Orchestration
            오케스트레이션
        Addresses
            주소
        off
            꺼짐
        %@ lost
            손실 %@
        its containers keep running, unmanaged
            컨테이너는 계속 실행되지만 상태를 알 수 없습니다
        failed
            실패
        enter
            =
        complete
            완료
        %@ manager
            매니저 %@개
        %@ request
            요청 %@건
        Safe drain of node %@
            노드 %@ 안전 드레인
        leader
            리더
        type
            확인하려면
        filter: %@
            필터 %@
        ● running
            =
        ✗ down
            =
        preparing
            준비 중
        this cluster does not support forecasts
            이 클러스터에서는 예측할 수 없습니다
        specify the manager to unlock: unlock NODE KEY
            매니저를 지정하세요: unlock NODE KEY
        the clock of a live cluster cannot be changed
            실제 클러스터의 시간은 바꿀 수 없습니다
        join
            참가
        space
            =
        esc
            =
        close
            닫기
        the deployment has already been reverted
            이미 되돌렸습니다
        stack %@
            스택 %@
        paused
            멈춤
        ignored: %@
            제외: %@
        and
            및
        now
            지금
        no services
            서비스 없음
        on %@
            (%@)
        %@ network
            네트워크 %@개
        %@ volume
            볼륨 %@개
        %@ image
            이미지 %@개
        %@ object
            객체 %@개
        %@ failure
            장애 %@개
        %@ loss
            장애 %@개
        %@ change
            변경 %@건
        %@ operation
            작업 %@건
        %@ more service
            서비스 %@개
        %@ config
            컨피그 객체 %@개
        %@ secret
            비밀 값 %@개
        timer
            시계
        clock
            시계
        a console for Docker Swarm and simulated clusters
            도커 스웜과 시뮬레이션 클러스터를 위한 콘솔
        You have no cluster on this machine yet. Choose how to start:
            이 컴퓨터에는 아직 클러스터가 없습니다. 시작할 방법을 선택하세요.
        The demo
            데모
        An empty cluster
            빈 클러스터
        A Docker engine
            도커 엔진
        Real replicas
            실제 레플리카
        services run as local processes (skep local)
            서비스를 로컬 프로세스로 실행 (skep local)
        five nodes, four stacks, an update in progress
            노드 5개, 스택 4개, 진행 중인 업데이트
        simulated nodes for your own services
            시뮬레이션 노드에 원하는 것을 배포
        monitor and manage a real Docker Swarm
            실제 도커 스웜을 모니터링하고 관리
        exit without creating a cluster
            아무것도 만들지 않음
        Type a number of nodes from 1 to 1000.
            노드 수를 1부터 1000까지 입력하세요.
        up down enter q
            =
        up/down select · enter start · q quit
            up/down 선택 · enter 시작 · q 종료
        other clusters cannot be opened here
            여기서는 다른 클러스터를 열 수 없습니다
        recording this tab's cluster to %@
            이 탭의 클러스터를 %@에 녹화합니다
        cannot record this tab's cluster: %@
            이 탭의 클러스터는 녹화하지 않습니다: %@
        recording stopped: %@
            녹화 중단: %@
        Metadata
            개체
        %@ error
            오류 %@건
        %@ warning
            경고 %@건
        rejected by the cluster: %@
            클러스터가 거부합니다: %@
        skep cannot save the cluster
            skep이 클러스터를 저장할 수 없습니다
        """#
}
