extension KoreanTexts {
    static let dialogs = #"""
        %@ is gone
            %@{이} 사라졌습니다
        object
            객체
        ✗ left out, %@
            ✗ 제외: %@
        none of them can be done
            실행할 수 있는 항목이 없습니다
        OK
            확인
        Branch at %@
            %@ 시점에서 분기
        Branch
            분기
        The cluster goes back to %@ and stands still there.
            클러스터를 %@ 시점으로 되돌리고 멈춰 둡니다.
        To let it run: F9 shows the clock, and space starts it.
            다시 진행하려면 F9로 시계를 열고 space를 누르세요.
        what happened since then, %@, is undone
            그 뒤 %@ 동안의 변경이 취소됩니다
        The journal as it is now is kept as a file beside the cluster's own.
            지금까지의 저널은 클러스터 옆에 파일로 보관합니다.
        Both go when this cluster's console ends.
            이 클러스터의 콘솔을 끝내면 둘 다 삭제됩니다.
        what came after it is kept until this console ends, in %@
            그 뒤의 기록은 이 콘솔을 끝낼 때까지 보관합니다: %@
        what came after it is kept in %@
            그 뒤의 기록을 보관한 곳: %@
        Safe drain
            안전 드레인
        · version %@
            · 버전 %@
        Changed while you were reading:
            읽는 동안 바뀐 내용:
        ✗ refused: %@
            ✗ 거부: %@
        to confirm:
            입력:
        [ Cancel ]
            [ 취소 ]
        enter does it; esc cancels
            enter 실행 · esc 취소
        esc cancels
            esc 취소
        what can be done here
            여기서 할 수 있는 작업
        %@: done
            %@: 완료
        it was changed by somebody else meanwhile
            그동안 다른 사람이 바꾸었습니다
        a question waits: %@
            답을 기다리는 질문: %@
        %@ without a node: Swarm tries once more after this, then only a forced update (r) helps
            노드가 없는 %@: 이번 변경 뒤 한 번만 더 배치를 시도하고, 그다음에는 강제 업데이트(r)가 필요합니다
        %@: waiting tasks go on waiting, only a forced update (r) places them
            %@: 대기 중인 태스크는 강제 업데이트(r)로만 배치됩니다
        type the name, then enter; esc cancels
            이름 입력 후 enter · esc 취소
        enter, and enter again; esc cancels
            enter 두 번 · esc 취소
        enter or esc cancels; tab goes on
            enter/esc 취소 · tab 이동
        ^y copies it
            ^y 복사
        """#
}
