# Saved by myrctl tap at 2026-12-30T15:57:02Z. Secrets that myrctl recognized are removed.
# The records can still contain personal data: read them before you commit them.
sample: lab
input:
  - otlpFile: saved.json
    tap:
      host: lab-1
      passed:
        resource: "53095142"
      pipeline: logs
      position: after
      recordsPerSecond: 1.531
