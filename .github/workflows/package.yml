name: Package

# It keeps both files with the run, and publishes nothing. See "Packages" in CONTRIBUTING.md.
on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    container: swift:6.3.1-bookworm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - run: .ci/setup curl bzip2
      # Debian's libfyaml has a header under GPL-2; this version is all under the MIT licence.
      - uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: yaml
          micromamba-root-path: /opt/conda
          create-args: libfyaml=0.9.6
      - run: PKG_CONFIG_PATH=/opt/conda/envs/yaml/lib/pkgconfig .ci/packaging/package --out packages
      - name: The tag is the program's version
        if: github.ref_type == 'tag'
        run: ls packages/nocturne-"${GITHUB_REF_NAME#v}"-linux-*.tar.gz
      - uses: actions/upload-artifact@v6
        with:
          name: packages
          path: packages

  without-swift:
    needs: build
    runs-on: ubuntu-24.04
    container: debian:bookworm
    timeout-minutes: 15
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates jq python3-venv
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v7
        with:
          name: packages
          path: packages
      - run: .ci/packaging/try-package packages
