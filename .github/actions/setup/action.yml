name: setup
description: Installs JDK 25 and micromamba. The scripts install the rest.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v4
      with: {distribution: temurin, java-version: "25"}
    - uses: mamba-org/setup-micromamba@v2
      with: {init-shell: none}
