services:
  folded:
    image: press
    command: >
      print --colour "deep blue"
      --sheets 5
      # not this
      'it''s' a#b ""
  literal:
    image: press
    entrypoint: |
      sh -c "echo \"one\" \\ $$TWO"
      next\ word
    command: []
  tested:
    image: press
    healthcheck:
      test: |
        curl -f http://localhost/ || exit 1
