# The cases of scripts/bench/steps.
#   add        the entries for "myrctl add", each with its parameters
#   baseline   operators of the receiver, and processors in their order, with the same result on these lines
#   removes    the kinds of planted values that must not arrive; all others must
#   parses     whether the records arrive with fields and a severity
#   drops      whether health checks are dropped
#   copies     compares the steps with and without the pipeline logs/copy-for-retry, which the other cases omit
#   contents   compares the steps with and without selfTelemetry.contents, with this value of oneIn
#   perSecond  writes the lines at this rate
- {name: contents-text, group: contents, contents: 10, perSecond: 1000}
- {name: contents-map, group: contents, contents: 10, perSecond: 1000, add: [[parse-json]], parses: true}
- {name: contents-map-100, group: contents, contents: 100, perSecond: 1000, add: [[parse-json]], parses: true}
- {name: copy, group: copies, copies: true}
- {name: copy-parse-mask, group: copies, copies: true, add: [[parse-json], [mask]], removes: [SECRET], parses: true}
- {name: none, group: goals}
- name: mask
  group: goals
  add: [[mask]]
  removes: [SECRET]
  baseline: &secrets
    processors:
      transform:
        error_mode: silent
        log_statements:
          - set(log.cache["t"], ToLowerCase(log.body))
          - >-
            replace_pattern(log.body, "(?i)((?:passw(?:or)?d|secret|token|api.?key|authorization|cookie)\"?\\s*[=:]\\s*\"?|bearer\\s+)[^\\s\"]+", "$1****")
            where IsMatch(log.cache["t"], "passw") or IsMatch(log.cache["t"], "secret") or IsMatch(log.cache["t"], "token")
            or IsMatch(log.cache["t"], "api.?key") or IsMatch(log.cache["t"], "authorization") or IsMatch(log.cache["t"], "cookie")
            or IsMatch(log.cache["t"], "bearer")
- name: parse-json
  group: goals
  add: [[parse-json]]
  parses: true
  baseline:
    operators: &parser
      - {type: json_parser, parse_to: body, parse_ints: true, severity: {parse_from: body.level}}
- name: parse-drop-mask
  group: goals
  add: [[parse-json], [drop-logs-by-field, field=http.path, value=/health], [mask]]
  removes: [SECRET]
  parses: true
  drops: true
  baseline:
    operators: *parser
    processors:
      filter: &health
        error_mode: ignore
        log_conditions: ['log.body["http"]["path"] == "/health"']
      transform:
        error_mode: silent
        log_statements:
          - set(log.body["password"], "****") where log.body["password"] != nil
          - set(log.cache["t"], ToLowerCase(log.body["msg"]))
          - >-
            replace_pattern(log.body["msg"], "(?i)((?:passw(?:or)?d|secret|token|api.?key|authorization|cookie)\\s*[=:]\\s*|bearer\\s+)\\S+", "$1****")
            where IsMatch(log.cache["t"], "passw") or IsMatch(log.cache["t"], "secret") or IsMatch(log.cache["t"], "token")
            or IsMatch(log.cache["t"], "api.?key") or IsMatch(log.cache["t"], "authorization") or IsMatch(log.cache["t"], "cookie")
            or IsMatch(log.cache["t"], "bearer")
- name: parse-drop-mask-field
  group: goals
  add: [[parse-json], [drop-logs-by-field, field=http.path, value=/health], [mask-field, field=client_ip]]
  removes: [IPV4]
  parses: true
  drops: true
  baseline:
    operators: *parser
    processors:
      filter: *health
      transform:
        error_mode: silent
        log_statements: ['set(log.body["client_ip"], "****") where log.body["client_ip"] != nil']
- {name: remove-secrets, group: goals, add: [[remove-secrets]], removes: [SECRET], baseline: *secrets}
- {name: emails, group: choices, add: [[mask, find=emails]], removes: [EMAIL]}
- {name: cards, group: choices, add: [[mask, find=cards]], removes: [CARD]}
- {name: ipv4, group: choices, add: [[mask, find=ipv4]], removes: [IPV4]}
- {name: ipv6, group: choices, add: [[mask, find=ipv6]], removes: [IPV6]}
- {name: fields, group: choices, add: [[mask, find=, fields=card.holder]], removes: [HOLDER]}
- {name: patterns, group: choices, add: [[mask, find=, 'patterns=ORD-\d+']], removes: [ORDER]}
- {name: secrets-and-patterns, group: choices, add: [[mask, 'patterns=ORD-\d+']], removes: [SECRET, ORDER]}
