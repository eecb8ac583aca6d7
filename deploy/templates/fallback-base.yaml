# Merged under fallback.yaml, which can override it. Without it the fallback opens port 8888, and
# crashes on a host where another collector has that port.
service:
  telemetry:
    metrics:
      level: none
