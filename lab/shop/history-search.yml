# A service that some deployments add to history.yml.
version: "3.8"

services:
  search:
    image: ${REGISTRY}/shop/web:${SEARCH:-1}
    configs: [{source: site, target: /site.conf}]
    stop_grace_period: 1s
