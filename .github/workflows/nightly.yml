name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      shards: ${{ steps.list.outputs.shards }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # The empty name stands for the checks of every commit, which run again here and may not need a retry.
      - id: list
        run: echo "shards=$(.ci/run --shards | jq --raw-input . | jq --slurp --compact-output '. + [""]')" >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.shard || 'commit-checks' }}
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.list.outputs.shards) }}
    env:
      SHARD: ${{ matrix.shard }}
      FAIL_ON_RETRY: "true"
    steps:
      # The upgrade tests build the previous release from the history.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - if: matrix.shard == 'ledger' || matrix.shard == 'operator' || matrix.shard == 'vault'
        uses: mamba-org/setup-micromamba@v3
      - name: Build the base images, which need root
        if: matrix.shard == 'images' || matrix.shard == 'kubernetes'
        run: |
          sudo apt-get update -q
          sudo apt-get install -q -y debootstrap debian-archive-keyring
          sudo infra/images/build base
          sudo infra/images/build java
      - run: .ci/run ${SHARD:+"$SHARD"}
        env:
          TMPDIR: ${{ runner.temp }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.shard || 'commit-checks' }}
          path: ${{ runner.temp }}/tmp.*/countersign/**/target/*-reports
      - if: matrix.shard == 'coverage'
        uses: actions/upload-artifact@v7
        with:
          name: coverage
          path: target/coverage
