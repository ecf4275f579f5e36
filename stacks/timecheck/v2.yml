# The next version of timecheck.yml. Deploy it over the first to see a rolling update.
version: "3.7"

services:
  timecheck:
    image: diamol/ch12-timecheck:2.0
    deploy:
      replicas: 1
