# Version 5 of the API fails after a few requests, so an update to it must be rolled back.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v5

  numbers-web:
    image: diamol/numbers-web:v5
