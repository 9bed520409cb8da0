# `.ci/run` on Linux, and a short job on other platforms.
name: Checks
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: sudo apt-get update && sudo apt-get install --yes tmux redis-server postgresql
      - run: .ci/run
  platforms:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    # Nobody has seen these pass yet. Then remove this line, and update "Platforms" in docs/how-to/install.md.
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run sim scenarios/chord-churn.yaml
      - run: ./peerscope why famous/raft-figure-8
      - run: ./peerscope verify "scenarios/originals/*.yaml" --seeds 1
      - run: ./peerscope new out/project --for protocol
      - run: npm install && npm test
        working-directory: out/project
      - name: The pinned fingerprints
        run: npm test test/e2e/scenarios/shipped.test.ts
