name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  ci:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 0, persist-credentials: false} # The upgrade test builds the previous release.
      - uses: ./.github/actions/setup
      - run: sudo --preserve-env=JAVA_HOME env "PATH=$PATH" .ci/run
