# An update that fails and is rolled back. Overrides demo/numbers.yml.
version: "3.7"

services:
  numbers-api:
    image: diamol/numbers-api:v5
