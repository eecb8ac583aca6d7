# Takes OTLP from everything in the cluster.
endpoint: wss://myriarch.example.com/v1/opamp
token: {secret: myriarch-enrollment}
attributes: {site.type: kubernetes, site.id: "0042"}
clusterRole: {enabled: true}
