# Pipeline tests of StepScenarioTest. "add" has entries with their parameters, for the repository of
# myrctl init with the file sources app and other; "expect" is for its exporter.
name: parses JSON and keeps all other lines
add: [[parse-json, source=app]]
input:
  - receiver: file_log/app
    lines:
      - '{"level":"WARNING","msg":"slow","user":{"name":"ada"}}'
      - '{"id": 9007199254740993,"text":"a\": 9007199254740993","ids":[-12345678901234567],"pi":3.141592653589793}'
      - '{"level":"debug","cut'
      - '{"a":1} and more'
      - '[1, 2]'
      - plain text
  - {receiver: file_log/other, lines: ['{"level":"info"}']}
expect:
  count: 7
  contains:
    - {body: {msg: slow, user: {name: ada}}, severityText: WARNING, severityNumber: 13}
    - body: {id: "9007199254740993", text: 'a": 9007199254740993', ids: ["-12345678901234567"], pi: 3.141592653589793}
    - body: '{"level":"debug","cut'
    - body: '{"a":1} and more'
    - body: '[1, 2]'
    - body: plain text
    - body: '{"level":"info"}'
---
name: parses logfmt, also inside a field
add: [[parse-json], [parse-logfmt], [parse-logfmt, --name=inner, field=log]]
input:
  - receiver: file_log/app
    lines:
      - level=error msg="said \"a=b\"\nbye" who=it's and=it's path=C:\temp empty= url=/a?b=c,
      - '{"log":"lvl=warn n=1"}'
      - started with a=b
      - a="open
expect:
  count: 4
  contains:
    - {body: {msg: "said \"a=b\"\nbye", who: it's, and: it's, path: 'C:\temp', empty: "", url: "/a?b=c,"}, severityNumber: 17}
    - {body: {log: {n: "1"}}, severityNumber: 13}
    - body: started with a=b
    - body: a="open
---
name: joins a stack trace and keeps what the pattern does not match
add:
  - [parse-regex, 'pattern=(?P<level>[A-Z]{4,5}) (?P<message>.*)']
  - [join-multiline, source=app, 'firstLine=^\d{4} ', where=log.file.name=a.log, wait=200ms]
input:
  - receiver: file_log/app
    path: /var/log/app/a.log
    lines: [banner, version, 2026 ERROR failed, "  at main", "  at start", 2026 INFO done]
  - {receiver: file_log/other, lines: [2026 one, two]}
expect:
  count: 6
  contains:
    - {body: {message: failed, unmatched: "2026 \n  at main\n  at start"}, severityNumber: 17}
    - body: {message: done}
    - body: banner
    - body: two
---
name: joins the lines of one container
add:
  - [kubernetes-pod-logs, exclude=]
  - [join-multiline, 'firstLine=^\S', where=k8s.container.name=java, wait=200ms]
  - [join-multiline, --name=second, firstLine=^E, where=k8s.container.name=go, wait=200ms]
input:
  - receiver: file_log/kubernetes-pod-logs
    path: /var/log/pods/shop_cart-0_49cc7c1f-d370-2c40-b268-6ea7486091d6/java/0.log
    lines:
      - 2026-03-01T10:00:00.000000001Z stdout F Exception
      - "2026-03-01T10:00:00.000000002Z stdout F   at main"
      - 2026-03-01T10:00:00.000000003Z stdout F next
expect:
  count: 2
  contains: [{body: "Exception\n  at main"}, {body: next}]
---
name: drops debug lines when the parsers are added last
add:
  - [remove-secrets]
  - [drop-debug-logs, --name=quiet, source=app]
  - [parse-severity, 'debug=10,20', info=30]
  - [parse-json]
input:
  - receiver: file_log/app
    lines: ['{"level":"debug","msg":"noise"}', '{"level":20,"msg":"noise"}', '{"level":30,"password":"hunter2"}', '{"level":200}', no JSON]
  - {receiver: file_log/other, lines: ['{"level":"debug","msg":"wanted"}']}
