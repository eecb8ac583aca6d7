# The SHA-256 for each set of arguments, then the configuration for the first.
# b76acc53b60764bdfa5e329e55a1b715691973a50fba13c0cb14170f6bfebd20 {"field":"user.email"}
# 507e76053a74cb9c4bc21f3384f5f9e0897683ffbc817c73ba0f64b7c2e8948c {"field":"."}
# 08ba73cb7231fb6b8349928f0fde8a3f29e0e013771c0104f681807db1a2286d {"field":"a.b.c"}
# d25c0c4b3f7efd78526996577296c1356deb2d09c043bfb051ae56d16d74a1c8 {"field":"user.email","pattern":"\\d+"}
# d97e696e27857bdad6120541ce85929b92892698c5942d1c4c0ec136fa3ff53e {"field":"user.email","pattern":"\"a"}
# 06996b2ea19c18bec71bc38829454e2a40c0876851cbade8e966fb6ccf0817bb {"field":"user.email","source":"app"}
# c7ed025a860057e5b9c3489fe095b889b479e16f4a4caa117aceb0ca4448de09 {"field":"user.email","where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/mask-field:
    error_mode: silent
    log_statements:
      - context: log
        statements:
          - set(log.attributes["user.email"], String(log.attributes["user.email"])) where log.attributes["user.email"] != nil and not IsString(log.attributes["user.email"]) and not IsMap(log.attributes["user.email"]) and not IsList(log.attributes["user.email"]) and IsMatch(log.attributes["user.email"], "(?s).+")
          - set(log.attributes["user"]["email"], String(log.attributes["user"]["email"])) where IsMap(log.attributes["user"]) and log.attributes["user"]["email"] != nil and not IsString(log.attributes["user"]["email"]) and not IsMap(log.attributes["user"]["email"]) and not IsList(log.attributes["user"]["email"]) and IsMatch(log.attributes["user"]["email"], "(?s).+")
          - set(log.body["user.email"], String(log.body["user.email"])) where IsMap(log.body) and log.body["user.email"] != nil and not IsString(log.body["user.email"]) and not IsMap(log.body["user.email"]) and not IsList(log.body["user.email"]) and IsMatch(log.body["user.email"], "(?s).+")
          - set(log.body["user"]["email"], String(log.body["user"]["email"])) where IsMap(log.body) and IsMap(log.body["user"]) and log.body["user"]["email"] != nil and not IsString(log.body["user"]["email"]) and not IsMap(log.body["user"]["email"]) and not IsList(log.body["user"]["email"]) and IsMatch(log.body["user"]["email"], "(?s).+")
          - replace_pattern(log.attributes["user.email"], "(?s).+", "****") where log.attributes["user.email"] != nil
          - replace_pattern(log.attributes["user"]["email"], "(?s).+", "****") where IsMap(log.attributes["user"]) and log.attributes["user"]["email"] != nil
          - replace_pattern(log.body["user.email"], "(?s).+", "****") where IsMap(log.body) and log.body["user.email"] != nil
          - replace_pattern(log.body["user"]["email"], "(?s).+", "****") where IsMap(log.body) and IsMap(log.body["user"]) and log.body["user"]["email"] != nil
          - set(log.attributes["user.email"], "****") where log.attributes["user.email"] != nil and not IsString(log.attributes["user.email"]) and (IsMap(log.attributes["user.email"]) or IsList(log.attributes["user.email"]))
          - set(log.attributes["user"]["email"], "****") where IsMap(log.attributes["user"]) and log.attributes["user"]["email"] != nil and not IsString(log.attributes["user"]["email"]) and (IsMap(log.attributes["user"]["email"]) or IsList(log.attributes["user"]["email"]))
          - set(log.body["user.email"], "****") where IsMap(log.body) and log.body["user.email"] != nil and not IsString(log.body["user.email"]) and (IsMap(log.body["user.email"]) or IsList(log.body["user.email"]))
          - set(log.body["user"]["email"], "****") where IsMap(log.body) and IsMap(log.body["user"]) and log.body["user"]["email"] != nil and not IsString(log.body["user"]["email"]) and (IsMap(log.body["user"]["email"]) or IsList(log.body["user"]["email"]))
          - set(resource.attributes["user.email"], "****") where IsMatch(resource.attributes["user.email"], "(?s).+")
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
        - transform/mask-field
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
