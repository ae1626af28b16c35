# shellcheck shell=sh
# Compiles the Java files beside this script, and runs one. Arguments: the directory with Kafka's client, a class, its arguments.
set -eu
libraries="$1/*" classes=${TMPDIR:-/tmp}/classes
shift
javac -J-XX:+UseSerialGC -J-XX:TieredStopAtLevel=1 -J-Xmx96m -proc:none -nowarn -cp "$libraries" -d "$classes" "${0%/*}"/*.java
exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MaxRAMPercentage=50 -XX:+ExitOnOutOfMemoryError @{mitigations} \
  -cp "$classes:$libraries" "$@"
