#!/usr/bin/env bash
# Which tests of real servers CI starts, by the beginnings of their names. Starting a server again proves nothing new where its manifests, its
# image and its test are those that CI has seen. So these start:
#   - the systems of which something has changed since yesterday's main, as git has it;
#   - one more, which the commit's id chooses;
#   - all, where the clone is shallow or the version is a release.
# There is no option: nobody leaves out a test by hand. The log says what was left out.
set -euo pipefail
cd "${1:-$(dirname "$0")/../..}"

# A system, as its files are called, and its tests.
declare -A tests=(
  [kafka]='Kafka*,TakeOver*,Capture*' [cassandra]='Cassandra*' [search]='Elasticsearch*,OpenSearch*'
  [zookeeper]='ZooKeeper*' [etcd]='Etcd*' [rabbitmq]='RabbitMq*' [valkey]='Valkey*' [postgresql]='PostgreSql*' [monitoring]='Monitoring*'
)
systems=(kafka cassandra search zookeeper etcd rabbitmq valkey postgresql monitoring)

all() {
  echo "real servers: all systems start, because $1" >&2
  echo '*'
  exit
}

[ "$(git rev-parse --is-shallow-repository)" = false ] || all 'this clone is shallow'
grep -q '<version>.*-SNAPSHOT</version>' pom.xml || all 'this is a release'
base=$(git rev-list -1 --first-parent --before='1 day ago' HEAD)
[ -n "$base" ] || all 'main is younger than a day'

declare -A starts=()
while read -r file; do
  found=
  # Redis has the stack and the tests of Valkey.
  name=${file,,} name=${name//redis/valkey}
  for system in "${systems[@]}"; do
    if [[ $name == *"$system"* ]]; then
      found=yes
      starts[$system]=$file
    fi
  done
  # What all share: the network, the kubelet, the build of the servers.
  [ -n "$found" ] || [[ $file == golden/* || $file == templates/* ]] || all "$file has changed"
done < <(git diff --name-only "$base" HEAD -- golden templates src/nodes src/kube/{cluster,go.mod,programs.sh} \
  src/test/java/dev/statefulstack/nodes src/test/resources/monitoring src/test/charts/kafka ':!golden/released' \
  ':!src/nodes/docker.sh' ':!src/test/java/dev/statefulstack/nodes/'{Compose,Docker}'*')

commit=$(git rev-parse --short=7 HEAD)
chosen=${systems[$((16#$commit % ${#systems[@]}))]}
: "${starts[$chosen]:="chosen by commit $commit"}"
names='Applications*,Backup*,End*,Frameworks*,Ipv6*,Refusals*,Operations*,Development*,Secrets*,Securing*,Doctor*,Durability*,EffectiveSettings*,Isolation*,ManyTopics*,LoadBalancer*,LostNode*,Mistakes*,NodeSpread*,OpenShift*,MovingData*,ScaleDown*,GitOps*,Promotion*,CertManager*,Prometheus*,Tenant*,Upgrade*,Interruptions*,Rebuild*,Rotations*,SecurityPhases*,Loaded*,Shop*,SlowCatchUp*,ConnectionLimit*,ServerBenchmark*,Topologies*'
for system in "${systems[@]}"; do
  if [ -n "${starts[$system]:-}" ]; then
    echo "real servers: $system starts: ${starts[$system]}" >&2
    names+=,${tests[$system]}
  else
    echo "real servers: $system is left out: nothing of it has changed since ${base:0:7}" >&2
  fi
done
echo "$names"
