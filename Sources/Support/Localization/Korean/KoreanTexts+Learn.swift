extension KoreanTexts {
    static let learn = #"""
        Show the next hint
            힌트, 누를수록 더 자세히
        open a lesson in a new tab by number or name, or list all lessons
            번호나 이름으로 새 탭에서 수업 열기, 생략하면 전체 목록
        run a lesson action, or save this cluster as the start of your own lesson
            수업의 키가 하는 일, 또는 이 클러스터를 새 수업의 출발점으로 저장
        lessons
            수업
        no lessons are available here: run skep learn
            여기에는 수업이 없습니다. skep learn으로 시작하세요
        lesson %@ not found; use :lessons to list the lessons
            %@ 수업이 없습니다. :lessons로 목록을 보세요
        no lesson is open; run skep learn to list the lessons
            열린 수업이 없습니다. skep learn으로 목록을 보세요
        please wait: preparing the cluster
            잠시만요, 클러스터를 준비하고 있습니다
        please wait: the scenario is still running
            잠시만요, 아직 진행되고 있습니다
        running the scenario …
            지금 벌어지는 일을 지켜보세요 …
        then
            누르고
        there is nothing to undo in this step
            이 단계에서는 아직 한 일이 없습니다
        nothing was done in this step yet
            이 단계에서는 아직 한 일이 없습니다
        no hint is available
            여기에는 힌트가 없습니다
        no solution to show: the steps are finished
            풀 단계가 없습니다
        press the number of an answer
            답의 번호를 누르세요
        this was the last lesson; run skep learn to list all lessons
            마지막 수업이었습니다. skep learn으로 전체 목록을 보세요
        step %@ of %@
            %@단계 / 전체 %@단계
        final question
            마무리 질문
        done
            끝
        Lesson complete. Everything you learned here also applies to real swarms.
            수업을 마쳤습니다. 여기서 배운 것은 실제 스웜에서도 그대로 통합니다.
        preparing the cluster …
            클러스터를 준비하는 중 …
        playing the solution; press any key to stop
            이렇게 하면 됩니다. 아무 키나 누르면 멈춥니다
        ✔ goal reached
            ✔ 해냈습니다
        press the number of an answer to see what happens
            답의 번호를 누르고, 정말 그런지 지켜보세요
        hint %@
            힌트 %@
        hint %@/%@
            힌트 %@/%@
        skip
            건너뛰기
        solution
            풀이
        undo
            되돌리기
        leave
            나가기
        more
            더 보기
        keys
            키
        your trainer moved on to step %@
            강사가 %@단계로 넘어갑니다
        class
            수업 현황
        no learners yet: learners connect with --join and --as
            아직 아무도 없습니다. 수강생은 --join과 --as로 들어옵니다
        to join from any machine, run:
            수강생은 어느 컴퓨터에서든 이렇게 입력합니다:
        your trainer can see your progress
            이제 강사가 진도를 볼 수 있습니다
        your trainer is unreachable: you can continue while skep retries
            강사와 연결되지 않습니다. 계속하세요, 연결은 skep이 다시 시도합니다
        this trainer does not match your code: ask for the join command again
            가진 코드의 강사가 아닙니다. 입력할 줄을 다시 받으세요
        the name %@ is already used in this class: choose another with --as
            이 수업에 %@ 이름을 쓰는 사람이 이미 있습니다. --as로 다른 이름을 쓰세요
        the class rejected your code: ask for the join command again
            수업에서 모르는 코드입니다. 입력할 줄을 다시 받으세요
        your trainer uses another version of skep and cannot see your progress
            강사의 skep 버전이 달라 진도가 보이지 않습니다
        enter view cluster · s move everyone to this step · q quit
            enter 클러스터 보기 · s 모두 이 단계로 · q 끝내기
        %@ have passed
            %@ 지남
        %@ must have a running task
            %@에 실행 중인 태스크가 있어야 함
        %@: %@
            %@: %@
        Troubleshooting challenges
            고장 난 클러스터, 여기까지 다 아는 분께
        the swarm has %@ managers
            스웜의 매니저 수 %@
        the swarm has 1 manager
            스웜의 매니저 수 1
        %@ managers are reachable
            연결되는 매니저 수 %@
        1 manager is reachable
            연결되는 매니저 수 1
        the swarm's leader is %@
            스웜의 리더 %@
        the swarm has no leader
            스웜에 리더 없음
        the swarm has a quorum
            스웜에 쿼럼 있음
        the swarm must have a quorum
            스웜에 쿼럼이 있어야 함
        the swarm has lost its quorum
            스웜이 쿼럼을 잃음
        the swarm must lose its quorum
            스웜이 쿼럼을 잃어야 함
        the swarm has autolock enabled
            스웜의 자동 잠금 켜짐
        the swarm must have autolock enabled
            스웜의 자동 잠금을 켜야 함
        the swarm has autolock disabled
            스웜의 자동 잠금 꺼짐
        the swarm must have autolock disabled
            스웜의 자동 잠금을 꺼야 함
        is a manager
            매니저임
        must be a manager
            매니저여야 함
        is a worker
            워커임
        must be a worker
            워커여야 함
        has availability %@
            가용성 %@
        has status %@
            상태 %@
        is the swarm's leader
            리더임
        must be the leader
            리더여야 함
        is not the leader
            리더 아님
        must not be the leader
            리더가 아니어야 함
        is a reachable manager
            연결되는 매니저임
        must be a reachable manager
            연결되는 매니저여야 함
        is not a reachable manager
            연결되는 매니저 아님
        must not be a reachable manager
            연결되는 매니저가 아니어야 함
        has %@ tasks running
            실행 중인 태스크 수 %@
        has 1 task running
            실행 중인 태스크 수 1
        is in %@ mode
            모드 %@
        is scaled to %@
            레플리카 설정 %@
        has %@ replicas running
            실행 중인 레플리카 수 %@
        has 1 replica running
            실행 중인 레플리카 수 1
        has %@ replicas up to date
            최신 레플리카 수 %@
        has 1 replica up to date
            최신 레플리카 수 1
        has %@ failed tasks
            실패한 태스크 수 %@
        has 1 failed task
            실패한 태스크 수 1
        is spread over %@ nodes
            실행되는 노드 수 %@
        runs on 1 node
            실행되는 노드 수 1
        uses %@
            이미지 %@
        publishes port %@
            포트 %@ 공개됨
        must publish port %@
            포트 %@{을} 공개해야 함
        is on network %@
            네트워크 %@에 연결됨
        must be on network %@
            네트워크 %@에 연결해야 함
        has %@ mounted
            %@ 마운트됨
        must mount %@
            %@{을} 마운트해야 함
        uses secret %@
            비밀 값 %@ 사용 중
        must use secret %@
            비밀 값 %@{을} 사용해야 함
        uses config %@
            컨피그 객체 %@ 사용 중
        must use config %@
            컨피그 객체 %@{을} 사용해야 함
        has the variable %@
            환경 변수 %@ 있음
        must have the variable %@
            환경 변수 %@{이} 있어야 함
        has the constraint %@
            제약 조건 %@ 있음
        must have the constraint %@
            제약 조건 %@{이} 있어야 함
        has tasks running on %@
            %@에서 실행 중
        must run on %@
            %@에서 실행되어야 함
        has a health check
            헬스 체크 있음
        must have a health check
            헬스 체크가 있어야 함
        runs without a health check
            헬스 체크 없음
        must not have a health check
            헬스 체크가 없어야 함
        has update status %@
            업데이트 상태 %@
        has no update status
            업데이트 상태 없음
        must have no update status
            업데이트 상태가 없어야 함
        has endpoint mode %@
            엔드포인트 모드 %@
        has a CPU limit of %@
            CPU 한도 %@
        has a memory limit of %@
            메모리 한도 %@
        has a CPU reservation of %@
            CPU 예약 %@
        has a memory reservation of %@
            메모리 예약 %@
        has restart condition %@
            재시작 조건 %@
        has update parallelism %@
            업데이트 동시 처리 수 %@
        has update order %@
            업데이트 순서 %@
        has update failure action %@
            업데이트 실패 시 동작 %@
        monitors updates for %@
            업데이트 모니터링 시간 %@
        has an update delay of %@
            업데이트 간격 %@
        has rollback parallelism %@
            롤백 동시 처리 수 %@
        has rollback order %@
            롤백 순서 %@
        has rollback failure action %@
            롤백 실패 시 동작 %@
        monitors rollbacks for %@
            롤백 모니터링 시간 %@
        has a rollback delay of %@
            롤백 간격 %@
        belongs to service %@
            서비스 %@ 소속
        is in state %@
            상태 %@
        has desired state %@
            목표 상태 %@
        has the error %@
            오류 %@ 발생
        must have the error %@
            오류 %@{이} 발생해야 함
        has kept its state for %@
            상태 유지 시간 %@
        uses the %@ driver
            드라이버 %@
        is attachable
            컨테이너 연결 허용됨
        must be attachable
            컨테이너 연결을 허용해야 함
        is not attachable
            컨테이너 연결 허용 안 됨
        must not be attachable
            컨테이너 연결을 허용하지 않아야 함
        is internal
            내부 전용임
        must be internal
            내부 전용이어야 함
        is not internal
            내부 전용 아님
        must not be internal
            내부 전용이 아니어야 함
        is used by service %@
            서비스 %@에서 사용 중
        must be used by service %@
            서비스 %@에서 사용해야 함
        contains the text %@
            내용에 %@ 있음
        must contain the text %@
            내용에 %@{이} 있어야 함
        has %@ services
            서비스 수 %@
        has 1 service
            서비스 수 1
        is on node %@
            노드 %@에 있음
        is not on a node
            배정된 노드 없음
        is in stack %@
            스택 %@ 소속
        is not in a stack
            소속 스택 없음
        has the label %@
            레이블 %@ 있음
        must have the label %@
            레이블 %@{이} 있어야 함
        was created in this step
            이번 단계에서 생성됨
        must be created in this step
            이번 단계에서 생성해야 함
        was changed in this step
            이번 단계에서 변경됨
        must be changed in this step
            이번 단계에서 변경해야 함
        is unchanged in this step
            이번 단계에서 변경 없음
        must stay unchanged in this step
            이번 단계에서 변경하지 않아야 함
        the swarm
            스웜
        the number of swarms is %@
            스웜 수 %@
        %@ of %@ swarms match (%@)
            스웜 %2$@개 중 %1$@개 일치 (%3$@)
        node %@
            노드 %@
        the number of nodes is %@
            노드 수 %@
        %@ of %@ nodes match (%@)
            노드 %2$@개 중 %1$@개 일치 (%3$@)
        the number of services is %@
            서비스 수 %@
        %@ of %@ services match (%@)
            서비스 %2$@개 중 %1$@개 일치 (%3$@)
        task %@
            태스크 %@
        the number of tasks is %@
            태스크 수 %@
        %@ of %@ tasks match (%@)
            태스크 %2$@개 중 %1$@개 일치 (%3$@)
        network %@
            네트워크 %@
        the number of networks is %@
            네트워크 수 %@
        %@ of %@ networks match (%@)
            네트워크 %2$@개 중 %1$@개 일치 (%3$@)
        secret %@
            비밀 값 %@
        the number of secrets is %@
            비밀 값 수 %@
        %@ of %@ secrets match (%@)
            비밀 값 %2$@개 중 %1$@개 일치 (%3$@)
        config %@
            컨피그 객체 %@
        the number of configs is %@
            컨피그 객체 수 %@
        %@ of %@ configs match (%@)
            컨피그 객체 %2$@개 중 %1$@개 일치 (%3$@)
        volume %@
            볼륨 %@
        the number of volumes is %@
            볼륨 수 %@
        %@ of %@ volumes match (%@)
            볼륨 %2$@개 중 %1$@개 일치 (%3$@)
        the number of stacks is %@
            스택 수 %@
        %@ of %@ stacks match (%@)
            스택 %2$@개 중 %1$@개 일치 (%3$@)
        but the goal is %@
            목표 %@
        %@ or more
            %@ 이상
        %@ or fewer
            %@ 이하
        between %@ and %@
            %@~%@
        %@ exists
            %@ 있음
        %@ must exist
            %@ 있어야 함
        %@ starting
            시작 중 %@
        %@ pending
            대기 중 %@
        wait until %@ have passed
            %@ 동안 기다려야 함
        a command was rejected with %@
            명령이 거부됨: %@
        a command must be rejected with %@
            명령이 거부되어야 함: %@
        must not be true: %@
            다음 상태가 아니어야 함: %@
        not true, as required: %@
            목표대로 해당 없음: %@
        was true earlier: %@
            앞서 달성함: %@
        has not happened: %@
            지금까지 없었음: %@
        must not happen, but did: %@
            없어야 할 일이 일어남: %@
        %@ can resolve %@
            %@에서 %@ 이름이 조회됨
        %@ cannot resolve %@
            %@에서 %@ 이름이 조회되지 않음
        %@ must be able to resolve %@
            %@에서 %@ 이름이 조회되어야 함
        %@ must not be able to resolve %@
            %@에서 %@ 이름이 조회되지 않아야 함
        %@ responds to requests
            %@ 응답함
        %@ does not respond to requests
            %@ 응답 없음
        %@ must respond to requests
            %@에서 응답해야 함
        %@ must not respond to requests
            %@에서 응답하지 않아야 함
        More lesson keys: solution, skip, undo, restart, text, quit
            수업 키 더 보기: 풀이, 건너뛰기, 되돌리기, 다시 시작, 설명, 끝내기
        Continue after you reach the goal
            목표를 이룬 뒤 계속하기
        usage: lesson hint|solution|undo|again|next|skip|from here [FILE]
            사용법: lesson hint|solution|undo|again|next|skip|from here [FILE]
        this step has no solution
            이 단계에는 풀이가 없습니다
        the goal is not reached yet; to skip the step, press %@, then k
            아직 목표를 이루지 못했습니다. 건너뛰려면 %@ 다음에 k를 누르세요
        One solution:
            풀이의 한 예:
        Skip this step? It will not count as done. y: skip · any other key: stay
            이 단계를 건너뛸까요? 완료로 치지 않습니다. y: 건너뛰기 · 다른 키: 계속
        GOAL
            목표
        continue
            계속
        Lessons
            수업
        new to Swarm? Start here (skep learn)
            스웜이 처음이라면 여기서 시작 (skep learn)
        %@ min
            %@분
        to join on this machine, run:
            이 컴퓨터에서 참가하려면 실행하세요:
        to join from any machine, copy %@ to it and run:
            다른 컴퓨터에서 참가하려면 %@ 파일을 복사한 뒤 실행하세요:
        turn presenter mode on or off: pressed keys, captions and a compact layout
            발표 모드 켜기/끄기: 누른 키, 자막, 간결한 화면
        show a caption in presenter mode; no text removes it
            발표 모드에서 자막 보이기. 글이 없으면 지웁니다
        %@, %@, for %@ min
            %@, %@, %@분째
        not in the class: %@
            수업에 참가하지 못했습니다: %@
        is being updated
            업데이트 중
        has a paused update
            업데이트가 일시 중지됨
        has completed its update
            업데이트 완료됨
        is rolling back
            롤백 중
        has a paused rollback
            롤백이 일시 중지됨
        has rolled back
            롤백 완료됨
        must start an update
            업데이트를 시작해야 함
        must have a paused update
            업데이트가 일시 중지되어야 함
        must complete its update
            업데이트가 완료되어야 함
        must start a rollback
            롤백을 시작해야 함
        must have a paused rollback
            롤백이 일시 중지되어야 함
        must finish a rollback
            롤백이 완료되어야 함
        list the files in the working directory
            작업 디렉터리의 파일 목록
        show a file
            파일 내용 보기
        %@ is unchanged
            %@{은} 바뀌지 않았습니다
        Correct
            맞습니다
        Incorrect
            틀렸습니다
        Correct answer
            정답
        """#
}
