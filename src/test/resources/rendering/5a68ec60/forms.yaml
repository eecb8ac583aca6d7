exporters:
  debug: {}
processors:
  probe/anchors:
    aliases:
      - a: 1
        b:
          c: 2
      - text
    first:
      a: 1
      b:
        c: 2
    merged:
      a: 1
      b:
        e: 5
    mergedList:
      a: 10
      b:
        c: 2
      d: 4
    scalar: text
    second:
      a: 10
      d: 4
  probe/keys:
    "": 10
    _a: 5
    ～: 12
    "\U0001F680": 13
    "9": 8
    "10": 7
    "404": 14
    B: 2
    ? a-key-of-more-than-128-characters-which-is-the-limit-of-a-simple-key-in-the-canonical-form-and-so-is-written-with-a-question-mark-before-it
    : 16
    'a: b': 11
    a9: 4
    a10: 3
    b: 1
    explicit: 15
    "true": 9
    é: 6
  probe/numbers:
    floats:
      - 1
      - 1.5
      - -0
      - 0.5
      - 5
      - 1000
      - 1.5e-07
      - 1e+21
      - 1e-06
      - 1.23456789125e+08
      - 1.8446744073709552e+19
    integers:
      - 0
      - 0
      - 12
      - 31
      - 15
      - 15
      - 5
      - 1000
      - 9223372036854775807
      - 18446744073709551615
    others:
      - 89
      - "1:30"
      - 1.2.3
      - 0x
      - 1e
      - 30s
  probe/strings:
    escapes:
      - "\a\e\0"
      - "\x7F"
      - "\N"
      -  
      - ' '
      - "\uFEFF"
      - "a\r\nb"
    folded: |
      one line
      another
    indicators:
      - '- a'
      - -a
      - '? a'
      - 'a: b'
      - a:b
      - 'a:'
      - 'a #b'
      - a#b
      - '#a'
      - '*a'
      - '&a'
      - '!a'
      - '|'
      - '>'
      - '%a'
      - '@a'
      - '`a'
      - '[a]'
      - '{a}'
      - a, b
      - '---'
    kept: |+
      first

    leadingSpace: |2
        deeper
      normal
    literal: |
      first
        indented

      last
    long: a plain scalar that is longer than eighty characters, that continues on a second line, and that no writer may fold again at any of its spaces
    onlyNewline: |2+

    quotes:
      - '''a'''
      - '"a"'
      - it's
      - back\slash
    spaces:
      - ' a'
      - 'a '
      - a  b
      - "a\tb"
      - ' '
    stripped: |-
      first
      last
    trailingSpace: "first \nlast"
    unicode:
      - Zürich
      - 東京
      - "\U0001F680"
      - é
  probe/structures:
    empty:
      list: []
      map: {}
      nothing: null
    indentless:
      - a: 1
        b: 2
      - - 3
    nested:
      - - 1
        - - 2
      - []
      - - {}
      - a:
          - b: 1
            c:
              - 3
      - null
  probe/words:
    booleans:
      - true
      - true
      - true
      - false
      - "yes"
      - "No"
      - "on"
      - "OFF"
      - "y"
      - "n"
    nulls:
      - null
      - null
      - null
      - nil
    quoted:
      - "true"
      - "null"
      - "~"
      - ""
      - "12"
      - "1.5"
      - "0x1f"
      - "1e3"
      - ".inf"
      - "2026-03-04"
      - <<
      - =
    tagged:
      - "12"
      - 12
      - 3
      - true
      - null
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: localhost:4317
      http: null
service:
  pipelines:
    logs:
      exporters:
        - debug
      receivers:
        - otlp