expect:
  count: 4
  notContains: [noise, hunter2]
  contains: [{body: {password: "****"}, severityNumber: 9}, wanted, no JSON]
---
name: reads timestamps in their zone
add:
  - [parse-timestamp, timeZone=Europe/Berlin]
  - [parse-timestamp, --name=access, field=at.local, 'format=%d/%b/%Y:%H:%M:%S', timeZone=America/New_York]
  - [parse-json]
input:
  - receiver: file_log/app
    lines:
      - '{"is":"zulu","time":"2026-01-01T00:00:00.123456789Z"}'
      - '{"is":"offset","time":"2026-01-01T05:30:00+05:30"}'
      - '{"is":"spaced","time":"2025-12-31 19:00:00 -0500"}'
      - '{"is":"winter","time":"2026-01-01 01:00:00,250"}'
      - '{"is":"summer","time":"2026-07-01T02:00:00"}'
      - '{"is":"seconds","time":1767225600.5}'
      - '{"is":"millis","time":1767225600123}'
      - '{"is":"nanos","time":1767225600123456789}'
      - '{"is":"format","at":{"local":"31/Dec/2025:19:00:00"}}'
      - '{"is":"named","time":"2026-01-01 00:00:00.123 UTC"}'
      - '{"is":"basic","time":"20260101T000000Z"}'
      - '{"is":"minutes","time":"2026-01-01T00:00Z"}'
      - '{"is":"go","time":"2026-01-01 01:00:00 +0100 CET"}'
      - '{"is":"hours","time":"2026-01-01 02:00:00+02"}'
      - '{"is":"ambiguous","time":"2026-01-01 00:00:00 CST"}'
      - '{"is":"none","time":"yesterday"}'
expect:
  count: 16
  contains:
    - {body: {is: zulu}, time: "2026-01-01T00:00:00.123456789Z"}
    - {body: {is: offset}, time: "2026-01-01T00:00:00Z"}
    - {body: {is: spaced}, time: "2026-01-01T00:00:00Z"}
    - {body: {is: winter}, time: "2026-01-01T00:00:00.250Z"}
    - {body: {is: summer}, time: "2026-07-01T00:00:00Z"}
    - {body: {is: seconds}, time: "2026-01-01T00:00:00.500Z"}
    - {body: {is: millis}, time: "2026-01-01T00:00:00.123Z"}
    - {body: {is: nanos}, time: "2026-01-01T00:00:00.123456789Z"}
    - {body: {is: format}, time: "2026-01-01T00:00:00Z"}
    - {body: {is: named}, time: "2026-01-01T00:00:00.123Z"}
    - {body: {is: basic}, time: "2026-01-01T00:00:00Z"}
    - {body: {is: minutes}, time: "2026-01-01T00:00:00Z"}
    - {body: {is: go}, time: "2026-01-01T00:00:00Z"}
    - {body: {is: hours}, time: "2026-01-01T00:00:00Z"}
    - {body: {is: ambiguous}, time: null}
    - {body: {is: none}, time: null}
---
name: drops by text and by field
add:
  - [parse-json]
  - [drop-logs-by-text, 'text="path": "/health"', source=app]
  - [drop-logs-by-text, --name=pings, 'text=^ping \d+$', match=regex]
  - [drop-logs-by-field, field=http.status, value=200]
  - [drop-logs-by-field, --name=probes, field=service.name, value=probe, match=contains, source=otlp]
input:
  - receiver: file_log/app
    lines: ['{"path": "/health"}', ping 1, ping 1 failed, '{"http":{"status":200}}', '{"http.status":"200"}', '{"http":{"status":2000}}', '{"http":"200"}', '{"service.name":"probe"}']
  - {receiver: file_log/other, lines: ['{"path": "/health", "from": "other"}']}
  - receiver: otlp
    otlp:
      resourceLogs:
        - resource: {attributes: [{key: service.name, value: {stringValue: a-probe}}]}
          scopeLogs: [{logRecords: [{body: {stringValue: noise}}]}]
        - scopeLogs: [{logRecords: [{body: {stringValue: noise}, attributes: [{key: http.status, value: {intValue: 200}}]}]}]
expect:
  count: 5
  contains: [ping 1 failed, "2000", {body: {http: "200"}}, {body: {service.name: probe}}, {body: {from: other}}]
---
name: deletes, renames and masks fields without leaving a copy
add:
  - [delete-field, field=request.headers]
  - [delete-field, --name=path, field=log.file.path, source=app]
  - [rename-field, field=msg, to=message]
  - [rename-field, --name=group, field=a.b, to=c]
  - [mask-field, field=user.email]
  - [mask-field, --name=card, field=card, 'pattern=^\d{4}', replacement=x]
  - [mask-field, --name=host, field=host.name, 'pattern=[a-z]', replacement=xx]
  - [mask-field, --name=line, field=., 'pattern=\S+@\S+', source=other]
  - [parse-json]
input:
  - receiver: file_log/app
    lines:
      - '{"msg":"hi","request":{"headers":{"cookie":"hunter2"},"path":"/a"},"user":{"email":"ada@example.com"},"card":41112222}'
      - '{"msg":"one","message":"two","user.email":["ada@example.com"],"a":{"b":{"n":"1"}}}'
      - plain text
  - {receiver: file_log/other, lines: [mail to ada@example.com sent]}
expect:
  count: 4
  notContains: [hunter2, ada@example.com, /var/log/app]
  contains:
    - body: {message: hi, msg: null, request: {path: /a}, user: {email: "****"}, card: x2222}
    - body: {msg: one, message: two, user.email: "****", a: {b: null}, c: {n: "1"}}
    - {body: plain text, resource: {host.name: xx}}
    - body: mail to **** sent
---
name: masks a part of a field and keeps its structure
add:
  - [mask-field, field=user, 'pattern=\S+@\S+', 'replacement=<"$1">']
  - [mask-field, --name=quoted, field=., 'pattern="pin":\d+']
  - [mask-field, --name=whole, field=., source=other]
  - [delete-field, field=user.ssn]
  - [parse-json, source=app]
input:
  - receiver: file_log/app
    lines:
      - '{"user":{"mail":["to ada@example.com"],"ssn":"hunter2","age":36}}'
      - '{"user":"{\"mail\":\"ada@example.com\",\"n\":1}"}'
      - '{"pin":4711,"user":{"ssn":"hunter2"}}'
  - {receiver: file_log/other, lines: ['{"a":"hunter2"}']}
expect:
  count: 4
  notContains: [hunter2, ada@example.com, "4711"]
  contains:
    - body: {user: {mail: ['to <"$1">'], age: 36}}
    - body: {user: '{"mail":"<\"$1\">","n":1}'}
    - body: "****"
---
name: samples only the chosen records, and no warnings
add: [[sample-logs, percent=0, where=path=/cart], [sample-logs, --name=all, percent=100, keepFrom=none], [parse-logfmt]]
input:
  - {receiver: file_log/app, lines: [path=/cart level=info, path=/cart level=warn, path=/pay level=info]}
expect:
  count: 2
  contains: [{severityText: warn}, /pay]
---
name: drops metrics of one source by name
add:
  - [nginx]
  - [drop-metrics, 'names=go_*,a.b', source=nginx]
  - [drop-metrics, --name=idle, names=cpu, where=state=idle, source=otlp]
  - [drop-debug-logs, source=otlp]
input:
  - receiver: nginx
    otlp:
      resourceMetrics:
        - scopeMetrics:
            - metrics:
                - {name: go_threads, gauge: &one {dataPoints: [{asInt: 1}]}}
                - {name: a.b, gauge: *one}
                - {name: a_b, gauge: *one}
                - {name: cargo_weight, gauge: *one}
  - receiver: otlp
    otlp:
      resourceMetrics:
        - scopeMetrics:
            - metrics:
                - {name: go_info, gauge: *one}
                - {name: cpu, gauge: {dataPoints: [{asInt: 1}, {asInt: 2, attributes: [{key: state, value: {stringValue: idle}}]}]}}
