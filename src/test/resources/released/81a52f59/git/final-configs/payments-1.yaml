exporters:
  otlp_grpc:
    endpoint: gateway.example.com:4317
processors:
  batch:
    send_batch_size: 100
    timeout: 6s
  transform/mask:
    error_mode: silent
    log_statements:
      - context: resource
        statements:
          - set(resource.cache["lower"], ToLowerCase(Concat([resource.attributes], " ")))
          - set(resource.cache["flat"]["x"], [resource.attributes]) where resource.cache["lower"] == nil
          - flatten(resource.cache["flat"]) where resource.cache["lower"] == nil
          - set(resource.cache["lower"], ToLowerCase(ToKeyValueString(resource.cache["flat"]))) where resource.cache["lower"] == nil
          - set(resource.cache["values"], [resource.attributes]) where false or resource.cache["lower"] == nil or IsMatch(resource.cache["lower"], "@[^ \"]*\\.") or Index(resource.cache["lower"], "%40") >= 0 or Index(resource.cache["lower"], "u0040") >= 0
          - set(resource.cache["text"], Concat([resource.cache["values"], resource.cache["line"], "\"\""], "\uFDD2")) where resource.cache["values"] != nil
          - replace_pattern(resource.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(resource.cache["pieces"]["x"], ParseJSON(Concat(["[", resource.cache["text"], "0]"], ""))) where resource.cache["text"] != nil
          - flatten(resource.cache["pieces"], "", 1) where resource.cache["pieces"] != nil and Len(resource.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(resource.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:'[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where resource.cache["pieces"] != nil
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
          - set(scope.cache["values"], [scope.attributes]) where false or scope.cache["lower"] == nil or IsMatch(scope.cache["lower"], "@[^ \"]*\\.") or Index(scope.cache["lower"], "%40") >= 0 or Index(scope.cache["lower"], "u0040") >= 0
          - set(scope.cache["text"], Concat([scope.cache["values"], scope.cache["line"], "\"\""], "\uFDD2")) where scope.cache["values"] != nil
          - replace_pattern(scope.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(scope.cache["pieces"]["x"], ParseJSON(Concat(["[", scope.cache["text"], "0]"], ""))) where scope.cache["text"] != nil
          - flatten(scope.cache["pieces"], "", 1) where scope.cache["pieces"] != nil and Len(scope.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(scope.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:'[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where scope.cache["pieces"] != nil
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
          - set(log.attributes["myriarch.search"], true) where false or log.cache["lower"] == nil or IsMatch(log.cache["lower"], "@[^ \"]*\\.") or Index(log.cache["lower"], "%40") >= 0 or Index(log.cache["lower"], "u0040") >= 0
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
          - replace_pattern(log.cache["text"], "[\\t\\r\\n]", " ")
          - replace_pattern(log.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(log.cache["pieces"]["x"], ParseJSON(Concat(["[", log.cache["text"], "0]"], ""))) where log.cache["text"] != nil
          - flatten(log.cache["pieces"], "", 1) where log.cache["pieces"] != nil and Len(log.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(log.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:'[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where log.cache["pieces"] != nil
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
          - set(resource.cache["values"], [resource.attributes]) where false or resource.cache["lower"] == nil or IsMatch(resource.cache["lower"], "@[^ \"]*\\.") or Index(resource.cache["lower"], "%40") >= 0 or Index(resource.cache["lower"], "u0040") >= 0
          - set(resource.cache["text"], Concat([resource.cache["values"], resource.cache["line"], "\"\""], "\uFDD2")) where resource.cache["values"] != nil
          - replace_pattern(resource.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(resource.cache["pieces"]["x"], ParseJSON(Concat(["[", resource.cache["text"], "0]"], ""))) where resource.cache["text"] != nil
          - flatten(resource.cache["pieces"], "", 1) where resource.cache["pieces"] != nil and Len(resource.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(resource.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:'[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where resource.cache["pieces"] != nil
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
          - set(scope.cache["values"], [scope.attributes]) where false or scope.cache["lower"] == nil or IsMatch(scope.cache["lower"], "@[^ \"]*\\.") or Index(scope.cache["lower"], "%40") >= 0 or Index(scope.cache["lower"], "u0040") >= 0
          - set(scope.cache["text"], Concat([scope.cache["values"], scope.cache["line"], "\"\""], "\uFDD2")) where scope.cache["values"] != nil
          - replace_pattern(scope.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(scope.cache["pieces"]["x"], ParseJSON(Concat(["[", scope.cache["text"], "0]"], ""))) where scope.cache["text"] != nil
          - flatten(scope.cache["pieces"], "", 1) where scope.cache["pieces"] != nil and Len(scope.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(scope.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:'[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where scope.cache["pieces"] != nil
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
          - set(span.attributes["myriarch.search"], true) where false or span.cache["lower"] == nil or IsMatch(span.cache["lower"], "@[^ \"]*\\.") or Index(span.cache["lower"], "%40") >= 0 or Index(span.cache["lower"], "u0040") >= 0
      - conditions:
          - span.attributes["myriarch.search"] != nil
        context: span
        statements:
          - delete_key(span.attributes, "myriarch.search")
          - set(span.cache["values"], [span.attributes, span.name, span.status.message, span.trace_state])
          - set(span.cache["text"], Concat([span.cache["values"], span.cache["line"], "\"\""], "\uFDD2")) where span.cache["values"] != nil
          - replace_pattern(span.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(span.cache["pieces"]["x"], ParseJSON(Concat(["[", span.cache["text"], "0]"], ""))) where span.cache["text"] != nil
          - flatten(span.cache["pieces"], "", 1) where span.cache["pieces"] != nil and Len(span.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(span.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:'[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where span.cache["pieces"] != nil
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
          - set(spanevent.attributes["myriarch.search"], true) where false or spanevent.cache["lower"] == nil or IsMatch(spanevent.cache["lower"], "@[^ \"]*\\.") or Index(spanevent.cache["lower"], "%40") >= 0 or Index(spanevent.cache["lower"], "u0040") >= 0
      - conditions:
          - spanevent.attributes["myriarch.search"] != nil
        context: spanevent
        statements:
          - delete_key(spanevent.attributes, "myriarch.search")
          - set(spanevent.cache["values"], [spanevent.attributes, spanevent.name])
          - set(spanevent.cache["text"], Concat([spanevent.cache["values"], spanevent.cache["line"], "\"\""], "\uFDD2")) where spanevent.cache["values"] != nil
          - replace_pattern(spanevent.cache["text"], "([^\"\\d-]*)(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(-?\\d[\\d.eE+-]*))", "[\"$1\",\"$3\"],\"$2$3\",")
          - set(spanevent.cache["pieces"]["x"], ParseJSON(Concat(["[", spanevent.cache["text"], "0]"], ""))) where spanevent.cache["text"] != nil
          - flatten(spanevent.cache["pieces"], "", 1) where spanevent.cache["pieces"] != nil and Len(spanevent.cache["pieces"]["x"]) <= 20000
          - replace_all_patterns(spanevent.cache["pieces"], "value", "(\\\\u00[0-7][\\da-fA-F]|\\\\[nrt])?(?:[\\pL\\pN._%+-]|\\\\u[\\da-fA-F]{4})+(?:'[\\pL\\pN._+-]+)?(?:@|%40|\\\\+u0040)[\\pL\\pN.-]+\\.\\pL{2,}", "$1\uFDD0") where spanevent.cache["pieces"] != nil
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
receivers:
  otlp:
    protocols:
      grpc:
        endpoint: 127.0.0.1:4317
service:
  pipelines:
    logs:
      exporters:
        - otlp_grpc
      processors:
        - transform/mask
        - batch
      receivers:
        - otlp
