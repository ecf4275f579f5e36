services:
  press:
    image: press
    networks:
      hall: {aliases: [press-1], driver_opts: {speed: 9}}
      street:
      old:
    secrets:
      - {source: key, target: spare, uid: "5", gid: "6", mode: 0400}
      - vault
    configs: [{source: site, target: /etc/site.conf}, rules]
    credential_spec: {config: rules}
  desk:
    image: desk
    networks: [host]
networks:
  hall: {attachable: true, internal: true, driver_opts: {}, labels: [floor=2], ipam: {driver: other, config: [{subnet: 10.9.0.0/16}]}}
  street: {external: true, driver: ignored}
  old: {external: {name: older}}
  host: {external: true}
  unused: {driver: bridge}
secrets:
  key: {file: ./site.conf, name: "master-key", labels: {lock: front}}
  vault: {driver: safe, driver_opts: {slot: 4}, template_driver: golang}
  elsewhere: {external: true}
configs:
  site: {file: site.conf, template_driver: golang}
  rules: {external: true}
