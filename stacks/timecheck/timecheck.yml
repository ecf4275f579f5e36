# Logs the time every few seconds.
version: "3.7"

services:
  timecheck:
    image: diamol/ch12-timecheck:1.0
    deploy:
      replicas: 1
