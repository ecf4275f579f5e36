extension KoreanTexts {
    static let dialogs = #"""
        %@ no longer exists
            %@{이} 사라졌습니다
        %@ not found
            %@{이} 사라졌습니다
        object
            객체
        ✗ skipped: %@
            ✗ 제외: %@
        none of these changes can be applied
            실행할 수 있는 항목이 없습니다
        OK
            확인
        Continue from %@
            %@ 시점부터 계속
        The cluster rewinds to %@ and its clock is paused.
            클러스터를 %@ 시점으로 되돌리고 멈춰 둡니다.
        To resume, press F9 to show the clock, then press Space.
            다시 진행하려면 F9로 시계를 열고 space를 누르세요.
        all changes in the last %@ will be undone
            그 뒤 %@ 동안의 변경이 취소됩니다
        A copy of the current journal is saved next to the cluster's journal.
            지금까지의 저널은 클러스터 옆에 파일로 보관합니다.
        Both files are deleted when this cluster's console exits.
            이 클러스터의 콘솔을 끝내면 둘 다 삭제됩니다.
        the discarded timeline is saved in %@ until this console exits
            그 뒤의 기록은 이 콘솔을 끝낼 때까지 보관합니다: %@
        the discarded timeline is saved in %@
            그 뒤의 기록을 보관한 곳: %@
        Safe drain
            안전 드레인
        · version %@
            · 버전 %@
        Changed since this dialog opened:
            읽는 동안 바뀐 내용:
        ✗ rejected: %@
            ✗ 거부: %@
        to confirm:
            입력:
        Enter: %@ · Esc: cancel
            Enter: %@ · Esc: 취소
        Esc: cancel
            Esc: 취소
        available actions
            여기서 할 수 있는 작업
        %@: done
            %@: 완료
        another client changed this object
            그동안 다른 사람이 바꾸었습니다
        confirmation pending: %@
            답을 기다리는 질문: %@
        Type the name, then Enter · Esc: cancel
            이름 입력 후 Enter · Esc: 취소
        Enter twice: %@ · Esc: cancel
            Enter 두 번: %@ · Esc: 취소
        Enter or Esc: cancel · Tab: next
            Enter/Esc: 취소 · Tab: 다음
        Press Enter again to continue without the forecast.
            예측 없이 계속하려면 Enter를 한 번 더 누르세요.
        Cancel
            취소
        summary
            요약
        details
            자세히
        copy docker command
            docker 명령 복사
        … %@ more in the details (^o)
            … %@줄 더 있음, 자세히 보기 (^o)
        Typed text does not confirm a dialog. Press Tab to choose a button.
            입력한 글자로는 확인되지 않습니다. Tab으로 버튼을 고르세요.
        Tab: choose a button · Esc: cancel
            Tab: 버튼 선택 · Esc: 취소
        The next deployment of %@ reverts this, unless you edit its file.
            파일도 고치지 않으면 %@의 다음 배포가 이 변경을 되돌립니다.
        %@ returns to its last good release. Repeat your change afterward.
            %@ 서비스를 마지막 정상 릴리스로 되돌립니다. 그 뒤에 다시 변경하세요.
        """#
}
