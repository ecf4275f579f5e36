services:
  press:
    image: press
    ports:
      - "53:53/UDP"
      - 80
      - "127.0.0.1:443:8443"
      - "53:53"
      - "7000-7001:70-71/sctp"
      - "9000-9002:9"
      - {target: 5, published: 80, mode: host, protocol: tcp}
      - {target: 6}
      - "3000-3002"
      - "80:81"
      - 22:22
      - "443:1/udp"
      - "[::1]:444:1"
