extension KoreanTexts {
    static let usage = #"""
        show live resource usage, highest first
            가장 많이 쓰는 것, 실시간으로
        usage: top [tasks|services|stacks|nodes] [cpu|mem|net|io]
            사용법: top [tasks|services|stacks|nodes] [cpu|mem|net|io]
        this screen has no resource usage to show
            여기 있는 것은 사용량을 재지 않습니다
        cannot load resource usage from %@: %@
            %@의 사용량을 알 수 없습니다: %@
        cannot load resource usage from %@ nodes; %@: %@
            노드 %@개의 사용량을 알 수 없습니다. %@: %@
        no such service, node, stack or task: %@
            %@{이라}는 서비스, 노드, 스택, 태스크가 없습니다
        no data
            응답 없음
        no answer
            응답 없음
        CPU%
            CPU%
        MEM%
            메모리%
        NET
            네트워크
        I/O
            디스크
        Resource usage
            사용량
        Unavailable
            알 수 없음
        Disk
            디스크
        %@ in, %@ out
            받음 %@, 보냄 %@
        %@ read, %@ written
            읽음 %@, 씀 %@
        Peak per task
            태스크 최대
        cpu %@, memory %@, observed over %@
            cpu %@, 메모리 %@, %@ 동안 관찰
        Suggested limits
            알맞은 제한
        available after one minute of observation
            1분 동안 지켜본 뒤에 나옵니다
        simulated values; no real containers are running
            시뮬레이션: 여기서는 기계어가 실행되지 않습니다
        Sort by CPU usage
            CPU 사용량으로 정렬
        Sort by memory usage
            메모리 사용량으로 정렬
        Show or hide all usage columns: CPU, memory, network and disk
            사용량 열 모두 보이기/숨기기: CPU, 메모리, 네트워크, 디스크
        """#
}
