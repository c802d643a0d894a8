name: Set up the build tools
description: Installs the language runtimes that .ci/run expects. That script installs the other test dependencies.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: "25"
        cache: maven
    - name: Install Maven, because the runner's version is too old
      shell: bash
      env:
        VERSION: 3.10.3
        SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
      run: |
        cd "$RUNNER_TEMP"
        curl --fail --silent --show-error --location --retry 3 --output maven.tar.gz \
          "https://archive.apache.org/dist/maven/maven-3/$VERSION/binaries/apache-maven-$VERSION-bin.tar.gz"
        echo "$SHA512  maven.tar.gz" | sha512sum --check
        tar --extract --file maven.tar.gz
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
    # The last version is the default. BigchainDB does not run on Python 3.12 or newer, and uses python3.11.
    - uses: actions/setup-python@v7
      with:
        python-version: |
          3.11
          3.15
    - uses: actions/setup-go@v7
      with:
        go-version: "1.27"
        cache-dependency-path: infra/bigchaindb/node/tendermint/go.sum
    - uses: actions/setup-node@v7
      with:
        node-version: "26"
