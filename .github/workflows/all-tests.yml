# The tests of `npm run test:all`, with the full cross products. A change runs only a sample.
name: All tests
on:
  schedule:
    - cron: '23 3 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm test -- test/
      - run: sudo apt-get update && sudo apt-get install --yes tmux redis-server postgresql webkit2gtk-driver xvfb xauth
      - run: source .ci/tools.sh && scripts/with-servers.sh npm run test:all
  # The tests above always draw the same cases. This job has new seeds each night.
  search:
    runs-on: ubuntu-24.04
    # The last search, and the shrinking of its failures, may end after the 20 minutes.
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run maintain -- search --minutes 20
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: shrunk-failures
          path: out/search
