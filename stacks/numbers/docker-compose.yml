# The base file for all environments. The other files override it:
#   docker-compose -f numbers/docker-compose.yml -f numbers/prod.yml config > stack.yml
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v1
    networks:
      - app-net

  numbers-web:
    image: diamol/numbers-web:v1
    environment:
      - RngApi__Url=http://numbers-api/rng
    networks:
      - app-net

networks:
  app-net:
