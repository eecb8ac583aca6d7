# The SHA-256 for each set of arguments, then the configuration for the first.
# 648a554acde7f1998a04c7322dc1e78f29ae310d5081774f87fea264dc04e5bb {"firstLine":"^\\d{4}-\\d\\d-\\d\\d"}
# b74938ed04b78d3bfe87c6855d89b3dfbeca6402e404760a17d44f96ae5e2644 {"firstLine":"\\d+"}
# 3e2572eba1ebd4c9c4b381c2be85fe678b726c7b4f80fdb51a87b76e9830ec3c {"firstLine":"\"a"}
# 02be7eb5bcdec4fbba29b7a8aa6fcf37232fd775c7d5b853ecaf226968c19668 {"firstLine":"^\\d{4}-\\d\\d-\\d\\d","source":"app"}
# c223a114ffee2b83a1cd8235a3d3cee23d03051d31f96f92cebbb31cbc48981e {"firstLine":"^\\d{4}-\\d\\d-\\d\\d","where":"a.b=$c"}
exporters:
  nop: {}
processors:
  batch: {}
  transform/ours: {}
receivers:
  file_log/app:
    include:
      - /a
    include_file_path: true
    operators:
      - combine_field: body
        force_flush_period: 2s
        id: join-multiline
        is_first_entry: body matches "^\\d{4}-\\d\\d-\\d\\d"
        max_log_size: 512KiB
        max_unmatched_batch_size: 1
        type: recombine
    preserve_leading_whitespaces: true
  file_log/other:
    include:
      - /b
    include_file_path: true
    operators:
      - combine_field: body
        force_flush_period: 2s
        id: join-multiline
        is_first_entry: body matches "^\\d{4}-\\d\\d-\\d\\d"
        max_log_size: 512KiB
        max_unmatched_batch_size: 1
        type: recombine
    preserve_leading_whitespaces: true
  nop: {}
service:
  pipelines:
    logs:
      exporters:
        - nop
      processors:
        - transform/ours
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
