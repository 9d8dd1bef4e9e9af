# Publishes the page on GitHub Pages if its tests pass.
# Choose "GitHub Actions" as the source in the repository's settings, under "Pages".
name: Pages
on:
  push:
    branches: [main]
  workflow_dispatch:
# A running deployment is finished, of those that wait only the last.
concurrency:
  group: pages
  cancel-in-progress: false
jobs:
  page-tests:
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml
    with:
      jobs: '["native", "browser", "release"]'
  # The deployment does not wait for these.
  other-tests:
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml
    with:
      jobs: '["linters", "servers"]'
  build:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - id: pages
        uses: actions/configure-pages@v6
      - run: make dist URL="$URL"
        env:
          URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
  deploy:
    needs: [page-tests, build]
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
