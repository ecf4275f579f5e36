extension KoreanTexts {
    static let views = #"""
        WAITING
            대기 중
        FAILED
            실패
        COMPLETED
            완료
        RUNNING
            실행 중
        STARTING
            시작 중
        CREATED
            생성됨
        FAILURES
            실패 횟수
        %@ with a problem
            %@개에 문제 있음
        Stack %@, deployment %@
            스택 %@, 배포 %@
        Other updates
            그 밖의 업데이트
        updates · stack
            업데이트 · 스택
        %@, and %@ more
            %@ 외 %@건
        %@ loses its data
            %@의 데이터가 사라집니다
        If lost
            잃으면
        a later wave of the deployment updates this service
            이 서비스는 배포의 다음 단계에서 업데이트됩니다
        the backup of %@
            %@ 백업
        the restore of %@
            %@ 복원
        %@ is starting it on %@
            %@이 %@에서 서비스를 시작하는 중입니다
        %@ has stopped it
            %@이 서비스를 멈췄습니다
        more text
            본문 더 보기
        more keys
            다른 키
        (outdated)
            (이전 결과)
        skipped: the object had changed
            건너뜀: 객체가 이미 바뀌었습니다
        the new task has completed
            새 태스크가 완료되었습니다
        if the node's disk was full, replace the task
            노드의 디스크가 가득 찼었다면 태스크 교체
        """#
}
