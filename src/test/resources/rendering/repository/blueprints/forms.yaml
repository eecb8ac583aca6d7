# How YAML is read, and how the canonical form writes it.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: forms}
spec:
  extends: root
  config:
    processors:
      probe/numbers:
        integers: [0, -0, +12, 0x1f, 0o17, 017, 0b101, 1_000, 9223372036854775807, 18446744073709551615]
        floats: [1.0, 1.50, -0.0, .5, 5., 1e3, 1.5e-7, 1e21, 0.000001, 123456789.125, 18446744073709551616]
        others: [089, 1:30, 1.2.3, 0x, 1e, 30s]
      probe/words:
        booleans: [true, True, TRUE, false, yes, No, on, OFF, y, n]
        nulls: [null, Null, ~, nil]
        quoted: ["true", "null", "~", "", "12", "1.5", "0x1f", "1e3", ".inf", "2026-03-04", "<<", "="]
        tagged: [!!str 12, !!int "12", !!float 3, !!bool "true", !!null ""]
      probe/strings:
        indicators: ["- a", "-a", "? a", "a: b", "a:b", "a:", "a #b", "a#b", "#a", "*a", "&a", "!a", "|", ">", "%a", "@a", "`a", "[a]", "{a}", "a, b", "---"]
        quotes: ["'a'", '"a"', 'it''s', 'back\slash']
        spaces: [" a", "a ", "a  b", "a\tb", " "]
        escapes: ["\a\e\0", "\x7f", "\u0085", "\u00a0", "\u2028", "\ufeff", "a\r\nb"]
        unicode: [Zürich, 東京, "\U0001F680", "e\u0301"]
        long: a plain scalar that is longer than eighty characters, that continues
          on a second line, and that no writer may fold again at any of its spaces
        literal: |
          first
            indented

          last
        stripped: |-
          first
          last
        kept: |+
          first

        folded: >
          one
          line

          another
        leadingSpace: |2
            deeper
          normal
        trailingSpace: "first \nlast"
        onlyNewline: "\n"
      probe/keys:
        b: 1
        B: 2
        a10: 3
        a9: 4
        _a: 5
        é: 6
        "10": 7
        "9": 8
        "true": 9
        "": 10
        "a: b": 11
        "\uFF5E": 12
        "\U0001F680": 13
        404: 14
        ? explicit
        : 15
        ? a-key-of-more-than-128-characters-which-is-the-limit-of-a-simple-key-in-the-canonical-form-and-so-is-written-with-a-question-mark-before-it
        : 16
      probe/structures:
        empty: {map: {}, list: [], nothing: }
        nested: [ [1, [2] ], [], [{}], {a: [{b: 1, c: [3]}]}, null ]
        indentless:
        - a: 1
          b: 2
        - - 3
      probe/anchors:
        first: &first {a: 1, b: {c: 2}}
        second: &second {a: 10, d: 4}
        scalar: &scalar text
        aliases: [*first, *scalar]
        merged:
          <<: *first
          b: {e: 5}
        mergedList:
          <<: [*second, *first]
