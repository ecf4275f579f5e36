# Version 3 of both services.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v3

  numbers-web:
    image: diamol/numbers-web:v3
