name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    # Only x86-64 is known to pass.
    continue-on-error: ${{ endsWith(matrix.runner, '-arm') }}
    container: swift:6.3.1-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - run: .ci/run
      - uses: actions/upload-artifact@v6
        with:
          name: site-${{ matrix.runner }}
          path: .build/site
          include-hidden-files: true

  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        task:
          # The parts of `.ci/long full`.
          - scenarios
          - pages
          - linters
          - release-tests
          - slow-tests
          - adapters
          - packages
          # Further tasks.
          - witnesses
          - versions
          - growth
          - instructions
          - reference
          - specs
          - fuzz --seconds 120
          - all-faults --seconds 200
    runs-on: ubuntu-24.04
    container: swift:6.3.1-bookworm
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/setup curl bzip2
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/long ${{ matrix.task }}
