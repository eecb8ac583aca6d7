# On every node, but with nothing of the node: for a namespace of the level "restricted".
mode: node
endpoint: wss://myriarch.example.com/v1/opamp
token: {secret: myriarch-enrollment}
storage: {hostPath: ""}
hostFolders: []
