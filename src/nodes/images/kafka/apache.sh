# For kafka.sh and kafka-4.3.sh.
# Source: apache/kafka docker/jvm/Dockerfile, on Temurin's Alpine image, which has GNU's coreutils and OpenSSL.
# shellcheck disable=SC2154 # images.sh sets "here", and kafka/layers.sh "temurin".
. "$here/images/kafka/layers.sh"

# apache_kafka MODULE...: an image for each module.
apache_kafka() {
  local program module java
  busybox alpine
  # The image has procps.
  rm -f alpine/usr/bin/{kill,pgrep,pkill,ps}
  for program in cmp diff gzip nc tar vi wget which; do ln -sf busybox "alpine/usr/bin/$program"; done
  for module; do
    # Source: apache/kafka-site 9889acf1, java4shell-cve-2026-114938.md. The workers stand in for those of the default version.
    case $module in
      kafka-3.9 | kafka-4.3) java=21 ;;
      *) java=25 ;;
    esac
    [ -d "jre-$java" ] || java_layers "$java"
    sed -i '/^appuser:/s#:/home:#:/home/appuser:#' "jre-$java/etc/passwd"
    scripts "$module" apache-kafka
    kafka "$module" "$module" /opt/kafka/libs /opt/kafka/bin/kafka-%.sh /opt/kafka/config /opt/kafka/logs
    cp "$module"/opt/kafka/config/*log4j* "$module"/etc/kafka/docker
    mkdir -p "$module"/{home/appuser,usr/logs,mnt/shared/config,var/lib/kafka/data,etc/kafka/secrets}
    owned 1000:1000 755 "$module"/{home/appuser,usr/logs,opt/kafka{,/bin,/libs,/config,/logs},mnt/shared/config}
    owned 1000:1000 644 "$module"/opt/kafka/config/*
    owned 1000:0 775 "$module"/{var/lib/kafka{,/data},etc/kafka{,/secrets,/docker}}
    image "apache/kafka:$(jar_version "$module" kafka_2.13)" '"User":"appuser","Env":['"$temurin"'],"Cmd":["/etc/kafka/docker/run"]' \
      "jre-$java" alpine "$module"
  done
}
