# Runs the tests for real nodes on kind, with the images that the manifests name. See src/doc/contributing/run-tests.md.
name: published images

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tags:
    name: default tags
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Pull every default image
        run: src/release/pull.sh

  kind:
    needs: tags
    name: ${{ matrix.system }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        system: [cassandra, connect, elasticsearch, etcd, kafka, postgresql, rabbitmq, valkey, zookeeper]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Raise kernel limits for four Kubernetes nodes and for Elasticsearch
        run: sudo sysctl -w fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=524288 vm.max_map_count=1048576
      - uses: helm/kind-action@ef37e7f390d99f746eb8b610417061a60e82a6cc # v1.14.0
        with:
          version: v0.33.0
          kubectl_version: v1.37.0
          node_image: kindest/node:v1.37.0@sha256:a1ed56cfb0e7b93589bdf97c8cd566405a265939e3620fc4f5de89adff580ae5
          cluster_name: statefulstack
          config: src/nodes/kind.yaml
          wait: 5m
      - name: Load the test client
        run: |
          src/nodes/client-image.sh
          kind load docker-image --name statefulstack localhost/statefulstack-client:1
      - name: Test
        env:
          SYSTEM: ${{ matrix.system }}
        run: |
          kind get kubeconfig --name statefulstack >"$RUNNER_TEMP/kubeconfig"
          src/nodes/published.sh "$SYSTEM" "$RUNNER_TEMP/kubeconfig"
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        if: failure()
        with:
          name: logs-${{ matrix.system }}
          path: |
            target/nodes-given-*/**/*.log
            target/surefire-reports/*.txt
          retention-days: 14
