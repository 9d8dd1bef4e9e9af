# Runs the checks that take too long for each push, or that can fail without a change.
name: Weekly
on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        name: [reports, exhaustive, exhaustive-slow, new-seed, dist]
    steps:
      - uses: actions/checkout@v7
      - run: tools/workflow/weekly ${{ matrix.name }}
  check:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
      - run: cargo check --locked