expect:
  count: 4
  notContains: [idle]
  contains: [{name: a_b}, {name: cargo_weight}, {name: go_info}, {name: cpu}]
---
name: never samples the highest levels, and reads classes of statuses
add: [[sample-logs, percent=0], [parse-severity, field=status, 'info=2xx,404', warn=4xx, error=5xx], [parse-json]]
input:
  - receiver: file_log/app
    lines:
      - '{"level":"alert"}'
      - '{"level":"emerg","log":"text"}'
      - '{"level":600,"level_name":"EMERGENCY"}'
      - '{"log":{"level":"error"}}'
      - '{"status":503}'
      - '{"status":"403"}'
      - '{"status":404}'
      - '{"status":5030}'
      - '{"level":"dpanic"}'
expect:
  count: 7
  contains:
    - {severityText: dpanic, severityNumber: 21}
    - {severityText: alert, severityNumber: 21}
    - {severityText: emerg, severityNumber: 21}
    - {severityText: EMERGENCY, severityNumber: 21}
    - {severityText: error, severityNumber: 17}
    - {severityText: ERROR, severityNumber: 17}
    - {severityText: WARN, severityNumber: 13}
---
name: parses access logs and syslog files
add: [[parse-access-log], [parse-syslog, timeZone=UTC]]
input:
  - receiver: file_log/app
    lines:
      - '203.0.113.7 - ada [01/Jan/2026:01:00:00 +0100] "GET /cart?id=1 HTTP/1.1" 503 12 "https://example.com/" "curl \"8\"" 0.003'
      - '::1 - - [01/Jan/2026:00:00:00 +0000] "OPTIONS * HTTP/1.0" 200 -'
      - 'shop:443 203.0.113.8 - - [41/Jan/2026:00:00:00 +0000] "\x16\x03" 400 0 "-" "-"'
      - 'Jan  1 00:00:00 web-1 sshd(pam_unix)[42]: session opened: ada'
      - 'Dec 11 00:00:00 web-2 last message repeated 2 times'
      - '2026-01-01T01:00:00.250000+01:00 web-3 kernel: [1.5] oom'
      - '<33>Jan 01 00:00:00 su: denied'
      - '<11>1 2026-01-01T00:00:00Z web-4 shop - ID7 [a@1 b="c\]"] failed'
      - plain text
expect:
  count: 9
  contains:
    - time: "2026-01-01T00:00:00Z"
      severityText: ERROR
      body:
        client.address: 203.0.113.7
        user.name: ada
        http.request.method: GET
        url.path: /cart
        url.query: "?id=1"
        network.protocol.version: "1.1"
        http.response.status_code: 503
        http.response.body.size: 12
        http.request.header.referer: https://example.com/
        user_agent.original: 'curl \"8\"'
        unmatched: "0.003"
    - {body: {client.address: "::1", user.name: null, time: null}, severityNumber: 9}
    - {body: {server.port: 443, request: '\x16\x03', time: "41/Jan/2026:00:00:00 +0000", user_agent.original: null}, severityNumber: 13}
    - {body: {hostname: web-1, appname: sshd(pam_unix), proc_id: "42", message: "session opened: ada", time: null}, severityText: null}
    - body: {hostname: web-2, message: last message repeated 2 times, time: null}
    - {body: {appname: kernel, message: "[1.5] oom"}, time: "2026-01-01T00:00:00.250Z"}
    - {body: {hostname: null, appname: su, time: null}, severityText: alert, severityNumber: 21}
    - {body: {msg_id: ID7, structured_data: '[a@1 b="c\]"]', message: failed}, severityNumber: 17, time: "2026-01-01T00:00:00Z"}
    - body: plain text
---
name: sets the trace context, and extracts the message after the steps that name it
add:
  - [extract-message]
  - [mask-field, field=msg, pattern=hunter2]
  - [delete-field, field=gcp.http_request.remoteIp]
  - [parse-trace-context]
  - [parse-json]
