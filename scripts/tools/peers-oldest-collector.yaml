# Input of the collector builder for the tests of the oldest supported release.
dist:
  name: otelcol
  description: Oldest collector of the end-to-end tests
  version: "@VERSION@"
  output_path: ./collector
receivers:
  - gomod: go.opentelemetry.io/collector/receiver/otlpreceiver v0.149.0
  - gomod: go.opentelemetry.io/collector/receiver/nopreceiver v0.149.0
processors:
  - gomod: go.opentelemetry.io/collector/processor/batchprocessor v0.149.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/processor/filterprocessor v0.149.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/processor/logdedupprocessor v0.149.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/processor/redactionprocessor v0.149.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/processor/transformprocessor v0.149.0
exporters:
  - gomod: go.opentelemetry.io/collector/exporter/nopexporter v0.149.0
  - gomod: go.opentelemetry.io/collector/exporter/otlphttpexporter v0.149.0
connectors:
  - gomod: go.opentelemetry.io/collector/connector/forwardconnector v0.149.0
extensions:
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/extension/opampextension v0.149.0
  - gomod: github.com/open-telemetry/opentelemetry-collector-contrib/extension/healthcheckextension v0.149.0
providers:
  - gomod: go.opentelemetry.io/collector/confmap/provider/envprovider v1.55.0
  - gomod: go.opentelemetry.io/collector/confmap/provider/fileprovider v1.55.0
  - gomod: go.opentelemetry.io/collector/confmap/provider/yamlprovider v1.55.0
