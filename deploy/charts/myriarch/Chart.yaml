apiVersion: v2
name: myriarch
description: The control plane for fleets of OpenTelemetry Collectors
type: application
# Both are those of the release; scripts/checks/charts compares them with the project.
version: 0.8.0-SNAPSHOT
appVersion: 0.8.0-SNAPSHOT
# The pause before the stop (preStop.sleep) came with 1.30.
kubeVersion: ">=1.30.0-0"
keywords: [opentelemetry, collector, opamp, gitops]
annotations:
  artifacthub.io/category: monitoring-logging
  artifacthub.io/license: Apache-2.0
