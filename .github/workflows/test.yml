# Runs the stages of `make test-all` in parallel jobs, and audits the dependencies. For a push to main, pages.yml calls it before it deploys.
name: Test
on:
  push:
    branches-ignore: [main]
  pull_request:
  workflow_call:
    inputs:
      jobs:
        description: Jobs of tools/workflow/test, as a JSON list; all by default
        type: string
permissions:
  contents: read
jobs:
  test:
    name: ${{ matrix.name }}
    # A pull request from this repository is tested by its push.
    if: github.event_name != 'pull_request' || github.event.pull_request.head.repo.full_name != github.repository
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(inputs.jobs || '["native", "linters", "browser", "release", "servers"]') }}
    # The conformance tests are written for the servers of Debian 12. As root, tools/setup installs them.
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size=2g
    env:
      CRASHPOINT_TOOLS: /opt/crashpoint
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - uses: actions/setup-java@v5
        if: matrix.name == 'servers'
        with:
          distribution: temurin
          java-version: 25
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}
      - uses: actions/cache@v5
        with:
          path: ${{ env.CRASHPOINT_TOOLS }}
          key: tools-${{ matrix.name }}-${{ hashFiles('tools/env.sh', 'Trunk.toml', 'Cargo.toml', 'tests/external/conformance/java/pom.xml') }}
          restore-keys: tools-${{ matrix.name }}-
      - run: tools/workflow/test ${{ matrix.name }}
  deny:
    if: ${{ !inputs.jobs || contains(inputs.jobs, 'linters') }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: EmbarkStudios/cargo-deny-action@v2
        with:
          arguments: --workspace --all-features
