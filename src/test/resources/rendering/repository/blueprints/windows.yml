# A byte order mark, CRLF line ends and the ending .yml.
apiVersion: myriarch.dev/v1alpha1
kind: Blueprint
metadata: {name: windows}
spec:
  extends: root
  config:
    processors:
      probe/windows:
        path: C:\ProgramData\logs\*.log
        script: |
          first
          last
