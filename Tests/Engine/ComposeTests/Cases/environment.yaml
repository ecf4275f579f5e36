services:
  press:
    image: press
    env_file: [press.env, ./more.env]
    environment: [INK, PAPER=, GLUE, "STRING=a=b"]
  desk:
    image: desk
    env_file: press.env
    environment: {SHEETS: 7, INK: "", LAMP: }
