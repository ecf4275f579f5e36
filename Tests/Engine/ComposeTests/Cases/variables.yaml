services:
  press:
    image: "press:${TAG:-1}"
    tty: "${YES}"
    deploy: {replicas: "$SHEETS"}
    networks: [hall]
    environment:
      PLAIN: $INK-text
      BRACED: ${INK}-text
      UNSET: "[$NOBODY-text][${NOBODY}][${NOBODY:-a/b:c}]"
      EMPTY: "[${NONE-x}][${NONE:-x}][${NONE?x}]"
      NESTED: ${NOBODY:-${INK}}
      DOLLARS: $$INK $$$INK
      SIGNS: ${NOBODY-$$a}
      LOWER: $ink
      FORGOTTEN: "$1 and $INK"
      DEMAND: "${INK:?no ink} ${INK?no ink}"
networks:
  hall: {name: "${NOBODY}"}
