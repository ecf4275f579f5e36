# An incorrect first attempt at the exercise. The image service is missing, the gallery has a
# different name, and only one service has resource limits. The file still loads and deploys.
version: "3.7"

services:
  accesslog:
    image: diamol/ch09-access-log
    deploy:
      replicas: 3
  nasa-api:
    image: diamol/ch09-image-gallery
    ports:
      - 8030:80
    deploy:
      replicas: 2
      resources:
        limits:
          cpus: "0.50"
          memory: "100M"
