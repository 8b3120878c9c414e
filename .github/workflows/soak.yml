name: Nightly soak
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 350
    steps:
      - uses: actions/checkout@v4
        with: {fetch-depth: 0, persist-credentials: false}
      - uses: ./.github/actions/setup
      - uses: actions/cache@v4 # Where the last successful night stopped.
        with:
          path: integration-tests/target/soak/ended
          key: soak-${{ github.run_id }}
          restore-keys: soak-
      - run: sudo --preserve-env=JAVA_HOME env "PATH=$PATH" .ci/install
      - run: sudo --preserve-env=JAVA_HOME env "PATH=$PATH" integration-tests/soak --minutes 300
      - if: failure()
        uses: actions/upload-artifact@v4
        with: {name: logs, path: integration-tests/target/soak}
