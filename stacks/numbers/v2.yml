# Version 2 of both services.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v2

  numbers-web:
    image: diamol/numbers-web:v2
