# A bad variable stops the database, and every service that needs it crashes.
title:
  en: Everything is red
  ko: 전부 빨간색입니다
about:
  en: Four services crash at once, but only one of them is broken.
  ko: 서비스 네 개가 한꺼번에 죽지만, 고장 난 것은 하나뿐입니다.
kind: trouble
minutes: 5

start:
  nodes: 3
  do:
    - docker network create --driver overlay shop
    - >-
      docker service create --name postgres --network shop --env BUFFERS=128MB alpine sh -c
      'if env | grep -q TB$; then echo "FATAL: could not map anonymous shared memory" >&2; exit 1; fi; exec sleep 30d'
    - wait 10s
    - >-
      docker service create --name api --network shop --env DATABASE_URL=postgres://postgres:5432/shop alpine sh -c
      'while nslookup postgres >/dev/null 2>&1; do sleep 2; done; echo "Error: getaddrinfo ENOTFOUND postgres" >&2; exit 1'
    - >-
      docker service create --name auth --network shop --env DB_HOST=postgres alpine sh -c
      'while nslookup postgres >/dev/null 2>&1; do sleep 2; done; echo "Error: getaddrinfo ENOTFOUND postgres" >&2; exit 1'
    - wait 10s
    - >-
      docker service create --name cart --network shop --env API_URL=http://api:8080 alpine sh -c
      'while nslookup api >/dev/null 2>&1; do sleep 2; done; echo "Error: getaddrinfo ENOTFOUND api" >&2; exit 1'
    - wait 2m
    - docker service update --detach --env-add BUFFERS=4TB postgres
    - wait 1m

steps:
  - name: cause
    text:
      en: |
        "The whole shop is down. `api`, `auth`, `cart` and `postgres` all keep crashing. Should we restart everything?"

        Goal: all four services run again. Change only the service that is broken.
      ko: |
        "쇼핑몰 전체가 멈췄습니다. `api`, `auth`, `cart`, `postgres`가 모두 계속 죽습니다. 전부 재시작해야 할까요?"

        목표: 네 서비스가 모두 다시 실행되어야 합니다. 고장 난 서비스만 바꾸세요.
    goal:
      - service: postgres
        since-begin: changed
        say: {en: the broken service is changed, ko: 고장 난 서비스를 변경}
      - all:
          - {service: postgres, replicas: 1, running: all}
          - {service: postgres, env: {BUFFERS: "*MB"}}
          - {service: api, replicas: 1, running: all}
          - {service: auth, replicas: 1, running: all}
          - {service: cart, replicas: 1, running: all}
        say: {en: all four services are running, ko: 네 서비스 모두 실행 중}
    wrong:
      - when:
          - {service: api, since-begin: changed}
          - not: [{service: postgres, since-begin: changed}]
        say:
          en: The new task of `api` fails in the same way. Find the service that it needs.
          ko: "`api`의 새 태스크도 똑같이 실패합니다. 이 서비스에 필요한 서비스를 찾으세요."
        try:
          - docker service update --detach --force api
          - wait 10s
    hints:
      - en: A service can crash because a service that it needs is down. Find the first failure.
        ko: 필요한 서비스가 멈추면 그 서비스를 쓰는 쪽도 죽을 수 있습니다. 처음 실패한 곳을 찾으세요.
      - en: "Press `F12`. The likely cause comes first, with the change before its failure."
        ko: "`F12`를 누르세요. 유력한 원인이 실패 직전의 변경과 함께 맨 위에 나옵니다."
      - en: "Run `docker service rollback postgres`."
        ko: "`docker service rollback postgres`를 실행하세요."
    solution:
      docker:
        - docker service rollback --detach postgres
      keys:
        - ":rollback postgres<enter>"
        - <enter>
    explanation:
      en: |
        An update set `BUFFERS` to 4TB, so `postgres` could not start. The name of a service without a running task does
        not resolve, so `api` and `auth` crashed, and then `cart`. Swarm restarts them, so they recover without help.

        `F12`, `skep status` and `skep why` show this chain. skep finds it in host names, such as the one in
        `DATABASE_URL`.
      ko: |
        업데이트가 `BUFFERS`를 4TB로 바꿔서 `postgres`가 시작하지 못했습니다. 실행 중인 태스크가 없는 서비스의 이름은
        조회되지 않으므로 `api`와 `auth`가 죽고, 이어서 `cart`도 죽었습니다. 스웜이 재시작하므로 이들은 저절로 복구됩니다.

        `F12`, `skep status`, `skep why`가 이 연쇄를 보여 줍니다. skep은 `DATABASE_URL` 같은 곳의 호스트 이름에서 연쇄를
        찾습니다.

question:
  text:
    en: You scale `postgres` to 0 for maintenance. Which services crash?
    ko: 점검을 위해 `postgres`를 0개로 줄입니다. 어떤 서비스가 죽을까요?
  answers:
    - text: {en: Only api and auth, ko: api와 auth만}
      reply:
        en: They crash first, but `cart` needs `api`.
        ko: 이 둘이 먼저 죽지만, `cart`에는 `api`가 필요합니다.
    - text: {en: "api, auth and cart", ko: "api, auth, cart"}
      right: true
      reply:
        en: An outage also reaches the services that use the database indirectly.
        ko: 장애는 데이터베이스를 간접적으로 쓰는 서비스에도 번집니다.
  then:
    - docker service scale --detach postgres=0
  outcome:
    - {service: postgres, running: 0}
    - {service: cart, running: 0}
  explanation:
    en: Before a scale to 0, a drain or a removal, skep names the services that it knows to use the affected one.
    ko: 0으로 스케일하거나 드레인하거나 삭제하기 전에 skep은 그 서비스를 쓰는 것으로 알려진 서비스를 알려 줍니다.
