# Only actionlint has checked this workflow. It has never run on GitHub.
name: Tests

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * 0'

permissions:
  contents: read

jobs:
  ci:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # earlier releases are built from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      # The lab needs root. bin/test takes its linters from conda-forge.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run

  weekly:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # earlier releases are built from the history
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: '25'
      # The lab needs root. bin/test takes its linters from conda-forge.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" bin/test --long
