---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: layers-defaults}
spec:
  attributes: {case: layers}
---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: layers-attributes}
spec:
  attributes: {case: layers, depot: hill, workers: "8", ratio: "2.0", verbose: "true", interval: 1h0m}
---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: layers-inventory}
spec:
  attributes: {case: layers, depot: harbor}
---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: layers-priority}
spec:
  attributes: {case: layers}
  labels: {ring: canary}
---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: templates}
spec:
  attributes: {case: templates, rack: "007"}
---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: forms}
spec:
  attributes: {case: forms}
---
apiVersion: myriarch.dev/v1alpha1
kind: SampleAgent
metadata: {name: windows}
spec:
  attributes: {case: windows}
