# Inventories apply in the order of their names, not in the order of this file.
apiVersion: myriarch.dev/v1alpha1
kind: Inventory
metadata: {name: second}
spec:
  entries:
    - selector: {matchAttributes: {depot: harbor}}
      parameters: {fromInventory: "second inventory, first entry", tier: gold}
    - selector: {matchAttributes: {depot: harbor}}
      labels: {region: coast}
      parameters: {fromInventory: "second inventory, last entry"}
---
apiVersion: myriarch.dev/v1alpha1
kind: Inventory
metadata: {name: first}
spec:
  entries:
    - selector: {matchAttributes: {depot: harbor}}
      labels: {region: unknown, power: grid}
      parameters: {fromInventory: first inventory, extra: []}
