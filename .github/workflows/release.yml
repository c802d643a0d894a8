name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/nightly.yml

  build:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: echo "VERSION=${GITHUB_REF_NAME#v}" >>"$GITHUB_ENV"
      - run: .ci/release "$VERSION"
      - name: Build the images, with the same script and base images as the tests
        run: |
          sudo apt-get update -q
          sudo apt-get install -q -y debootstrap debian-archive-keyring
          sudo infra/images/build base
          sudo infra/images/build java
          infra/images/build release "$VERSION"
      - name: Save the images
        run: |
          cd target/release
          docker image ls "countersign/*:$VERSION" --format '{{.Repository}}:{{.Tag}}' | xargs docker save |
            gzip >"countersign-images-$VERSION.tar.gz"
          sha256sum "countersign-images-$VERSION.tar.gz" >>SHA256SUMS
        shell: bash
      - name: Draft the release
        run: gh release create "$GITHUB_REF_NAME" --draft --title "$VERSION" --notes "See CHANGELOG.md." target/release/*
        env:
          GH_TOKEN: ${{ github.token }}