input:
  - receiver: file_log/app
    lines:
      - '{"msg":"is hunter2","trace":{"id":"4bf92f3577b34da6a3ce929d0e0e4736"},"spanId":"00F067AA0BA902B7"}'
      - '{"message":"one","msg":"two","traceparent":"00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"}'
      - '{"msg":"forged","log.file.name":"b.log","trace_id":"7","span_id":"00f067aa0ba902b7"}'
      - '{"msg":{"a":"b"},"gcp.http_request":{"remoteIp":"hunter2"}}'
  - receiver: otlp
    otlp:
      resourceLogs:
        - scopeLogs:
            - logRecords:
                - traceId: abababababababababababababababab
                  body: {stringValue: own}
                  attributes:
                    - {key: trace_id, value: {stringValue: 4bf92f3577b34da6a3ce929d0e0e4736}}
                    - {key: gcp.http_request, value: {kvlistValue: {values: [{key: remoteIp, value: {stringValue: hunter2}}]}}}
expect:
  count: 5
  notContains: [hunter2]
  contains:
    - {body: is ****, attributes: {msg: null}, traceId: 4bf92f3577b34da6a3ce929d0e0e4736, spanId: 00f067aa0ba902b7}
    - {body: one, attributes: {msg: two}, traceId: 4bf92f3577b34da6a3ce929d0e0e4736, spanId: 00f067aa0ba902b7}
    - {body: {msg: forged, log.file.name: b.log}, traceId: null, spanId: null}
    - body: {msg: {a: b}}
    - {body: own, traceId: abababababababababababababababab}
---
name: drops health checks unless they fail
add:
  - [drop-spans, field=url.path, value=/health]
  - [drop-spans, --name=pings, field=name, value=PING, match=contains, keepErrors=false, where=db=redis]
input:
  - receiver: otlp
    otlp:
      resourceSpans:
        - scopeSpans:
            - spans:
                - {name: noise, attributes: &health [{key: url.path, value: {stringValue: /health}}]}
                - {name: failed, attributes: *health, status: {code: 2}}
                - {name: near, attributes: [{key: url.path, value: {stringValue: /healthy}}]}
                - {name: PING noise, attributes: [{key: db, value: {stringValue: redis}}], status: {code: 2}}
                - {name: PING}
expect:
  count: 3
  notContains: [noise]
---
name: drops a label and merges the series
add:
  - [drop-metric-labels, names=http.*, labels=user, function=sum]
  - [drop-metric-labels, --name=ratios, names=ratio, labels=user, function=max]
input:
  - receiver: otlp
    otlp:
      resourceMetrics:
        - scopeMetrics:
            - metrics:
                - name: http.requests
                  sum:
                    aggregationTemporality: 2
                    dataPoints: &points
                      - {asInt: 3, attributes: &ada [{key: user, value: {stringValue: ada}}, &kept {key: users, value: {stringValue: all}}]}
                      - {asInt: 4, attributes: &bob [{key: user, value: {stringValue: bob}}, *kept]}
                - {name: ratio, gauge: {dataPoints: *points}}
                - {name: other, gauge: {dataPoints: *points}}
                - name: http.duration
                  histogram:
                    aggregationTemporality: 2
                    dataPoints:
                      - {count: 1, sum: 1, explicitBounds: [1], bucketCounts: [1, 0], attributes: *ada}
                      - {count: 2, sum: 3, explicitBounds: [1], bucketCounts: [1, 1], attributes: *bob}
                - {name: http.summary, summary: {dataPoints: [{count: 1, attributes: *ada}, {count: 1, attributes: *bob}]}}
expect:
  count: 7
  notContains: [myriarch.merge]
  contains:
    - {name: http.requests, value: 7, attributes: {user: null, users: all}}
    - {name: ratio, value: 4}
    - {name: http.duration, count: 3}
    - {name: http.summary, attributes: {user: bob}}
    - {name: other, attributes: {user: bob}}
