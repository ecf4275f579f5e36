extension KoreanTexts {
    static let usage = #"""
        CPU, memory, network and disk in use, or without them
            CPU, 메모리, 네트워크, 디스크 사용량 열 보이기 또는 숨기기
        who uses most, live
            가장 많이 쓰는 것, 실시간으로
        usage: top [tasks|services|stacks|nodes] [cpu|mem|net|io]
            사용법: top [tasks|services|stacks|nodes] [cpu|mem|net|io]
        nothing is measured of these
            여기 있는 것은 사용량을 재지 않습니다
        %@ tells nothing of what is used there: %@
            %@의 사용량을 알 수 없습니다: %@
        %@ nodes tell nothing of what is used there; %@: %@
            노드 %@개의 사용량을 알 수 없습니다. %@: %@
        there is no service, node, stack or task %@
            %@{이라}는 서비스, 노드, 스택, 태스크가 없습니다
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
        In use
            사용량
        Not known
            알 수 없음
        Disk
            디스크
        %@ in, %@ out
            받음 %@, 보냄 %@
        %@ read, %@ written
            읽음 %@, 씀 %@
        nothing
            없음
        Most of a task
            태스크 최대
        cpu %@, memory %@, seen in %@
            cpu %@, 메모리 %@, %@ 동안 관찰
        Limits that fit
            알맞은 제한
        after a minute of looking
            1분 동안 지켜본 뒤에 나옵니다
        simulated: no machine code runs here
            시뮬레이션: 여기서는 기계어가 실행되지 않습니다
        """#
}
