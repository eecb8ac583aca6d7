# Saved by myrctl tap at 2027-01-10T00:46:45Z. Secrets that myrctl recognized are removed.
# The records can still contain personal data: read them before you commit them.
sample: lab
input:
  - otlpFile: saved.json
    tap:
      host: lab-1
      missing:
        - 'records may be missing: the collector''s count is unavailable; it needs spec.selfTelemetry in the fleet, and a collector that keeps running and reaches the server'
      passed:
        resource: "53095142"
      pipeline: logs
      position: after
      recordsPerSecond: 2
