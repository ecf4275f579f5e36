extension KoreanTexts {
    static let postMortem = #"""
        Before that
            그 전에 있었던 일
        What the scheduler says
            스케줄러의 답
        nodes tell of now only: F8 goes there
            노드는 현재만 알려 줍니다. F8로 현재로 갑니다
        none: nothing takes its place
            none: 대신할 태스크가 없습니다
        on-failure: replaced after %@ s if it failed
            on-failure: 실패하면 %@초 뒤에 교체됩니다
        any: replaced after %@ s, however it ended
            any: 어떻게 끝나든 %@초 뒤에 교체됩니다
        %@; %@ attempts at most
            %@, 최대 %@회
        %@, counted within %@ s
            %@(%@초 안의 시도만 셈)
        %@; then the job fills its place when another task of it ends
            %@. 그 뒤에는 다른 태스크가 끝날 때 잡이 그 자리를 다시 채웁니다
        %@ has not come up yet
            %@{이} 아직 시작되지 않았습니다
        %@ has done its work and ended well
            %@{이} 할 일을 마치고 정상 종료했습니다
        %@ was stopped by the swarm: it was not wanted any more
            더 필요하지 않아 스웜이 %@{을} 중지했습니다
        %@ was lost with its node %@
            %@{을} 노드 %@{과} 함께 잃었습니다
        %@ never started
            %@{은} 시작된 적이 없습니다
        %@ was killed: it wanted more than its %@ of memory
            %@{이} 강제 종료되었습니다. 메모리 제한 %@{을} 넘었습니다
        %@ was killed: its node had no memory left
            %@{이} 강제 종료되었습니다. 노드에 메모리가 없었습니다
        %@ was stopped: its health check failed
            상태 검사에 실패해 %@{이} 중지되었습니다
        %@ died with exit code %@
            %@{이} 종료 코드 %@{으로} 죽었습니다
        %@ died after %@ with exit code %@
            %@{이} %@ 만에 종료 코드 %@{으로} 죽었습니다
        Swarm waits for its health check to succeed
            스웜이 상태 검사가 성공하기를 기다립니다
        another one takes its place on a node that is left; :node shows what became of it
            남은 노드에서 다른 태스크가 대신합니다. :node로 노드 상태를 볼 수 있습니다
        docker service update --limit-memory %@ %@, or let it take less
            docker service update --limit-memory %@ %@, 또는 메모리를 덜 쓰게 합니다
        limits keep tasks from taking all: docker service update --limit-memory %@ %@
            제한을 두면 메모리를 다 쓰지 못합니다: docker service update --limit-memory %@ %@
        its check's words are below; one that starts slowly needs time: docker service update --health-start-period 60s %@
            검사의 출력은 아래에 있습니다. 느리게 시작하면 시간을 줍니다: docker service update --health-start-period 60s %@
        the image is not to be had on %@: see its name, and docker service update --with-registry-auth %@
            %@에서 이미지를 받을 수 없습니다. 이름을 확인하고 docker service update --with-registry-auth %@{을} 실행합니다
        make that folder on %@, or use a volume
            %@에 그 폴더를 만들거나 볼륨을 씁니다
        its command is not in the image: see --entrypoint and --args
            명령이 이미지에 없습니다. --entrypoint와 --args를 확인합니다
        the error says what is in the way on %@
            %@에서 무엇이 막는지는 오류에 나옵니다
        see the command that it is started with: --entrypoint and --args
            시작 명령을 확인합니다: --entrypoint, --args
        docker kill does this, and a kernel without memory: dmesg on %@ would say so
            docker kill이나 메모리가 없는 커널이 이렇게 합니다. %@의 dmesg에서 확인합니다
        the image may be made for another processor
            다른 프로세서용 이미지일 수 있습니다
        see whether %@ was started anew at that time
            그때 %@{이} 다시 시작되었는지 확인합니다
        its last lines mostly say why
            이유는 대개 마지막 줄에 있습니다
        its terminal went away, or it was told to read its settings anew
            터미널이 사라졌거나 설정을 다시 읽으라는 신호를 받았습니다
        it was interrupted
            중단되었습니다
        it was told to quit
            종료 신호를 받았습니다
        an instruction that this processor does not know
            이 프로세서가 모르는 명령어입니다
        a trap of its own runtime
            자체 런타임의 트랩입니다
        it gave up by itself: a failed check or an uncaught exception
            스스로 포기했습니다. 실패한 검사나 처리되지 않은 예외입니다
        memory that is not there
            없는 메모리에 접근했습니다
        a division by zero or the like
            0으로 나누기 같은 오류입니다
        killed at once, from outside
            밖에서 즉시 강제 종료했습니다
        it reached for memory that is not its own
            자기 것이 아닌 메모리에 접근했습니다
        it wrote to somebody who had gone
            떠난 상대에게 썼습니다
        it was asked to stop, and did
            중지 요청을 받고 끝났습니다
        it ended by itself, without an error
            오류 없이 스스로 끝났습니다
        its command is there and cannot be executed
            명령이 있지만 실행할 수 없습니다
        its command was not found
            명령을 찾을 수 없습니다
        it ended with -1, or its machine stopped under it
            -1로 끝났거나 실행 중에 머신이 멈췄습니다
        Its end
            종료
        Its start
            시작
        the kernel killed it for memory (OOMKilled)
            커널이 메모리 때문에 강제 종료했습니다(OOMKilled)
        Lived
            실행 시간
        %@ ago
            %@ 전
        asking its node …
            노드에 묻는 중 …
        cannot be asked: %@
            물을 수 없습니다: %@
        Before it
            그 전
        Restart policy
            재시작 정책
        After it
            그다음
        Its health check
            상태 검사
        %@, failed %@ times in a row
            %@, 연속 %@회 실패
        exit code %@
            종료 코드 %@
        Its last lines
            마지막 줄
        it wrote nothing
            출력이 없습니다
        """#
}
