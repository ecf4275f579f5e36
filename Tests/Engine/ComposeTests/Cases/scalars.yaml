services:
  press:
    image: press
    labels: {a: 0644, b: 0x1F, c: 0b11, d: 0o17, e: 08, f: 1_000}
    environment:
      WHOLE: 12
      LONG: 12345678901234567890
      LONGER: 123456789012345678901234567890
      FRACTION: 1.10
      POWER: 1e3
      MILLION: 1000000.0
      SMALL: .00001
      WORD: yes
      OFF: off
      NOTHING: ~
      EMPTY:
      QUOTED: "0644"
      DATE: 2024-01-31
      TIME: 2001-12-14t21:59:43.10-05:00
      NO_DATE: 2024-02-30
      CLOCK: 12:30
      VERSION: 1.2.3
      TAGGED: !!str 7
      OWN: !mine 7
      BASE: !!binary aGVsbG8=
