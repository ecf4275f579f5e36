extension KoreanTexts {
    static let incident = #"""
        releases
            릴리스
        report
            보고서
        ready replicas
            준비된 레플리카
        releases of %@
            %@의 릴리스
        (by %@)
            (작성자 %@)
        health check (exit code %@): %@
            헬스 체크(종료 코드 %@): %@
        Save an incident report as Markdown
            장애 보고서를 Markdown으로 저장
        save the timeline, spec changes, causes and logs as Markdown; report! overwrites a file
            타임라인, 스펙 변경, 원인, 로그를 Markdown으로 저장. report!는 파일을 덮어씁니다
        collecting the logs for the report …
            보고서에 넣을 로그를 모으는 중 …
        List the releases, and roll back to one
            릴리스 목록을 보고 롤백
        Preview a rollback to the selected release
            선택한 릴리스로의 롤백 미리 보기
        List the deployments of the service's stack
            서비스가 속한 스택의 배포 목록
        Roll back to the previous good deployment
            이전 정상 배포로 롤백
        Roll back stack %@
            스택 %@ 롤백
        TIME (UTC)
            시각(UTC)
        BY
            작성자
        OUTCOME
            결과
        This is what runs now.
            지금 실행 중인 것과 같습니다.
        A rollback to #%@ changes
            #%@(으)로 롤백할 때 바뀌는 항목
        To roll back all of stack %@, press J.
            스택 %@ 전체를 롤백하려면 J를 누르세요.
        The specs of this deployment were not stored.
            이 배포의 스펙은 저장되지 않았습니다.
        %@ is removed
            %@ 삭제
        %@ is created
            %@ 생성
        current
            현재
        last good
            마지막 정상
        back to #%@
            #%@(으)로 롤백
        %@: release %@: %@%@
            %@: 릴리스 %@: %@%@
        %@: rolled back after a failure of %@
            %@: 실패로 롤백됨: %@
        stack %@: deployment %@%@%@
            스택 %@: 배포 %@%@%@
        %@: %@ tasks %@%@
            %@: 태스크 %@개 %@%@
        node %@: %@
            노드 %@: %@
        the update
            업데이트
        %@: %@ failed, and the update is paused
            %@: %@ 실패로 업데이트가 일시 정지되었습니다
        %@: %@ failed and is being rolled back
            %@: %@ 실패로 롤백하는 중입니다
        %@: %@ failed and was rolled back
            %@: %@ 실패로 롤백되었습니다
        """#
}
