extension KoreanTexts {
    static let app = #"""
        menu
            메뉴
        this slot has no previous task
            이 슬롯에는 이전 태스크가 없습니다
        cannot read %@ %@, so skep ignores it: %@
            %@ %@{을} 읽을 수 없어 그대로 둡니다: %@
        cannot read %@ more; see :messages for the list
            %@개를 더 읽을 수 없습니다. 이름은 :messages에 나옵니다
        cannot paste here: press : or / to open an input first
            붙여넣기는 입력란에서만 됩니다. 먼저 : 또는 /를 누르세요
        %@ in progress: press ^c again to quit anyway
            %@ 진행 중입니다. ^c를 다시 누르면 종료합니다
        no more views
            다른 화면이 없습니다
        %@ has no action on this screen; press %@ to list the keys
            %@: 이 화면에 없는 키입니다. 키 목록은 %@
        %@ already exists; use :%@ to overwrite it
            %@{이} 이미 있어 저장하지 않았습니다. 덮어쓰려면 :%@
        saved to %@
            %@에 저장했습니다
        %@; the previous configuration remains in effect
            %@. 이전 설정을 그대로 씁니다
        resumed the demo interrupted at %@; quit with :q to start over next time
            %@에 시작한 데모를 이어서 실행합니다. :q로 끝내면 다음에는 새로 시작합니다
        resumed the cluster saved at %@; use skep --state DIR to start a new one
            %@에 시작한 클러스터를 이어서 실행합니다. 새로 시작하려면 skep --state 디렉터리
        """#
}
