# A gateway on OpenShift, which gives pods users of its own.
endpoint: wss://myriarch.example.com/v1/opamp
token: {secret: myriarch-enrollment}
runAsUser: null
