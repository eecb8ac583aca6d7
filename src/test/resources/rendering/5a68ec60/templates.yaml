exporters:
  debug: {}
processors:
  probe/templates:
    actions:
      - b
      - unset <007>
      - 10=10;9=9;Alpha=1;beta=2;zeta=3;
      - empty
      - east@templates
      - "3"
      - ab c d
      - 5
      - "56"
      - '[[ literal ]] \[[^\]]+\] ${env:HOME} $${kept}'
      - |
        zone north
        zone east
        zone south
    arithmetic:
      - - 6
        - -4
        - 4294967296
        - -4
        - -1
      - - ""
        - last
        - true
      - - true
        - true
        - true
        - true
        - false
        - false
    collections:
      - []
      - a: 2
        b:
          - 1
          - c: null
      - - north
        - east
        - south
        - west
      - south 2
      - null
      - - east
      - lector 3 5
    conversions:
      - 7
      - - 8
        - 1
        - 1e-07
        - 4
        - 1e+21
        - true
      - - "12"
        - "true"
        - "0.1"
        - ""
        - '["north","east","south"]'
      - '{"a":{"10":10,"9":9,"Alpha":1,"beta":2,"zeta":3},"f":1e-7,"z":"<&>\u2028"}'
    lookups:
      - "007"
      - no row
      - true
      - - north
        - east
        - south
      - null
      - 7
      - zero
      - "007"
      - ""
    strings:
      - GRÖßE Ǆ àσ i
      - padded
      - "07"
      - 'a::b:: .x.y.'
      - - true
        - false
        - true
      - - ""
        - a
        - ""
        - b
      - 1|2.5|true|x
      - 1 2x3 false
      - |
        a 1
      - '  3.14|7   |00ff|+1|1.234500e+03|1e+21'
      - '"a\"é\n"|   ab|true|1.5|A|U+00E9|101|10|%'
      - q%3Da+b%2F%C3%BC
      - raw\n 97 31 1000 1000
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
