services:
  press:
    image: press
    volumes:
      - /anonymous
      - plates:/plates/
      - plates:/other:nocopy,ro
      - store:/store
      - archive:/archive:rw
      - ./ink/:/ink:ro,rshared
      - ~/paper/:/paper
      - 'C:\type:/type'
      - /var/run/:/run/
      - {type: volume, source: plates, target: /part, volume: {subpath: fine}}
      - {type: bind, source: /spool, target: /spool, consistency: cached, bind: {propagation: rslave}}
      - {type: tmpfs, target: /dust, tmpfs: {size: 4096}}
      - {type: tmpfs, target: /air}
      - {type: cluster, source: "group:fast", target: /fast}
volumes:
  plates:
  store: {name: big-store, driver: nfs, driver_opts: {port: 2049}, labels: {kept: "yes"}}
  archive: {external: true}
