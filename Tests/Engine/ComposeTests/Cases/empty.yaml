services: {}
networks: {hall: }
