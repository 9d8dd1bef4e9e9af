# A tag such as v0.2.0 drafts a release: programs for Linux, macOS and Windows, the package, the page and the grammar for editors.
# A run that is started by hand keeps these files as artifacts.
name: Release
on:
  push:
    tags: ['v*']
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  test:
    uses: ./.github/workflows/test.yml

  package:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - name: Compare the tag with the version in Cargo.toml
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(cargo pkgid | sed 's/.*[#@]//')"
      - run: make test-install
      - run: make dist
      - run: |
          mkdir release
          cp target/package/*.crate release
          tar -czf release/crashpoint-page.tar.gz --transform 's/^dist/crashpoint-page/' dist
          tar -czf release/crashpoint-editors.tar.gz -C editors crashpoint
      - uses: actions/upload-artifact@v6
        with:
          name: package
          path: release

  # Built from the package, so each program holds the same page.
  program:
    needs: package
    strategy:
      matrix:
        include:
          - { runner: ubuntu-24.04, target: x86_64-unknown-linux-gnu }
          - { runner: ubuntu-24.04-arm, target: aarch64-unknown-linux-gnu }
          - { runner: macos-latest, target: aarch64-apple-darwin }
          - { runner: macos-15-intel, target: x86_64-apple-darwin }
          - { runner: windows-latest, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.runner }}
    env:
      NAME: crashpoint-${{ matrix.target }}
    steps:
      # For rust-toolchain.toml and the licences.
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v7
        with:
          name: package
          path: download
      - name: Build
        run: |
          mkdir unpacked release "$NAME"
          tar -xzf download/*.crate -C unpacked --strip-components 1
          cargo install --locked --path unpacked --root installed
          cp installed/bin/crashpoint* README.md LICENSE-* "$NAME"
      - name: Check that it serves the page
        run: |
          "$NAME/crashpoint" open --no-browser --port 8427 &
          curl --silent --fail --retry 10 --retry-connrefused --output page.html http://127.0.0.1:8427/
          kill $!
          grep -q '_bg.wasm' page.html
      - if: runner.os != 'Windows'
        run: tar -czf "release/$NAME.tar.gz" "$NAME"
      - if: runner.os == 'Windows'
        run: 7z a "release/$NAME.zip" "$NAME"
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.target }}
          path: release

  draft:
    if: github.ref_type == 'tag'
    needs: [test, program]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          pattern: '{package,x86_64-*,aarch64-*}'
          merge-multiple: true
      - run: |
          sha256sum crashpoint-* > SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --notes 'See CHANGELOG.md.' crashpoint-* SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
