# The SHA-256 for each set of arguments, then the configuration for the first.
# a6265827768d4e19d90333ee79f4264fe6afe8774dd020a1360a8849a1e2aabf {}
# 4846ee934b2d9994bb07591b0682ff795d61b8827ea9d61b8f8f858663de9ad5 {"find":["emails"]}
# 38d6de5fdccec2e0efc3970a361348486d39bba37f284bf0d30be7195d80e942 {"find":["secrets","emails","cards","ipv4","ipv6"]}
# 4d0c878803282dfa45e7eeea7c825073d645c510ca88756a3c72fd63b40beffd {"fields":["pin","a.b.c"]}
# 56dc878a57d1f583a52a73a6f47ee05f08143d7ebbd6b6f73d1ee3b9cae3faab {"patterns":["a\\d+","b"]}
# 7f31f51d010af4f9fa068e03f39704527c72da12aa56d210b1849cb9f72a58d7 {"metrics":true}
exporters:
  nop: {}
processors:
  batch: {}
  transform/mask:
    error_mode: silent
    log_statements:
      - context: resource
        statements:
          - set(resource.cache["lower"], ToLowerCase(Concat([resource.attributes], " ")))
          - set(resource.cache["flat"]["x"], [resource.attributes]) where resource.cache["lower"] == nil
          - flatten(resource.cache["flat"]) where resource.cache["lower"] == nil
          - set(resource.cache["lower"], ToLowerCase(ToKeyValueString(resource.cache["flat"]))) where resource.cache["lower"] == nil
          - set(resource.cache["values"], [resource.attributes]) where false or resource.cache["lower"] == nil or Index(resource.cache["lower"], "passw") >= 0 or Index(resource.cache["lower"], "passphrase") >= 0 or Index(resource.cache["lower"], "secret") >= 0 or Index(resource.cache["lower"], "token") >= 0 or Index(resource.cache["lower"], "pwd") >= 0 or Index(resource.cache["lower"], "_pass") >= 0 or IsMatch(resource.cache["lower"], "api.?key") or IsMatch(resource.cache["lower"], "access.?key") or IsMatch(resource.cache["lower"], "private.?key") or Index(resource.cache["lower"], "authorization") >= 0 or Index(resource.cache["lower"], "cookie") >= 0 or Index(resource.cache["lower"], "credential") >= 0 or IsMatch(resource.cache["lower"], "://[^ ]*@") or IsMatch(resource.cache["lower"], ":\\\\+/") or Index(resource.cache["lower"], "bearer") >= 0 or IsMatch(resource.cache["lower"], "akia\\w{16}") or IsMatch(resource.cache["lower"], "asia\\w{16}") or Index(resource.cache["lower"], "eyj") >= 0
          - set(resource.cache["text"], Concat([resource.cache["values"], resource.cache["line"], "\"\""], "\uFDD2")) where resource.cache["values"] != nil
          - replace_pattern(resource.cache["text"], "((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[^\"\\\\]*|(?i:token|_pass|_pwd)|[Pp]wd)\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"")
          - replace_pattern(resource.cache["text"], "([,[]\\s*\"--?[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)\"\\s*,\\s*)\"(?:[^\"\\\\]|\\\\.)+\"", "$1\"\uFDD0\"")
          - replace_pattern(resource.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(resource.cache["pieces"]["x"], ParseJSON(Concat(["[", resource.cache["text"], "0]"], ""))) where resource.cache["text"] != nil
          - flatten(resource.cache["pieces"], "", 1) where resource.cache["pieces"] != nil and Len(resource.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(resource.cache["pieces"], "value", "(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?:[^\"\\\\-]|\\\\+[^\"\\\\]|-[^\"-])+", "$1\uFDD0") where resource.cache["pieces"] != nil
          - replace_all_patterns(resource.cache["pieces"], "value", "(:\\\\*/\\\\*/[^\\s/:\"]*:)(?:\\d*[^\\s/\"\\d\\\\][^\\s\"]*|[^\\s/\"]+)@", "$1\uFDD0@") where resource.cache["pieces"] != nil
          - 'replace_all_patterns(resource.cache["pieces"], "value", "((?i:authorization|cookie): *)[^\\s\"''\\\\](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|\\\\*\"\\w|[^\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*|([?&][\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)=)[^\\s&\"''\\\\](?:[^\\s&\"\\\\]|\\\\*\"\\w)*", "$1$2\uFDD0") where resource.cache["pieces"] != nil'
          - replace_all_patterns(resource.cache["pieces"], "value", "((?i:authorization)=)[a-zA-Z][\\w-]* +[^\\s=\"\\\\]+=*([\\s,\\]}\"\\\\]|$)|((?i:cookie)=)[^\\s\"'\\\\](?:(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*; )+(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+", "$1$3\uFDD0$2") where resource.cache["pieces"] != nil
          - 'replace_all_patterns(resource.cache["pieces"], "value", "(\\(b?''[\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)'', ?b?''|(?i:password) '')[^'']+('')|((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:\\\\+x22|%22|&quot;)(?::|%3[Aa])(?: |%20)?(?:\\\\+x22|%22|&quot;))(?:[^\"\\\\]|\\\\+[^\"\\\\])+?(\\\\+x22|%22|&quot;|\\\\*\"|$)", "$1$3\uFDD0$2$4") where resource.cache["pieces"] != nil'
          - 'replace_all_patterns(resource.cache["pieces"], "value", "((?:^|\\W|\\\\[nrt])-[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?: +|(?:\\\\*\"|'')?\\s*,\\s*))(?:('')[^'']+|(\\\\*\")[^\\s\",\\]}](?:[^\"\\\\]|\\\\+[^\"\\\\])*|[^\\s\"''\\\\-](?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)", "$1$2$3\uFDD0") where resource.cache["pieces"] != nil'
          - 'replace_all_patterns(resource.cache["pieces"], "value", "(\\.(?:java|kt|scala|go|py|rb|rs|[jt]s|php|c|cpp))(:\\d)|(Exception|/etc/passwd)(: )", "$1$3\uFDD3$2$4") where resource.cache["pieces"] != nil'
          - 'replace_all_patterns(resource.cache["pieces"], "value", "((?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:(\\]?(?:\\\\*\"|'')?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\.)(?:[^\"\\\\]|\\\\.)*|(\\\\\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*|(\\\\{3,}\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\+[^\"\\\\])(?:[^\"\\\\]|\\\\+[^\"\\\\])*|('')(?:[^''\\\\]|\\\\.)+)|(\\]?''?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(?i:basic|bearer|negotiate|token) +(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+|\\w*[({\\x5b](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|[^])}\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*|[|>][+-]?(?:\\r?\\n[ \\t]+[^\\r\\n]*)+|(?:[^\\s\"''\\\\\\x{FDD0}]|\\\\+[^\\s\"\\\\])(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)|((\\\\*\")\\s*:\\s*)-?\\d[^\\s\"\\\\,\\]}]*|((\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))|((\\\\+\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\]|[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\])*[]}])*[]}]|[{[](?:[^\"\\\\]|\\\\.)*)|((?: [\\w:]+=[^<>]*)?>)[^<]+(</))", "$1$2$3$4$5$6$7$8$9$10$11$12$13$14\uFDD0$9$11$13$15") where resource.cache["pieces"] != nil'
          - replace_all_patterns(resource.cache["pieces"], "value", "\\x{FDD3}", "") where resource.cache["pieces"] != nil
          - replace_all_patterns(resource.cache["pieces"], "value", "((?i:bearer)(?:\\s+|%20|\\\\+t))[\\w.~+/=%-]{8,}|(?:AKIA|ASIA)[\\dA-Z]{16}\\b|eyJ[\\w-]{8,}\\.[\\w-]{8,}\\.[\\w-]*", "$1\uFDD0") where resource.cache["pieces"] != nil
          - replace_all_patterns(resource.cache["pieces"], "value", "(?:)", "\uFDD0\uFDD3") where false and resource.cache["pieces"] != nil
          - set(resource.cache["masked"], String(Values(resource.cache["pieces"]))) where resource.cache["pieces"]["x.0"] != nil
          - keep_keys(resource.cache, []) where resource.cache["masked"] != nil and not IsMatch(resource.cache["masked"], "\\x{FDD0}")
          - replace_pattern(resource.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3")
          - replace_pattern(resource.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where false
          - replace_pattern(resource.cache["masked"], "\\x{FDD3}", "") where false
          - set(resource.cache["parts"], Split(resource.cache["masked"], "\uFDD2")) where resource.cache["masked"] != nil
          - replace_pattern(resource.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")
          - set(resource.cache["marked"], ParseJSON(resource.cache["parts"][0])) where resource.cache["parts"] != nil and Len(resource.cache["parts"]) == 3
          - replace_pattern(resource.cache["parts"][0], "\\x{FDD0}", "****")
          - set(resource.cache["result"], ParseJSON(resource.cache["parts"][0])) where resource.cache["marked"] != nil
          - set(resource.cache["top"], resource.cache["marked"][0]) where IsMatch(resource.cache["marked"][0], "\\x{FDD0}")
          - replace_all_patterns(resource.cache["top"], "key", "^", "\uFDD1") where resource.cache["top"] != nil
          - set(resource.cache["same"], Concat([TrimSuffix(String(resource.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where resource.cache["top"] != nil
          - replace_pattern(resource.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")
          - set(resource.cache["same"], ParseJSON(resource.cache["same"])) where resource.cache["same"] != nil
          - merge_maps(resource.cache["same"], resource.attributes, "update") where resource.cache["same"] != nil
          - merge_maps(resource.cache["result"][0], resource.cache["same"], "update") where resource.cache["same"] != nil
          - set(resource.cache["result"][0]["myriarch.source"], resource.attributes["myriarch.source"]) where resource.cache["top"] != nil and resource.attributes["myriarch.source"] != nil
          - set(resource.attributes, resource.cache["result"][0]) where resource.cache["top"] != nil and resource.cache["result"] != nil
          - keep_keys(resource.attributes, ["myriarch.source"]) where resource.cache["values"] != nil and resource.cache["result"] == nil
          - set(resource.attributes["myriarch.withheld"], true) where resource.cache["values"] != nil and resource.cache["result"] == nil
      - context: scope
        statements:
          - set(scope.cache["lower"], ToLowerCase(Concat([scope.attributes], " ")))
          - set(scope.cache["flat"]["x"], [scope.attributes]) where scope.cache["lower"] == nil
          - flatten(scope.cache["flat"]) where scope.cache["lower"] == nil
          - set(scope.cache["lower"], ToLowerCase(ToKeyValueString(scope.cache["flat"]))) where scope.cache["lower"] == nil
          - set(scope.cache["values"], [scope.attributes]) where false or scope.cache["lower"] == nil or Index(scope.cache["lower"], "passw") >= 0 or Index(scope.cache["lower"], "passphrase") >= 0 or Index(scope.cache["lower"], "secret") >= 0 or Index(scope.cache["lower"], "token") >= 0 or Index(scope.cache["lower"], "pwd") >= 0 or Index(scope.cache["lower"], "_pass") >= 0 or IsMatch(scope.cache["lower"], "api.?key") or IsMatch(scope.cache["lower"], "access.?key") or IsMatch(scope.cache["lower"], "private.?key") or Index(scope.cache["lower"], "authorization") >= 0 or Index(scope.cache["lower"], "cookie") >= 0 or Index(scope.cache["lower"], "credential") >= 0 or IsMatch(scope.cache["lower"], "://[^ ]*@") or IsMatch(scope.cache["lower"], ":\\\\+/") or Index(scope.cache["lower"], "bearer") >= 0 or IsMatch(scope.cache["lower"], "akia\\w{16}") or IsMatch(scope.cache["lower"], "asia\\w{16}") or Index(scope.cache["lower"], "eyj") >= 0
          - set(scope.cache["text"], Concat([scope.cache["values"], scope.cache["line"], "\"\""], "\uFDD2")) where scope.cache["values"] != nil
          - replace_pattern(scope.cache["text"], "((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[^\"\\\\]*|(?i:token|_pass|_pwd)|[Pp]wd)\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"")
          - replace_pattern(scope.cache["text"], "([,[]\\s*\"--?[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)\"\\s*,\\s*)\"(?:[^\"\\\\]|\\\\.)+\"", "$1\"\uFDD0\"")
          - replace_pattern(scope.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(scope.cache["pieces"]["x"], ParseJSON(Concat(["[", scope.cache["text"], "0]"], ""))) where scope.cache["text"] != nil
          - flatten(scope.cache["pieces"], "", 1) where scope.cache["pieces"] != nil and Len(scope.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(scope.cache["pieces"], "value", "(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?:[^\"\\\\-]|\\\\+[^\"\\\\]|-[^\"-])+", "$1\uFDD0") where scope.cache["pieces"] != nil
          - replace_all_patterns(scope.cache["pieces"], "value", "(:\\\\*/\\\\*/[^\\s/:\"]*:)(?:\\d*[^\\s/\"\\d\\\\][^\\s\"]*|[^\\s/\"]+)@", "$1\uFDD0@") where scope.cache["pieces"] != nil
          - 'replace_all_patterns(scope.cache["pieces"], "value", "((?i:authorization|cookie): *)[^\\s\"''\\\\](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|\\\\*\"\\w|[^\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*|([?&][\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)=)[^\\s&\"''\\\\](?:[^\\s&\"\\\\]|\\\\*\"\\w)*", "$1$2\uFDD0") where scope.cache["pieces"] != nil'
          - replace_all_patterns(scope.cache["pieces"], "value", "((?i:authorization)=)[a-zA-Z][\\w-]* +[^\\s=\"\\\\]+=*([\\s,\\]}\"\\\\]|$)|((?i:cookie)=)[^\\s\"'\\\\](?:(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*; )+(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+", "$1$3\uFDD0$2") where scope.cache["pieces"] != nil
          - 'replace_all_patterns(scope.cache["pieces"], "value", "(\\(b?''[\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)'', ?b?''|(?i:password) '')[^'']+('')|((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:\\\\+x22|%22|&quot;)(?::|%3[Aa])(?: |%20)?(?:\\\\+x22|%22|&quot;))(?:[^\"\\\\]|\\\\+[^\"\\\\])+?(\\\\+x22|%22|&quot;|\\\\*\"|$)", "$1$3\uFDD0$2$4") where scope.cache["pieces"] != nil'
          - 'replace_all_patterns(scope.cache["pieces"], "value", "((?:^|\\W|\\\\[nrt])-[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?: +|(?:\\\\*\"|'')?\\s*,\\s*))(?:('')[^'']+|(\\\\*\")[^\\s\",\\]}](?:[^\"\\\\]|\\\\+[^\"\\\\])*|[^\\s\"''\\\\-](?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)", "$1$2$3\uFDD0") where scope.cache["pieces"] != nil'
          - 'replace_all_patterns(scope.cache["pieces"], "value", "(\\.(?:java|kt|scala|go|py|rb|rs|[jt]s|php|c|cpp))(:\\d)|(Exception|/etc/passwd)(: )", "$1$3\uFDD3$2$4") where scope.cache["pieces"] != nil'
          - 'replace_all_patterns(scope.cache["pieces"], "value", "((?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:(\\]?(?:\\\\*\"|'')?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\.)(?:[^\"\\\\]|\\\\.)*|(\\\\\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*|(\\\\{3,}\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\+[^\"\\\\])(?:[^\"\\\\]|\\\\+[^\"\\\\])*|('')(?:[^''\\\\]|\\\\.)+)|(\\]?''?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(?i:basic|bearer|negotiate|token) +(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+|\\w*[({\\x5b](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|[^])}\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*|[|>][+-]?(?:\\r?\\n[ \\t]+[^\\r\\n]*)+|(?:[^\\s\"''\\\\\\x{FDD0}]|\\\\+[^\\s\"\\\\])(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)|((\\\\*\")\\s*:\\s*)-?\\d[^\\s\"\\\\,\\]}]*|((\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))|((\\\\+\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\]|[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\])*[]}])*[]}]|[{[](?:[^\"\\\\]|\\\\.)*)|((?: [\\w:]+=[^<>]*)?>)[^<]+(</))", "$1$2$3$4$5$6$7$8$9$10$11$12$13$14\uFDD0$9$11$13$15") where scope.cache["pieces"] != nil'
          - replace_all_patterns(scope.cache["pieces"], "value", "\\x{FDD3}", "") where scope.cache["pieces"] != nil
          - replace_all_patterns(scope.cache["pieces"], "value", "((?i:bearer)(?:\\s+|%20|\\\\+t))[\\w.~+/=%-]{8,}|(?:AKIA|ASIA)[\\dA-Z]{16}\\b|eyJ[\\w-]{8,}\\.[\\w-]{8,}\\.[\\w-]*", "$1\uFDD0") where scope.cache["pieces"] != nil
          - replace_all_patterns(scope.cache["pieces"], "value", "(?:)", "\uFDD0\uFDD3") where false and scope.cache["pieces"] != nil
          - set(scope.cache["masked"], String(Values(scope.cache["pieces"]))) where scope.cache["pieces"]["x.0"] != nil
          - keep_keys(scope.cache, []) where scope.cache["masked"] != nil and not IsMatch(scope.cache["masked"], "\\x{FDD0}")
          - replace_pattern(scope.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3")
          - replace_pattern(scope.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where false
          - replace_pattern(scope.cache["masked"], "\\x{FDD3}", "") where false
          - set(scope.cache["parts"], Split(scope.cache["masked"], "\uFDD2")) where scope.cache["masked"] != nil
          - replace_pattern(scope.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")
          - set(scope.cache["marked"], ParseJSON(scope.cache["parts"][0])) where scope.cache["parts"] != nil and Len(scope.cache["parts"]) == 3
          - replace_pattern(scope.cache["parts"][0], "\\x{FDD0}", "****")
          - set(scope.cache["result"], ParseJSON(scope.cache["parts"][0])) where scope.cache["marked"] != nil
          - set(scope.cache["top"], scope.cache["marked"][0]) where IsMatch(scope.cache["marked"][0], "\\x{FDD0}")
          - replace_all_patterns(scope.cache["top"], "key", "^", "\uFDD1") where scope.cache["top"] != nil
          - set(scope.cache["same"], Concat([TrimSuffix(String(scope.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where scope.cache["top"] != nil
          - replace_pattern(scope.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")
          - set(scope.cache["same"], ParseJSON(scope.cache["same"])) where scope.cache["same"] != nil
          - merge_maps(scope.cache["same"], scope.attributes, "update") where scope.cache["same"] != nil
          - merge_maps(scope.cache["result"][0], scope.cache["same"], "update") where scope.cache["same"] != nil
          - set(scope.attributes, scope.cache["result"][0]) where scope.cache["top"] != nil and scope.cache["result"] != nil
          - keep_keys(scope.attributes, ["myriarch.source"]) where scope.cache["values"] != nil and scope.cache["result"] == nil
          - set(scope.attributes["myriarch.withheld"], true) where scope.cache["values"] != nil and scope.cache["result"] == nil
      - context: log
        statements:
          - set(log.cache["lower"], ToLowerCase(Concat([log.attributes, log.body, log.event_name, log.severity_text], " ")))
          - set(log.cache["flat"]["x"], [log.attributes, log.body, log.event_name, log.severity_text]) where log.cache["lower"] == nil
          - flatten(log.cache["flat"]) where log.cache["lower"] == nil
          - set(log.cache["lower"], ToLowerCase(ToKeyValueString(log.cache["flat"]))) where log.cache["lower"] == nil
          - set(log.attributes["myriarch.search"], true) where false or log.cache["lower"] == nil or Index(log.cache["lower"], "passw") >= 0 or Index(log.cache["lower"], "passphrase") >= 0 or Index(log.cache["lower"], "secret") >= 0 or Index(log.cache["lower"], "token") >= 0 or Index(log.cache["lower"], "pwd") >= 0 or Index(log.cache["lower"], "_pass") >= 0 or IsMatch(log.cache["lower"], "api.?key") or IsMatch(log.cache["lower"], "access.?key") or IsMatch(log.cache["lower"], "private.?key") or Index(log.cache["lower"], "authorization") >= 0 or Index(log.cache["lower"], "cookie") >= 0 or Index(log.cache["lower"], "credential") >= 0 or IsMatch(log.cache["lower"], "://[^ ]*@") or IsMatch(log.cache["lower"], ":\\\\+/") or Index(log.cache["lower"], "bearer") >= 0 or IsMatch(log.cache["lower"], "akia\\w{16}") or IsMatch(log.cache["lower"], "asia\\w{16}") or Index(log.cache["lower"], "eyj") >= 0
      - conditions:
          - log.attributes["myriarch.search"] != nil
        context: log
        statements:
          - delete_key(log.attributes, "myriarch.search")
          - set(log.cache["values"], [log.attributes, log.body, log.event_name, log.severity_text])
          - set(log.cache["lineAt"], 1) where IsString(log.cache["values"][1]) and IsMatch(log.cache["values"][1], "^\\s*[{[]") and Len(ParseJSON(log.cache["values"][1])) > 0
          - set(log.cache["line"], log.cache["values"][log.cache["lineAt"]]) where log.cache["lineAt"] != nil
          - set(log.cache["values"][log.cache["lineAt"]], false) where log.cache["line"] != nil
          - set(log.cache["text"], Concat([log.cache["values"], log.cache["line"], "\"\""], "\uFDD2")) where log.cache["values"] != nil
          - replace_pattern(log.cache["text"], "((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[^\"\\\\]*|(?i:token|_pass|_pwd)|[Pp]wd)\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"")
          - replace_pattern(log.cache["text"], "([,[]\\s*\"--?[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)\"\\s*,\\s*)\"(?:[^\"\\\\]|\\\\.)+\"", "$1\"\uFDD0\"")
          - replace_pattern(log.cache["text"], "[\\t\\r\\n]", " ")
          - replace_pattern(log.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(log.cache["pieces"]["x"], ParseJSON(Concat(["[", log.cache["text"], "0]"], ""))) where log.cache["text"] != nil
          - flatten(log.cache["pieces"], "", 1) where log.cache["pieces"] != nil and Len(log.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(log.cache["pieces"], "value", "(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?:[^\"\\\\-]|\\\\+[^\"\\\\]|-[^\"-])+", "$1\uFDD0") where log.cache["pieces"] != nil
          - replace_all_patterns(log.cache["pieces"], "value", "(:\\\\*/\\\\*/[^\\s/:\"]*:)(?:\\d*[^\\s/\"\\d\\\\][^\\s\"]*|[^\\s/\"]+)@", "$1\uFDD0@") where log.cache["pieces"] != nil
          - 'replace_all_patterns(log.cache["pieces"], "value", "((?i:authorization|cookie): *)[^\\s\"''\\\\](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|\\\\*\"\\w|[^\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*|([?&][\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)=)[^\\s&\"''\\\\](?:[^\\s&\"\\\\]|\\\\*\"\\w)*", "$1$2\uFDD0") where log.cache["pieces"] != nil'
          - replace_all_patterns(log.cache["pieces"], "value", "((?i:authorization)=)[a-zA-Z][\\w-]* +[^\\s=\"\\\\]+=*([\\s,\\]}\"\\\\]|$)|((?i:cookie)=)[^\\s\"'\\\\](?:(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*; )+(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+", "$1$3\uFDD0$2") where log.cache["pieces"] != nil
          - 'replace_all_patterns(log.cache["pieces"], "value", "(\\(b?''[\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)'', ?b?''|(?i:password) '')[^'']+('')|((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:\\\\+x22|%22|&quot;)(?::|%3[Aa])(?: |%20)?(?:\\\\+x22|%22|&quot;))(?:[^\"\\\\]|\\\\+[^\"\\\\])+?(\\\\+x22|%22|&quot;|\\\\*\"|$)", "$1$3\uFDD0$2$4") where log.cache["pieces"] != nil'
          - 'replace_all_patterns(log.cache["pieces"], "value", "((?:^|\\W|\\\\[nrt])-[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?: +|(?:\\\\*\"|'')?\\s*,\\s*))(?:('')[^'']+|(\\\\*\")[^\\s\",\\]}](?:[^\"\\\\]|\\\\+[^\"\\\\])*|[^\\s\"''\\\\-](?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)", "$1$2$3\uFDD0") where log.cache["pieces"] != nil'
          - 'replace_all_patterns(log.cache["pieces"], "value", "(\\.(?:java|kt|scala|go|py|rb|rs|[jt]s|php|c|cpp))(:\\d)|(Exception|/etc/passwd)(: )", "$1$3\uFDD3$2$4") where log.cache["pieces"] != nil'
          - 'replace_all_patterns(log.cache["pieces"], "value", "((?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:(\\]?(?:\\\\*\"|'')?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\.)(?:[^\"\\\\]|\\\\.)*|(\\\\\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*|(\\\\{3,}\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\+[^\"\\\\])(?:[^\"\\\\]|\\\\+[^\"\\\\])*|('')(?:[^''\\\\]|\\\\.)+)|(\\]?''?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(?i:basic|bearer|negotiate|token) +(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+|\\w*[({\\x5b](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|[^])}\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*|[|>][+-]?(?:\\r?\\n[ \\t]+[^\\r\\n]*)+|(?:[^\\s\"''\\\\\\x{FDD0}]|\\\\+[^\\s\"\\\\])(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)|((\\\\*\")\\s*:\\s*)-?\\d[^\\s\"\\\\,\\]}]*|((\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))|((\\\\+\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\]|[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\])*[]}])*[]}]|[{[](?:[^\"\\\\]|\\\\.)*)|((?: [\\w:]+=[^<>]*)?>)[^<]+(</))", "$1$2$3$4$5$6$7$8$9$10$11$12$13$14\uFDD0$9$11$13$15") where log.cache["pieces"] != nil'
          - replace_all_patterns(log.cache["pieces"], "value", "\\x{FDD3}", "") where log.cache["pieces"] != nil
          - replace_all_patterns(log.cache["pieces"], "value", "((?i:bearer)(?:\\s+|%20|\\\\+t))[\\w.~+/=%-]{8,}|(?:AKIA|ASIA)[\\dA-Z]{16}\\b|eyJ[\\w-]{8,}\\.[\\w-]{8,}\\.[\\w-]*", "$1\uFDD0") where log.cache["pieces"] != nil
          - replace_all_patterns(log.cache["pieces"], "value", "(?:)", "\uFDD0\uFDD3") where false and log.cache["pieces"] != nil
          - set(log.cache["masked"], String(Values(log.cache["pieces"]))) where log.cache["pieces"]["x.0"] != nil
          - keep_keys(log.cache, []) where log.cache["masked"] != nil and not IsMatch(log.cache["masked"], "\\x{FDD0}")
          - replace_pattern(log.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3")
          - replace_pattern(log.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where false
          - replace_pattern(log.cache["masked"], "\\x{FDD3}", "") where false
          - set(log.cache["parts"], Split(log.cache["masked"], "\uFDD2")) where log.cache["masked"] != nil
          - replace_pattern(log.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")
          - set(log.cache["marked"], ParseJSON(log.cache["parts"][0])) where log.cache["parts"] != nil and Len(log.cache["parts"]) == 3
          - replace_pattern(log.cache["parts"][0], "\\x{FDD0}", "****")
          - set(log.cache["result"], ParseJSON(log.cache["parts"][0])) where log.cache["marked"] != nil
          - set(log.cache["marked"][log.cache["lineAt"]], log.cache["parts"][1]) where log.cache["result"] != nil and log.cache["line"] != nil
          - replace_pattern(log.cache["parts"][1], "\\x{FDD0}", "****")
          - set(log.cache["result"][log.cache["lineAt"]], log.cache["parts"][1]) where log.cache["result"] != nil and log.cache["line"] != nil
          - set(log.cache["top"], log.cache["marked"][0]) where IsMatch(log.cache["marked"][0], "\\x{FDD0}")
          - replace_all_patterns(log.cache["top"], "key", "^", "\uFDD1") where log.cache["top"] != nil
          - set(log.cache["same"], Concat([TrimSuffix(String(log.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where log.cache["top"] != nil
          - replace_pattern(log.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")
          - set(log.cache["same"], ParseJSON(log.cache["same"])) where log.cache["same"] != nil
          - merge_maps(log.cache["same"], log.attributes, "update") where log.cache["same"] != nil
          - merge_maps(log.cache["result"][0], log.cache["same"], "update") where log.cache["same"] != nil
          - set(log.attributes, log.cache["result"][0]) where log.cache["top"] != nil and log.cache["result"] != nil
          - keep_keys(log.attributes, ["myriarch.source"]) where log.cache["values"] != nil and log.cache["result"] == nil
          - set(log.attributes["myriarch.withheld"], true) where log.cache["values"] != nil and log.cache["result"] == nil
          - set(log.body, log.cache["result"][1]) where log.cache["result"] != nil and IsMatch(log.cache["marked"][1], "\\x{FDD0}")
          - set(log.body, "****") where log.cache["values"] != nil and log.cache["result"] == nil and log.body != nil and log.body != ""
          - set(log.event_name, log.cache["result"][2]) where log.cache["result"] != nil and IsMatch(log.cache["marked"][2], "\\x{FDD0}")
          - set(log.event_name, "****") where log.cache["values"] != nil and log.cache["result"] == nil and log.event_name != nil and log.event_name != ""
          - set(log.severity_text, log.cache["result"][3]) where log.cache["result"] != nil and IsMatch(log.cache["marked"][3], "\\x{FDD0}")
          - set(log.severity_text, "****") where log.cache["values"] != nil and log.cache["result"] == nil and log.severity_text != nil and log.severity_text != ""
    trace_statements:
      - context: resource
        statements:
          - set(resource.cache["lower"], ToLowerCase(Concat([resource.attributes], " ")))
          - set(resource.cache["flat"]["x"], [resource.attributes]) where resource.cache["lower"] == nil
          - flatten(resource.cache["flat"]) where resource.cache["lower"] == nil
          - set(resource.cache["lower"], ToLowerCase(ToKeyValueString(resource.cache["flat"]))) where resource.cache["lower"] == nil
          - set(resource.cache["values"], [resource.attributes]) where false or resource.cache["lower"] == nil or Index(resource.cache["lower"], "passw") >= 0 or Index(resource.cache["lower"], "passphrase") >= 0 or Index(resource.cache["lower"], "secret") >= 0 or Index(resource.cache["lower"], "token") >= 0 or Index(resource.cache["lower"], "pwd") >= 0 or Index(resource.cache["lower"], "_pass") >= 0 or IsMatch(resource.cache["lower"], "api.?key") or IsMatch(resource.cache["lower"], "access.?key") or IsMatch(resource.cache["lower"], "private.?key") or Index(resource.cache["lower"], "authorization") >= 0 or Index(resource.cache["lower"], "cookie") >= 0 or Index(resource.cache["lower"], "credential") >= 0 or IsMatch(resource.cache["lower"], "://[^ ]*@") or IsMatch(resource.cache["lower"], ":\\\\+/") or Index(resource.cache["lower"], "bearer") >= 0 or IsMatch(resource.cache["lower"], "akia\\w{16}") or IsMatch(resource.cache["lower"], "asia\\w{16}") or Index(resource.cache["lower"], "eyj") >= 0
          - set(resource.cache["text"], Concat([resource.cache["values"], resource.cache["line"], "\"\""], "\uFDD2")) where resource.cache["values"] != nil
          - replace_pattern(resource.cache["text"], "((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[^\"\\\\]*|(?i:token|_pass|_pwd)|[Pp]wd)\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"")
          - replace_pattern(resource.cache["text"], "([,[]\\s*\"--?[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)\"\\s*,\\s*)\"(?:[^\"\\\\]|\\\\.)+\"", "$1\"\uFDD0\"")
          - replace_pattern(resource.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(resource.cache["pieces"]["x"], ParseJSON(Concat(["[", resource.cache["text"], "0]"], ""))) where resource.cache["text"] != nil
          - flatten(resource.cache["pieces"], "", 1) where resource.cache["pieces"] != nil and Len(resource.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(resource.cache["pieces"], "value", "(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?:[^\"\\\\-]|\\\\+[^\"\\\\]|-[^\"-])+", "$1\uFDD0") where resource.cache["pieces"] != nil
          - replace_all_patterns(resource.cache["pieces"], "value", "(:\\\\*/\\\\*/[^\\s/:\"]*:)(?:\\d*[^\\s/\"\\d\\\\][^\\s\"]*|[^\\s/\"]+)@", "$1\uFDD0@") where resource.cache["pieces"] != nil
          - 'replace_all_patterns(resource.cache["pieces"], "value", "((?i:authorization|cookie): *)[^\\s\"''\\\\](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|\\\\*\"\\w|[^\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*|([?&][\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)=)[^\\s&\"''\\\\](?:[^\\s&\"\\\\]|\\\\*\"\\w)*", "$1$2\uFDD0") where resource.cache["pieces"] != nil'
          - replace_all_patterns(resource.cache["pieces"], "value", "((?i:authorization)=)[a-zA-Z][\\w-]* +[^\\s=\"\\\\]+=*([\\s,\\]}\"\\\\]|$)|((?i:cookie)=)[^\\s\"'\\\\](?:(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*; )+(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+", "$1$3\uFDD0$2") where resource.cache["pieces"] != nil
          - 'replace_all_patterns(resource.cache["pieces"], "value", "(\\(b?''[\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)'', ?b?''|(?i:password) '')[^'']+('')|((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:\\\\+x22|%22|&quot;)(?::|%3[Aa])(?: |%20)?(?:\\\\+x22|%22|&quot;))(?:[^\"\\\\]|\\\\+[^\"\\\\])+?(\\\\+x22|%22|&quot;|\\\\*\"|$)", "$1$3\uFDD0$2$4") where resource.cache["pieces"] != nil'
          - 'replace_all_patterns(resource.cache["pieces"], "value", "((?:^|\\W|\\\\[nrt])-[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?: +|(?:\\\\*\"|'')?\\s*,\\s*))(?:('')[^'']+|(\\\\*\")[^\\s\",\\]}](?:[^\"\\\\]|\\\\+[^\"\\\\])*|[^\\s\"''\\\\-](?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)", "$1$2$3\uFDD0") where resource.cache["pieces"] != nil'
          - 'replace_all_patterns(resource.cache["pieces"], "value", "(\\.(?:java|kt|scala|go|py|rb|rs|[jt]s|php|c|cpp))(:\\d)|(Exception|/etc/passwd)(: )", "$1$3\uFDD3$2$4") where resource.cache["pieces"] != nil'
          - 'replace_all_patterns(resource.cache["pieces"], "value", "((?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:(\\]?(?:\\\\*\"|'')?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\.)(?:[^\"\\\\]|\\\\.)*|(\\\\\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*|(\\\\{3,}\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\+[^\"\\\\])(?:[^\"\\\\]|\\\\+[^\"\\\\])*|('')(?:[^''\\\\]|\\\\.)+)|(\\]?''?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(?i:basic|bearer|negotiate|token) +(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+|\\w*[({\\x5b](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|[^])}\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*|[|>][+-]?(?:\\r?\\n[ \\t]+[^\\r\\n]*)+|(?:[^\\s\"''\\\\\\x{FDD0}]|\\\\+[^\\s\"\\\\])(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)|((\\\\*\")\\s*:\\s*)-?\\d[^\\s\"\\\\,\\]}]*|((\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))|((\\\\+\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\]|[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\])*[]}])*[]}]|[{[](?:[^\"\\\\]|\\\\.)*)|((?: [\\w:]+=[^<>]*)?>)[^<]+(</))", "$1$2$3$4$5$6$7$8$9$10$11$12$13$14\uFDD0$9$11$13$15") where resource.cache["pieces"] != nil'
          - replace_all_patterns(resource.cache["pieces"], "value", "\\x{FDD3}", "") where resource.cache["pieces"] != nil
          - replace_all_patterns(resource.cache["pieces"], "value", "((?i:bearer)(?:\\s+|%20|\\\\+t))[\\w.~+/=%-]{8,}|(?:AKIA|ASIA)[\\dA-Z]{16}\\b|eyJ[\\w-]{8,}\\.[\\w-]{8,}\\.[\\w-]*", "$1\uFDD0") where resource.cache["pieces"] != nil
          - replace_all_patterns(resource.cache["pieces"], "value", "(?:)", "\uFDD0\uFDD3") where false and resource.cache["pieces"] != nil
          - set(resource.cache["masked"], String(Values(resource.cache["pieces"]))) where resource.cache["pieces"]["x.0"] != nil
          - keep_keys(resource.cache, []) where resource.cache["masked"] != nil and not IsMatch(resource.cache["masked"], "\\x{FDD0}")
          - replace_pattern(resource.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3")
          - replace_pattern(resource.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where false
          - replace_pattern(resource.cache["masked"], "\\x{FDD3}", "") where false
          - set(resource.cache["parts"], Split(resource.cache["masked"], "\uFDD2")) where resource.cache["masked"] != nil
          - replace_pattern(resource.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")
          - set(resource.cache["marked"], ParseJSON(resource.cache["parts"][0])) where resource.cache["parts"] != nil and Len(resource.cache["parts"]) == 3
          - replace_pattern(resource.cache["parts"][0], "\\x{FDD0}", "****")
          - set(resource.cache["result"], ParseJSON(resource.cache["parts"][0])) where resource.cache["marked"] != nil
          - set(resource.cache["top"], resource.cache["marked"][0]) where IsMatch(resource.cache["marked"][0], "\\x{FDD0}")
          - replace_all_patterns(resource.cache["top"], "key", "^", "\uFDD1") where resource.cache["top"] != nil
          - set(resource.cache["same"], Concat([TrimSuffix(String(resource.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where resource.cache["top"] != nil
          - replace_pattern(resource.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")
          - set(resource.cache["same"], ParseJSON(resource.cache["same"])) where resource.cache["same"] != nil
          - merge_maps(resource.cache["same"], resource.attributes, "update") where resource.cache["same"] != nil
          - merge_maps(resource.cache["result"][0], resource.cache["same"], "update") where resource.cache["same"] != nil
          - set(resource.cache["result"][0]["myriarch.source"], resource.attributes["myriarch.source"]) where resource.cache["top"] != nil and resource.attributes["myriarch.source"] != nil
          - set(resource.attributes, resource.cache["result"][0]) where resource.cache["top"] != nil and resource.cache["result"] != nil
          - keep_keys(resource.attributes, ["myriarch.source"]) where resource.cache["values"] != nil and resource.cache["result"] == nil
          - set(resource.attributes["myriarch.withheld"], true) where resource.cache["values"] != nil and resource.cache["result"] == nil
      - context: scope
        statements:
          - set(scope.cache["lower"], ToLowerCase(Concat([scope.attributes], " ")))
          - set(scope.cache["flat"]["x"], [scope.attributes]) where scope.cache["lower"] == nil
          - flatten(scope.cache["flat"]) where scope.cache["lower"] == nil
          - set(scope.cache["lower"], ToLowerCase(ToKeyValueString(scope.cache["flat"]))) where scope.cache["lower"] == nil
          - set(scope.cache["values"], [scope.attributes]) where false or scope.cache["lower"] == nil or Index(scope.cache["lower"], "passw") >= 0 or Index(scope.cache["lower"], "passphrase") >= 0 or Index(scope.cache["lower"], "secret") >= 0 or Index(scope.cache["lower"], "token") >= 0 or Index(scope.cache["lower"], "pwd") >= 0 or Index(scope.cache["lower"], "_pass") >= 0 or IsMatch(scope.cache["lower"], "api.?key") or IsMatch(scope.cache["lower"], "access.?key") or IsMatch(scope.cache["lower"], "private.?key") or Index(scope.cache["lower"], "authorization") >= 0 or Index(scope.cache["lower"], "cookie") >= 0 or Index(scope.cache["lower"], "credential") >= 0 or IsMatch(scope.cache["lower"], "://[^ ]*@") or IsMatch(scope.cache["lower"], ":\\\\+/") or Index(scope.cache["lower"], "bearer") >= 0 or IsMatch(scope.cache["lower"], "akia\\w{16}") or IsMatch(scope.cache["lower"], "asia\\w{16}") or Index(scope.cache["lower"], "eyj") >= 0
          - set(scope.cache["text"], Concat([scope.cache["values"], scope.cache["line"], "\"\""], "\uFDD2")) where scope.cache["values"] != nil
          - replace_pattern(scope.cache["text"], "((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[^\"\\\\]*|(?i:token|_pass|_pwd)|[Pp]wd)\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"")
          - replace_pattern(scope.cache["text"], "([,[]\\s*\"--?[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)\"\\s*,\\s*)\"(?:[^\"\\\\]|\\\\.)+\"", "$1\"\uFDD0\"")
          - replace_pattern(scope.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(scope.cache["pieces"]["x"], ParseJSON(Concat(["[", scope.cache["text"], "0]"], ""))) where scope.cache["text"] != nil
          - flatten(scope.cache["pieces"], "", 1) where scope.cache["pieces"] != nil and Len(scope.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(scope.cache["pieces"], "value", "(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?:[^\"\\\\-]|\\\\+[^\"\\\\]|-[^\"-])+", "$1\uFDD0") where scope.cache["pieces"] != nil
          - replace_all_patterns(scope.cache["pieces"], "value", "(:\\\\*/\\\\*/[^\\s/:\"]*:)(?:\\d*[^\\s/\"\\d\\\\][^\\s\"]*|[^\\s/\"]+)@", "$1\uFDD0@") where scope.cache["pieces"] != nil
          - 'replace_all_patterns(scope.cache["pieces"], "value", "((?i:authorization|cookie): *)[^\\s\"''\\\\](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|\\\\*\"\\w|[^\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*|([?&][\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)=)[^\\s&\"''\\\\](?:[^\\s&\"\\\\]|\\\\*\"\\w)*", "$1$2\uFDD0") where scope.cache["pieces"] != nil'
          - replace_all_patterns(scope.cache["pieces"], "value", "((?i:authorization)=)[a-zA-Z][\\w-]* +[^\\s=\"\\\\]+=*([\\s,\\]}\"\\\\]|$)|((?i:cookie)=)[^\\s\"'\\\\](?:(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*; )+(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+", "$1$3\uFDD0$2") where scope.cache["pieces"] != nil
          - 'replace_all_patterns(scope.cache["pieces"], "value", "(\\(b?''[\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)'', ?b?''|(?i:password) '')[^'']+('')|((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:\\\\+x22|%22|&quot;)(?::|%3[Aa])(?: |%20)?(?:\\\\+x22|%22|&quot;))(?:[^\"\\\\]|\\\\+[^\"\\\\])+?(\\\\+x22|%22|&quot;|\\\\*\"|$)", "$1$3\uFDD0$2$4") where scope.cache["pieces"] != nil'
          - 'replace_all_patterns(scope.cache["pieces"], "value", "((?:^|\\W|\\\\[nrt])-[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?: +|(?:\\\\*\"|'')?\\s*,\\s*))(?:('')[^'']+|(\\\\*\")[^\\s\",\\]}](?:[^\"\\\\]|\\\\+[^\"\\\\])*|[^\\s\"''\\\\-](?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)", "$1$2$3\uFDD0") where scope.cache["pieces"] != nil'
          - 'replace_all_patterns(scope.cache["pieces"], "value", "(\\.(?:java|kt|scala|go|py|rb|rs|[jt]s|php|c|cpp))(:\\d)|(Exception|/etc/passwd)(: )", "$1$3\uFDD3$2$4") where scope.cache["pieces"] != nil'
          - 'replace_all_patterns(scope.cache["pieces"], "value", "((?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:(\\]?(?:\\\\*\"|'')?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\.)(?:[^\"\\\\]|\\\\.)*|(\\\\\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*|(\\\\{3,}\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\+[^\"\\\\])(?:[^\"\\\\]|\\\\+[^\"\\\\])*|('')(?:[^''\\\\]|\\\\.)+)|(\\]?''?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(?i:basic|bearer|negotiate|token) +(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+|\\w*[({\\x5b](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|[^])}\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*|[|>][+-]?(?:\\r?\\n[ \\t]+[^\\r\\n]*)+|(?:[^\\s\"''\\\\\\x{FDD0}]|\\\\+[^\\s\"\\\\])(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)|((\\\\*\")\\s*:\\s*)-?\\d[^\\s\"\\\\,\\]}]*|((\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))|((\\\\+\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\]|[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\])*[]}])*[]}]|[{[](?:[^\"\\\\]|\\\\.)*)|((?: [\\w:]+=[^<>]*)?>)[^<]+(</))", "$1$2$3$4$5$6$7$8$9$10$11$12$13$14\uFDD0$9$11$13$15") where scope.cache["pieces"] != nil'
          - replace_all_patterns(scope.cache["pieces"], "value", "\\x{FDD3}", "") where scope.cache["pieces"] != nil
          - replace_all_patterns(scope.cache["pieces"], "value", "((?i:bearer)(?:\\s+|%20|\\\\+t))[\\w.~+/=%-]{8,}|(?:AKIA|ASIA)[\\dA-Z]{16}\\b|eyJ[\\w-]{8,}\\.[\\w-]{8,}\\.[\\w-]*", "$1\uFDD0") where scope.cache["pieces"] != nil
          - replace_all_patterns(scope.cache["pieces"], "value", "(?:)", "\uFDD0\uFDD3") where false and scope.cache["pieces"] != nil
          - set(scope.cache["masked"], String(Values(scope.cache["pieces"]))) where scope.cache["pieces"]["x.0"] != nil
          - keep_keys(scope.cache, []) where scope.cache["masked"] != nil and not IsMatch(scope.cache["masked"], "\\x{FDD0}")
          - replace_pattern(scope.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3")
          - replace_pattern(scope.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where false
          - replace_pattern(scope.cache["masked"], "\\x{FDD3}", "") where false
          - set(scope.cache["parts"], Split(scope.cache["masked"], "\uFDD2")) where scope.cache["masked"] != nil
          - replace_pattern(scope.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")
          - set(scope.cache["marked"], ParseJSON(scope.cache["parts"][0])) where scope.cache["parts"] != nil and Len(scope.cache["parts"]) == 3
          - replace_pattern(scope.cache["parts"][0], "\\x{FDD0}", "****")
          - set(scope.cache["result"], ParseJSON(scope.cache["parts"][0])) where scope.cache["marked"] != nil
          - set(scope.cache["top"], scope.cache["marked"][0]) where IsMatch(scope.cache["marked"][0], "\\x{FDD0}")
          - replace_all_patterns(scope.cache["top"], "key", "^", "\uFDD1") where scope.cache["top"] != nil
          - set(scope.cache["same"], Concat([TrimSuffix(String(scope.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where scope.cache["top"] != nil
          - replace_pattern(scope.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")
          - set(scope.cache["same"], ParseJSON(scope.cache["same"])) where scope.cache["same"] != nil
          - merge_maps(scope.cache["same"], scope.attributes, "update") where scope.cache["same"] != nil
          - merge_maps(scope.cache["result"][0], scope.cache["same"], "update") where scope.cache["same"] != nil
          - set(scope.attributes, scope.cache["result"][0]) where scope.cache["top"] != nil and scope.cache["result"] != nil
          - keep_keys(scope.attributes, ["myriarch.source"]) where scope.cache["values"] != nil and scope.cache["result"] == nil
          - set(scope.attributes["myriarch.withheld"], true) where scope.cache["values"] != nil and scope.cache["result"] == nil
      - context: span
        statements:
          - set(span.cache["lower"], ToLowerCase(Concat([span.attributes, span.name, span.status.message, span.trace_state], " ")))
          - set(span.cache["flat"]["x"], [span.attributes, span.name, span.status.message, span.trace_state]) where span.cache["lower"] == nil
          - flatten(span.cache["flat"]) where span.cache["lower"] == nil
          - set(span.cache["lower"], ToLowerCase(ToKeyValueString(span.cache["flat"]))) where span.cache["lower"] == nil
          - set(span.attributes["myriarch.search"], true) where false or span.cache["lower"] == nil or Index(span.cache["lower"], "passw") >= 0 or Index(span.cache["lower"], "passphrase") >= 0 or Index(span.cache["lower"], "secret") >= 0 or Index(span.cache["lower"], "token") >= 0 or Index(span.cache["lower"], "pwd") >= 0 or Index(span.cache["lower"], "_pass") >= 0 or IsMatch(span.cache["lower"], "api.?key") or IsMatch(span.cache["lower"], "access.?key") or IsMatch(span.cache["lower"], "private.?key") or Index(span.cache["lower"], "authorization") >= 0 or Index(span.cache["lower"], "cookie") >= 0 or Index(span.cache["lower"], "credential") >= 0 or IsMatch(span.cache["lower"], "://[^ ]*@") or IsMatch(span.cache["lower"], ":\\\\+/") or Index(span.cache["lower"], "bearer") >= 0 or IsMatch(span.cache["lower"], "akia\\w{16}") or IsMatch(span.cache["lower"], "asia\\w{16}") or Index(span.cache["lower"], "eyj") >= 0
      - conditions:
          - span.attributes["myriarch.search"] != nil
        context: span
        statements:
          - delete_key(span.attributes, "myriarch.search")
          - set(span.cache["values"], [span.attributes, span.name, span.status.message, span.trace_state])
          - set(span.cache["text"], Concat([span.cache["values"], span.cache["line"], "\"\""], "\uFDD2")) where span.cache["values"] != nil
          - replace_pattern(span.cache["text"], "((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[^\"\\\\]*|(?i:token|_pass|_pwd)|[Pp]wd)\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"")
          - replace_pattern(span.cache["text"], "([,[]\\s*\"--?[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)\"\\s*,\\s*)\"(?:[^\"\\\\]|\\\\.)+\"", "$1\"\uFDD0\"")
          - replace_pattern(span.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(span.cache["pieces"]["x"], ParseJSON(Concat(["[", span.cache["text"], "0]"], ""))) where span.cache["text"] != nil
          - flatten(span.cache["pieces"], "", 1) where span.cache["pieces"] != nil and Len(span.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(span.cache["pieces"], "value", "(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?:[^\"\\\\-]|\\\\+[^\"\\\\]|-[^\"-])+", "$1\uFDD0") where span.cache["pieces"] != nil
          - replace_all_patterns(span.cache["pieces"], "value", "(:\\\\*/\\\\*/[^\\s/:\"]*:)(?:\\d*[^\\s/\"\\d\\\\][^\\s\"]*|[^\\s/\"]+)@", "$1\uFDD0@") where span.cache["pieces"] != nil
          - 'replace_all_patterns(span.cache["pieces"], "value", "((?i:authorization|cookie): *)[^\\s\"''\\\\](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|\\\\*\"\\w|[^\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*|([?&][\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)=)[^\\s&\"''\\\\](?:[^\\s&\"\\\\]|\\\\*\"\\w)*", "$1$2\uFDD0") where span.cache["pieces"] != nil'
          - replace_all_patterns(span.cache["pieces"], "value", "((?i:authorization)=)[a-zA-Z][\\w-]* +[^\\s=\"\\\\]+=*([\\s,\\]}\"\\\\]|$)|((?i:cookie)=)[^\\s\"'\\\\](?:(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*; )+(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+", "$1$3\uFDD0$2") where span.cache["pieces"] != nil
          - 'replace_all_patterns(span.cache["pieces"], "value", "(\\(b?''[\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)'', ?b?''|(?i:password) '')[^'']+('')|((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:\\\\+x22|%22|&quot;)(?::|%3[Aa])(?: |%20)?(?:\\\\+x22|%22|&quot;))(?:[^\"\\\\]|\\\\+[^\"\\\\])+?(\\\\+x22|%22|&quot;|\\\\*\"|$)", "$1$3\uFDD0$2$4") where span.cache["pieces"] != nil'
          - 'replace_all_patterns(span.cache["pieces"], "value", "((?:^|\\W|\\\\[nrt])-[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?: +|(?:\\\\*\"|'')?\\s*,\\s*))(?:('')[^'']+|(\\\\*\")[^\\s\",\\]}](?:[^\"\\\\]|\\\\+[^\"\\\\])*|[^\\s\"''\\\\-](?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)", "$1$2$3\uFDD0") where span.cache["pieces"] != nil'
          - 'replace_all_patterns(span.cache["pieces"], "value", "(\\.(?:java|kt|scala|go|py|rb|rs|[jt]s|php|c|cpp))(:\\d)|(Exception|/etc/passwd)(: )", "$1$3\uFDD3$2$4") where span.cache["pieces"] != nil'
          - 'replace_all_patterns(span.cache["pieces"], "value", "((?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:(\\]?(?:\\\\*\"|'')?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\.)(?:[^\"\\\\]|\\\\.)*|(\\\\\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*|(\\\\{3,}\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\+[^\"\\\\])(?:[^\"\\\\]|\\\\+[^\"\\\\])*|('')(?:[^''\\\\]|\\\\.)+)|(\\]?''?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(?i:basic|bearer|negotiate|token) +(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+|\\w*[({\\x5b](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|[^])}\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*|[|>][+-]?(?:\\r?\\n[ \\t]+[^\\r\\n]*)+|(?:[^\\s\"''\\\\\\x{FDD0}]|\\\\+[^\\s\"\\\\])(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)|((\\\\*\")\\s*:\\s*)-?\\d[^\\s\"\\\\,\\]}]*|((\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))|((\\\\+\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\]|[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\])*[]}])*[]}]|[{[](?:[^\"\\\\]|\\\\.)*)|((?: [\\w:]+=[^<>]*)?>)[^<]+(</))", "$1$2$3$4$5$6$7$8$9$10$11$12$13$14\uFDD0$9$11$13$15") where span.cache["pieces"] != nil'
          - replace_all_patterns(span.cache["pieces"], "value", "\\x{FDD3}", "") where span.cache["pieces"] != nil
          - replace_all_patterns(span.cache["pieces"], "value", "((?i:bearer)(?:\\s+|%20|\\\\+t))[\\w.~+/=%-]{8,}|(?:AKIA|ASIA)[\\dA-Z]{16}\\b|eyJ[\\w-]{8,}\\.[\\w-]{8,}\\.[\\w-]*", "$1\uFDD0") where span.cache["pieces"] != nil
          - replace_all_patterns(span.cache["pieces"], "value", "(?:)", "\uFDD0\uFDD3") where false and span.cache["pieces"] != nil
          - set(span.cache["masked"], String(Values(span.cache["pieces"]))) where span.cache["pieces"]["x.0"] != nil
          - keep_keys(span.cache, []) where span.cache["masked"] != nil and not IsMatch(span.cache["masked"], "\\x{FDD0}")
          - replace_pattern(span.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3")
          - replace_pattern(span.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where false
          - replace_pattern(span.cache["masked"], "\\x{FDD3}", "") where false
          - set(span.cache["parts"], Split(span.cache["masked"], "\uFDD2")) where span.cache["masked"] != nil
          - replace_pattern(span.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")
          - set(span.cache["marked"], ParseJSON(span.cache["parts"][0])) where span.cache["parts"] != nil and Len(span.cache["parts"]) == 3
          - replace_pattern(span.cache["parts"][0], "\\x{FDD0}", "****")
          - set(span.cache["result"], ParseJSON(span.cache["parts"][0])) where span.cache["marked"] != nil
          - set(span.cache["top"], span.cache["marked"][0]) where IsMatch(span.cache["marked"][0], "\\x{FDD0}")
          - replace_all_patterns(span.cache["top"], "key", "^", "\uFDD1") where span.cache["top"] != nil
          - set(span.cache["same"], Concat([TrimSuffix(String(span.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where span.cache["top"] != nil
          - replace_pattern(span.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")
          - set(span.cache["same"], ParseJSON(span.cache["same"])) where span.cache["same"] != nil
          - merge_maps(span.cache["same"], span.attributes, "update") where span.cache["same"] != nil
          - merge_maps(span.cache["result"][0], span.cache["same"], "update") where span.cache["same"] != nil
          - set(span.attributes, span.cache["result"][0]) where span.cache["top"] != nil and span.cache["result"] != nil
          - keep_keys(span.attributes, ["myriarch.source"]) where span.cache["values"] != nil and span.cache["result"] == nil
          - set(span.attributes["myriarch.withheld"], true) where span.cache["values"] != nil and span.cache["result"] == nil
          - set(span.name, span.cache["result"][1]) where span.cache["result"] != nil and IsMatch(span.cache["marked"][1], "\\x{FDD0}")
          - set(span.name, "****") where span.cache["values"] != nil and span.cache["result"] == nil and span.name != nil and span.name != ""
          - set(span.status.message, span.cache["result"][2]) where span.cache["result"] != nil and IsMatch(span.cache["marked"][2], "\\x{FDD0}")
          - set(span.status.message, "****") where span.cache["values"] != nil and span.cache["result"] == nil and span.status.message != nil and span.status.message != ""
          - set(span.trace_state, span.cache["result"][3]) where span.cache["result"] != nil and IsMatch(span.cache["marked"][3], "\\x{FDD0}")
          - set(span.trace_state, "****") where span.cache["values"] != nil and span.cache["result"] == nil and span.trace_state != nil and span.trace_state != ""
      - context: spanevent
        statements:
          - set(spanevent.cache["lower"], ToLowerCase(Concat([spanevent.attributes, spanevent.name], " ")))
          - set(spanevent.cache["flat"]["x"], [spanevent.attributes, spanevent.name]) where spanevent.cache["lower"] == nil
          - flatten(spanevent.cache["flat"]) where spanevent.cache["lower"] == nil
          - set(spanevent.cache["lower"], ToLowerCase(ToKeyValueString(spanevent.cache["flat"]))) where spanevent.cache["lower"] == nil
          - set(spanevent.attributes["myriarch.search"], true) where false or spanevent.cache["lower"] == nil or Index(spanevent.cache["lower"], "passw") >= 0 or Index(spanevent.cache["lower"], "passphrase") >= 0 or Index(spanevent.cache["lower"], "secret") >= 0 or Index(spanevent.cache["lower"], "token") >= 0 or Index(spanevent.cache["lower"], "pwd") >= 0 or Index(spanevent.cache["lower"], "_pass") >= 0 or IsMatch(spanevent.cache["lower"], "api.?key") or IsMatch(spanevent.cache["lower"], "access.?key") or IsMatch(spanevent.cache["lower"], "private.?key") or Index(spanevent.cache["lower"], "authorization") >= 0 or Index(spanevent.cache["lower"], "cookie") >= 0 or Index(spanevent.cache["lower"], "credential") >= 0 or IsMatch(spanevent.cache["lower"], "://[^ ]*@") or IsMatch(spanevent.cache["lower"], ":\\\\+/") or Index(spanevent.cache["lower"], "bearer") >= 0 or IsMatch(spanevent.cache["lower"], "akia\\w{16}") or IsMatch(spanevent.cache["lower"], "asia\\w{16}") or Index(spanevent.cache["lower"], "eyj") >= 0
      - conditions:
          - spanevent.attributes["myriarch.search"] != nil
        context: spanevent
        statements:
          - delete_key(spanevent.attributes, "myriarch.search")
          - set(spanevent.cache["values"], [spanevent.attributes, spanevent.name])
          - set(spanevent.cache["text"], Concat([spanevent.cache["values"], spanevent.cache["line"], "\"\""], "\uFDD2")) where spanevent.cache["values"] != nil
          - replace_pattern(spanevent.cache["text"], "((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[^\"\\\\]*|(?i:token|_pass|_pwd)|[Pp]wd)\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"")
          - replace_pattern(spanevent.cache["text"], "([,[]\\s*\"--?[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)\"\\s*,\\s*)\"(?:[^\"\\\\]|\\\\.)+\"", "$1\"\uFDD0\"")
          - replace_pattern(spanevent.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(spanevent.cache["pieces"]["x"], ParseJSON(Concat(["[", spanevent.cache["text"], "0]"], ""))) where spanevent.cache["text"] != nil
          - flatten(spanevent.cache["pieces"], "", 1) where spanevent.cache["pieces"] != nil and Len(spanevent.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(spanevent.cache["pieces"], "value", "(-----BEGIN [A-Z ]*PRIVATE KEY-----)(?:[^\"\\\\-]|\\\\+[^\"\\\\]|-[^\"-])+", "$1\uFDD0") where spanevent.cache["pieces"] != nil
          - replace_all_patterns(spanevent.cache["pieces"], "value", "(:\\\\*/\\\\*/[^\\s/:\"]*:)(?:\\d*[^\\s/\"\\d\\\\][^\\s\"]*|[^\\s/\"]+)@", "$1\uFDD0@") where spanevent.cache["pieces"] != nil
          - 'replace_all_patterns(spanevent.cache["pieces"], "value", "((?i:authorization|cookie): *)[^\\s\"''\\\\](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|\\\\*\"\\w|[^\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*|([?&][\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)=)[^\\s&\"''\\\\](?:[^\\s&\"\\\\]|\\\\*\"\\w)*", "$1$2\uFDD0") where spanevent.cache["pieces"] != nil'
          - replace_all_patterns(spanevent.cache["pieces"], "value", "((?i:authorization)=)[a-zA-Z][\\w-]* +[^\\s=\"\\\\]+=*([\\s,\\]}\"\\\\]|$)|((?i:cookie)=)[^\\s\"'\\\\](?:(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*; )+(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+", "$1$3\uFDD0$2") where spanevent.cache["pieces"] != nil
          - 'replace_all_patterns(spanevent.cache["pieces"], "value", "(\\(b?''[\\w.-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)'', ?b?''|(?i:password) '')[^'']+('')|((?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:\\\\+x22|%22|&quot;)(?::|%3[Aa])(?: |%20)?(?:\\\\+x22|%22|&quot;))(?:[^\"\\\\]|\\\\+[^\"\\\\])+?(\\\\+x22|%22|&quot;|\\\\*\"|$)", "$1$3\uFDD0$2$4") where spanevent.cache["pieces"] != nil'
          - 'replace_all_patterns(spanevent.cache["pieces"], "value", "((?:^|\\W|\\\\[nrt])-[\\w-]*(?:(?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?: +|(?:\\\\*\"|'')?\\s*,\\s*))(?:('')[^'']+|(\\\\*\")[^\\s\",\\]}](?:[^\"\\\\]|\\\\+[^\"\\\\])*|[^\\s\"''\\\\-](?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)", "$1$2$3\uFDD0") where spanevent.cache["pieces"] != nil'
          - 'replace_all_patterns(spanevent.cache["pieces"], "value", "(\\.(?:java|kt|scala|go|py|rb|rs|[jt]s|php|c|cpp))(:\\d)|(Exception|/etc/passwd)(: )", "$1$3\uFDD3$2$4") where spanevent.cache["pieces"] != nil'
          - 'replace_all_patterns(spanevent.cache["pieces"], "value", "((?i:passw(?:or)?d|passphrase|secret|(?:api|access|private)[_.-]?key|authorization|cookie|credential)[\\w.-]*|(?i:token|_pass|[_;]pwd)|[Pp]wd)(?:(\\]?(?:\\\\*\"|'')?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\.)(?:[^\"\\\\]|\\\\.)*|(\\\\\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*|(\\\\{3,}\")[\\s,:\\]}]*(?:[^\"\\\\\\s,:\\]}]|\\\\+[^\"\\\\])(?:[^\"\\\\]|\\\\+[^\"\\\\])*|('')(?:[^''\\\\]|\\\\.)+)|(\\]?''?(?:%5[Dd])?(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*\\s*(?:=>|[=:]|%3[ADad]|\\\\u003d)\\s*(?:(?:\\x1b|\\\\u001b)\\x5b[\\d;]*m)*)(?:(?i:basic|bearer|negotiate|token) +(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)+|\\w*[({\\x5b](?:\\\\*\"[^\\s,:\\]}\"\\\\][^\"]*\"|[^])}\\r\\n\"\\\\]|\\\\+[^\"\\\\rn])*(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*|[|>][+-]?(?:\\r?\\n[ \\t]+[^\\r\\n]*)+|(?:[^\\s\"''\\\\\\x{FDD0}]|\\\\+[^\\s\"\\\\])(?:[^\\s\"\\\\]|\\\\+[^\\s\"\\\\]|\\\\*\"\\w)*)|((\\\\*\")\\s*:\\s*)-?\\d[^\\s\"\\\\,\\]}]*|((\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))|((\\\\+\")\\s*:\\s*)(?:\\[\\]string)?(?:[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\]|[{[](?:\\\\\"(?:[^\"\\\\]|\\\\\\\\(?:[^\"\\\\]|\\\\.)|\\\\[^\"\\\\])*\\\\\"|[^][{}\"\\\\])*[]}])*[]}]|[{[](?:[^\"\\\\]|\\\\.)*)|((?: [\\w:]+=[^<>]*)?>)[^<]+(</))", "$1$2$3$4$5$6$7$8$9$10$11$12$13$14\uFDD0$9$11$13$15") where spanevent.cache["pieces"] != nil'
          - replace_all_patterns(spanevent.cache["pieces"], "value", "\\x{FDD3}", "") where spanevent.cache["pieces"] != nil
          - replace_all_patterns(spanevent.cache["pieces"], "value", "((?i:bearer)(?:\\s+|%20|\\\\+t))[\\w.~+/=%-]{8,}|(?:AKIA|ASIA)[\\dA-Z]{16}\\b|eyJ[\\w-]{8,}\\.[\\w-]{8,}\\.[\\w-]*", "$1\uFDD0") where spanevent.cache["pieces"] != nil
          - replace_all_patterns(spanevent.cache["pieces"], "value", "(?:)", "\uFDD0\uFDD3") where false and spanevent.cache["pieces"] != nil
          - set(spanevent.cache["masked"], String(Values(spanevent.cache["pieces"]))) where spanevent.cache["pieces"]["x.0"] != nil
          - keep_keys(spanevent.cache, []) where spanevent.cache["masked"] != nil and not IsMatch(spanevent.cache["masked"], "\\x{FDD0}")
          - replace_pattern(spanevent.cache["masked"], "[,[]\\[\"([^\"]*)\",(?:\"[^\"]+\"\\],\"(-?\\d[\\d.eE+-]*)\"|\"[^\"]*\"\\],(\"(?:[^\"\\\\]|\\\\.)*\"))", "$1$2$3")
          - replace_pattern(spanevent.cache["masked"], "(\\x{FDD3}(?:[^\"\\\\]|\\\\.)*\"\\s*:\\s*)(?:\"(?:[^\"\\\\]|\\\\.)+\"|-?\\d[\\d.eE+-]*|true|false|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"]|[{[](?:\"(?:[^\"\\\\]|\\\\.)*\"|[^][{}\"])*[]}])*[]}])*[]}])*[]}]|[{[](?s:.*))", "$1\"\uFDD0\"") where false
          - replace_pattern(spanevent.cache["masked"], "\\x{FDD3}", "") where false
          - set(spanevent.cache["parts"], Split(spanevent.cache["masked"], "\uFDD2")) where spanevent.cache["masked"] != nil
          - replace_pattern(spanevent.cache["parts"][0], "\"((?:[^\"\\\\]|\\\\.)*)\"|([:,\\[]\\s*)(-?\\d{16}[\\d.eE+-]*)", "$2\"$1$3\"")
          - set(spanevent.cache["marked"], ParseJSON(spanevent.cache["parts"][0])) where spanevent.cache["parts"] != nil and Len(spanevent.cache["parts"]) == 3
          - replace_pattern(spanevent.cache["parts"][0], "\\x{FDD0}", "****")
          - set(spanevent.cache["result"], ParseJSON(spanevent.cache["parts"][0])) where spanevent.cache["marked"] != nil
          - set(spanevent.cache["top"], spanevent.cache["marked"][0]) where IsMatch(spanevent.cache["marked"][0], "\\x{FDD0}")
          - replace_all_patterns(spanevent.cache["top"], "key", "^", "\uFDD1") where spanevent.cache["top"] != nil
          - set(spanevent.cache["same"], Concat([TrimSuffix(String(spanevent.cache["top"]), "}"), ",\"\uFDD1\uFDD2\":0}"], "")) where spanevent.cache["top"] != nil
          - replace_pattern(spanevent.cache["same"], "\\x{FDD1}[^\\x{FDD1}\\x{FDD0}]*\\x{FDD0}[^\\x{FDD1}]*|\\x{FDD1}", "")
          - set(spanevent.cache["same"], ParseJSON(spanevent.cache["same"])) where spanevent.cache["same"] != nil
          - merge_maps(spanevent.cache["same"], spanevent.attributes, "update") where spanevent.cache["same"] != nil
          - merge_maps(spanevent.cache["result"][0], spanevent.cache["same"], "update") where spanevent.cache["same"] != nil
          - set(spanevent.attributes, spanevent.cache["result"][0]) where spanevent.cache["top"] != nil and spanevent.cache["result"] != nil
          - keep_keys(spanevent.attributes, ["myriarch.source"]) where spanevent.cache["values"] != nil and spanevent.cache["result"] == nil
          - set(spanevent.attributes["myriarch.withheld"], true) where spanevent.cache["values"] != nil and spanevent.cache["result"] == nil
          - set(spanevent.name, spanevent.cache["result"][1]) where spanevent.cache["result"] != nil and IsMatch(spanevent.cache["marked"][1], "\\x{FDD0}")
          - set(spanevent.name, "****") where spanevent.cache["values"] != nil and spanevent.cache["result"] == nil and spanevent.name != nil and spanevent.name != ""
  transform/ours: {}
receivers:
  file_log/app:
    include:
      - /a
  file_log/other:
    include:
      - /b
  nop: {}
service:
  pipelines:
    logs:
      exporters:
        - nop
      processors:
        - transform/ours
        - transform/mask
        - batch
      receivers:
        - file_log/app
        - file_log/other
    metrics:
      exporters:
        - nop
      receivers:
        - nop
    traces:
      exporters:
        - nop
      receivers:
        - nop
