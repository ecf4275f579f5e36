# The update that is in progress when the demo starts. Overrides demo/numbers.yml.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v4

  numbers-web:
    image: diamol/numbers-web:v4
