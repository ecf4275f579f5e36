extension KoreanTexts {
    static let tabs = #"""
        opening %@ …
            %@ 여는 중 …
        The next tab
            다음 탭
        The tab before
            이전 탭
        The tab of that number
            해당 번호의 탭
        another cluster in a tab of its own
            다른 클러스터를 새 탭에서 열기
        the tab of that number or name; the next one if none is named
            해당 번호나 이름의 탭, 생략하면 다음 탭
        two tabs side by side, or one alone again
            두 탭을 나란히 보기, 또는 다시 하나만 보기
        no tab is called %@: there are %@
            %@{이라}는 탭이 없습니다. 열린 탭: %@
        no other tab is called %@: :attach HOST or CONTEXT opens one
            %@{이라}는 다른 탭이 없습니다. :attach HOST 또는 CONTEXT로 엽니다
        write it as files, and plan them on the cluster of another tab
            파일로 저장하고 다른 탭의 클러스터에 배포 계획 세우기
        there is one tab: :attach HOST or CONTEXT opens another
            탭이 하나뿐입니다. :attach HOST 또는 CONTEXT로 새로 엽니다
        there is no tab %@
            탭 %@{이} 없습니다
        %@ in flight: again closes all the same
            %@ 진행 중입니다. 다시 누르면 닫습니다
        side by side needs %@ columns, and there are %@
            나란히 보려면 %@열이 필요한데 %@열뿐입니다
        %@ in flight in other tabs: ^c again quits all the same
            다른 탭에서 %@ 진행 중입니다. ^c를 다시 누르면 종료합니다
        ✗ lost %@
            ✗ 끊김 %@
        no answer yet
            아직 응답 없음
        ✗ NO QUORUM
            ✗ 쿼럼 없음
        ✗ no leader
            ✗ 리더 없음
        ▲ %@ not ready
            ▲ %@ ready 아님
        """#
}
