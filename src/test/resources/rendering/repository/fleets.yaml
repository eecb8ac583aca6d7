apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: layers, labels: {owner: storage}}
spec:
  selector:
    matchExpressions:
      - {key: case, operator: In, values: [layers]}
  blueprint: child
  parameters:
    fromFleet: fleet
    fromAgent: fleet
    fromInventory: fleet
    tier: iron
    headers: {b: fleet, c: fleet}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: preferred, labels: {owner: network}}
spec:
  priority: 10
  selector:
    matchAttributes: {case: layers, labels.ring: canary}
  blueprint: parent
  parameters: {tier: gold}
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: templates}
spec:
  selector:
    matchAttributes: {case: templates}
  blueprint: templates
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: forms}
spec:
  selector:
    matchAttributes: {case: forms}
  blueprint: forms
---
apiVersion: myriarch.dev/v1alpha1
kind: Fleet
metadata: {name: windows}
spec:
  selector:
    matchAttributes: {case: windows}
  blueprint: windows
