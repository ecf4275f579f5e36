# Version 5 of both services, with the setting that fixes the API.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v5
    environment:
      - Broken=false

  numbers-web:
    image: diamol/numbers-web:v5
