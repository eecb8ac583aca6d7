apiVersion: v2
name: myriarch-collector
description: OpenTelemetry Collectors on Kubernetes that myriarch configures
type: application
version: 0.8.0-SNAPSHOT
appVersion: 0.8.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
keywords: [opentelemetry, collector, opamp]
annotations:
  artifacthub.io/category: monitoring-logging
  artifacthub.io/license: Apache-2.0
