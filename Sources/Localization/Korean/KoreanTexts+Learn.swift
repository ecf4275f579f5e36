extension KoreanTexts {
    static let learn = #"""
        A lesson's other keys: solution, undo, again, text, leave
            수업의 다른 키: 풀이, 되돌리기, 다시, 글, 나가기
        A hint, and then a plainer one
            힌트, 누를수록 더 자세히
        The lesson's next step; what is not reached is done for you
            수업의 다음 단계, 아직 못 한 것은 대신 해 둠
        a lesson in a tab of its own, by number or name; all lessons if none is named
            번호나 이름으로 새 탭에서 수업 열기, 생략하면 전체 목록
        what the keys of a lesson do; this cluster as the start of a lesson of your own
            수업의 키가 하는 일, 또는 이 클러스터를 새 수업의 출발점으로 저장
        lessons
            수업
        there are no lessons here: skep learn has them
            여기에는 수업이 없습니다. skep learn으로 시작하세요
        there is no lesson %@; :lessons lists them
            %@ 수업이 없습니다. :lessons로 목록을 보세요
        no lesson is open; skep learn lists them
            열린 수업이 없습니다. skep learn으로 목록을 보세요
        a moment: the cluster is being made ready
            잠시만요, 클러스터를 준비하고 있습니다
        a moment: it is still happening
            잠시만요, 아직 진행되고 있습니다
        it is happening now: watch …
            지금 벌어지는 일을 지켜보세요 …
        then
            누르고
        nothing was done in this step yet
            이 단계에서는 아직 한 일이 없습니다
        there is no hint for this
            여기에는 힌트가 없습니다
        there is no step to be solved
            풀 단계가 없습니다
        press the number of an answer
            답의 번호를 누르세요
        that was the last lesson; skep learn lists them all
            마지막 수업이었습니다. skep learn으로 전체 목록을 보세요
        step %@ of %@
            %@단계 / 전체 %@단계
        the closing question
            마무리 질문
        done
            끝
        That was the whole lesson. What you have learned is true of real swarms.
            수업을 마쳤습니다. 여기서 배운 것은 실제 스웜에서도 그대로 통합니다.
        the cluster is being made ready …
            클러스터를 준비하는 중 …
        this is how it is done; a key of yours stops it
            이렇게 하면 됩니다. 아무 키나 누르면 멈춥니다
        ✔ reached
            ✔ 해냈습니다
        press the number of an answer, and see it happen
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
        your trainer goes on with step %@
            강사가 %@단계로 넘어갑니다
        class
            수업 현황
        nobody is here yet: learners come with --join and --as
            아직 아무도 없습니다. 수강생은 --join과 --as로 들어옵니다
        learners type, on any machine:
            수강생은 어느 컴퓨터에서든 이렇게 입력합니다:
        your trainer sees how far you are
            이제 강사가 진도를 볼 수 있습니다
        your trainer cannot be reached: go on, skep keeps trying
            강사와 연결되지 않습니다. 계속하세요, 연결은 skep이 다시 시도합니다
        this is not the trainer whose code you have: ask for the line again
            가진 코드의 강사가 아닙니다. 입력할 줄을 다시 받으세요
        somebody else is called %@ in this class: take another name with --as
            이 수업에 %@ 이름을 쓰는 사람이 이미 있습니다. --as로 다른 이름을 쓰세요
        the class does not know your code: ask for the line again
            수업에서 모르는 코드입니다. 입력할 줄을 다시 받으세요
        your trainer has another version of skep: you are not seen
            강사의 skep 버전이 달라 진도가 보이지 않습니다
        %@ %@/%@, for %@ min
            %@ %@/%@, %@분째
        enter looks at the cluster · s sends everybody to this step · q ends
            enter 클러스터 보기 · s 모두 이 단계로 · q 끝내기
        %@ have passed
            %@ 지남
        still so: %@
            아직 그대로: %@
        not so: %@
            해당 없음: %@
        seen: %@
            확인함: %@
        there is no %@ %@
            아직 없음: %@ %@
        %@ %@ is there
            있음: %@ %@
        %@ has no running task yet
            %@에서 도는 태스크가 아직 없음
        %@ knows the name %@
            %@에서 %@ 이름을 찾음
        %@ does not know the name %@
            %@에서 %@ 이름을 못 찾음
        %@ answers
            %@ 응답함
        %@ does not answer
            %@ 응답 없음
        %@ contains %@
            %@에 %@ 있음
        %@ does not contain %@
            %@에 %@ 없음
        %@: %@ %@
            %@: %@ %@
        %@: %@ is %@, not %@
            %@: %@ 지금 %@, 목표 %@
        %@: %@ running
            %@: %@개 실행 중
        %@: %@ wanted, %@ running
            %@: 목표 %@개, 실행 중 %@개
        %@: %@ wanted, %@ running, %@ starting
            %@: 목표 %@개, 실행 중 %@개, 시작 중 %@개
        %@: %@ wanted, %@ running, %@ without a node
            %@: 목표 %@개, 실행 중 %@개, 노드 없음 %@개
        %@: %@ wanted, %@ running, %@ starting, %@ without a node
            %@: 목표 %@개, 실행 중 %@개, 시작 중 %@개, 노드 없음 %@개
        refused: %@
            거부됨: %@
        never so far: %@
            지금까지 없었음: %@
        has happened: %@
            이미 일어남: %@
        %@: %@
            %@: %@
        %@: %@, wanted %@
            %@: 지금 %@, 목표 %@
        Broken clusters, for who knows all that
            고장 난 클러스터, 여기까지 다 아는 분께
        """#
}
