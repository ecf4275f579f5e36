// Made by stacks/embed.sh; change the files that it reads.

// swift-format-ignore-file

extension StackTexts {
    static let imagegallery = [
        "stacks/image-gallery/docker-compose.yml": ###"""
# Three services on one overlay network, whose name is independent of the stack name.
version: "3.7"

services:
  accesslog:
    image: diamol/ch09-access-log
    deploy:
      replicas: 3
      resources:
        limits:
          cpus: "0.50"
          memory: 100M
    networks:
      - app-net

  iotd:
    image: diamol/ch09-image-of-the-day
    ports:
      - 8088:80
    deploy:
      replicas: 5
      resources:
        limits:
          cpus: "1"
          memory: 200M
    networks:
      - app-net

  image-gallery:
    image: diamol/ch09-image-gallery
    ports:
      - 80:80
    deploy:
      replicas: 2
      resources:
        limits:
          cpus: "0.75"
          memory: 75M
    networks:
      - app-net

networks:
  app-net:
    name: image-gallery-prod
"""###,
        "stacks/image-gallery/exercise.yml": ###"""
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
"""###,
    ]
}
