# Proposes updates every week. docs/develop/releasing.md has the commands that complete such a pull request.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    groups:
      java: {update-types: [minor, patch]}
  - package-ecosystem: npm
    directories: [/web, /src/test/node]
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    groups:
      npm: {update-types: [minor, patch]}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: weekly}
    cooldown: {default-days: 7}
    groups:
      actions: {patterns: ["*"]}
