import Testing

@testable import PortBalancing

@Suite struct PortHolderTests {
    /// Sample output from Linux 6.12.
    private let table = """
          sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
           0: 0100007F:1F90 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 4711 1 0000000000000000 100 0 0 10 0
           1: 0100007F:1F90 0100007F:A2C4 01 00000000:00000000 00:00000000 00000000     0        0 4712 1 0000000000000000 20 4 30 10 -1
           2: 00000000:0050 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 4713 1 0000000000000000 100 0 0 10 0
        """

    @Test func `only a listening socket holds a port`() {
        #expect(PortHolder.sockets(listeningOn: ListeningPort(8_080), in: table) == ["4711"])
        #expect(PortHolder.sockets(listeningOn: ListeningPort(80), in: table) == ["4713"])
        #expect(PortHolder.sockets(listeningOn: ListeningPort(81), in: table) == [])
    }
}
