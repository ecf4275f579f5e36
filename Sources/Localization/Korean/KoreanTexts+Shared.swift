extension KoreanTexts {
    /// Used by several parts of the console, or made outside of it.
    static let shared = #"""
        follow
            따라가기
        hold
            멈춤
        Logs of the slot's task before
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
        an update is under way: it starts over with the new spec
            업데이트가 진행 중이라 새 스펙으로 처음부터 다시 시작합니다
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
        start
            시작
        update
            업데이트
        %@ is no number of requests
            %@{은} 요청 수가 아닙니다
        manager
            매니저
        worker
            워커
        %@ is neither KEY=VALUE nor KEY-
            %@{은} KEY=VALUE도 KEY-도 아닙니다
        ALL
            전체
        Question
            질문
        Command
            명령
        Answer
            답
        … and %@
            … 외 %@
        %@ running
            %@개 실행
        Refused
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
        Tasks (%@ alive)
            태스크 (실행 %@)
        … and %@ more
            … 외 %@개
        Host name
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
            스펙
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
        its containers run on, unseen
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
        only %@
            필터 %@
        ● running
            =
        ✗ down
            =
        the service is gone
            서비스가 사라졌습니다
        preparing
            준비 중
        this cluster cannot be looked ahead of
            이 클러스터에서는 예측할 수 없습니다
        say which manager: unlock NODE KEY
            매니저를 지정하세요: unlock NODE KEY
        a live cluster's time is everybody's
            실제 클러스터의 시간은 바꿀 수 없습니다
        join
            참가
        space
            =
        esc
            =
        close
            닫기
        it is taken back already
            이미 되돌렸습니다
        stack %@
            스택 %@
        paused
            멈춤
        left out: %@
            제외: %@
        and
            및
        now
            지금
        no service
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
        %@ loss
            장애 %@개
        %@ change
            변경 %@건
        %@ operation
            작업 %@건
        %@ more service
            서비스 %@개
        %@ config
            컨피그 %@개
        %@ secret
            시크릿 %@개
        clock
            시계
        branch
            분기
        a console for clusters that work as Docker Swarm does
            도커 스웜처럼 동작하는 클러스터용 콘솔
        There is no cluster of yours on this machine yet. Begin with:
            이 머신에는 아직 클러스터가 없습니다. 시작할 방법을 선택하세요.
        The demo
            데모
        An empty cluster
            빈 클러스터
        A Docker engine
            도커 엔진
        Real replicas
            실제 레플리카
        services run as processes; later: skep local
            프로세스로 실행, 다음부터는 skep local
        five nodes, four stacks, an update on its way
            노드 5개, 스택 4개, 진행 중인 업데이트
        simulated nodes; deploy what you like
            시뮬레이션 노드에 원하는 것을 배포
        watch and steer a real Docker Swarm
            실제 도커 스웜을 모니터링하고 관리
        nothing is created
            아무것도 만들지 않음
        Type a number of nodes from 1 to 1000.
            노드 수를 1부터 1000까지 입력하세요.
        up down enter q
            =
        up/down choose · enter begin · q quit
            up/down 선택 · enter 시작 · q 종료
        other clusters cannot be opened here
            여기서는 다른 클러스터를 열 수 없습니다
        this tab's cluster is recorded in %@
            이 탭의 클러스터를 %@에 녹화합니다
        this tab's cluster is not recorded: %@
            이 탭의 클러스터는 녹화하지 않습니다: %@
        recorded no longer: %@
            녹화 중단: %@
        Object
            개체
        """#
}
