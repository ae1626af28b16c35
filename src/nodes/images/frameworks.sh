# The libraries of src/doc/applications/frameworks.md, a schema registry, and a PostgreSQL to migrate from. Only FrameworksNodesTest needs them.
: "${checkout:?}" "${cache:?}" "${path:?}"
sources=$checkout/src/nodes/servers/frameworks
programs=$sources/dev/statefulstack/servers/frameworks
apicurio=3.3.3
reads "$sources"

debian system trixie python3 nodejs openjdk-25-jre-headless postgresql-17 postgresql-17-pgvector
quick_java system "/usr/lib/jvm/java-25-openjdk-$(dpkg --print-architecture)"

hash_of() {
  find "$@" -type f | sort | xargs cat | sha256sum | cut -c1-16
}

# add FOLDER VERSION COMMAND...: fills /opt/FOLDER with the command, which runs once for each version.
add() {
  once "$cache/frameworks-$1-$2" "${@:3}"
  cp -a "$cache/frameworks-$1-$2" "system/opt/$1"
}

build_java() {
  mvn -q --batch-mode -f "$sources/pom.xml" "-P$1" "-Dprograms=$1" "-Dservers.folder=$PWD" process-classes
  mv frameworks/{classes,lib} .
  rm -r frameworks
}

install_node() {
  cp "$sources"/package{,-lock}.json .
  npm ci --ignore-scripts --omit=optional --no-audit --no-fund
}

install_apicurio() {
  mvn -q --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
    "-Dartifact=io.apicurio:apicurio-registry-app:$apicurio:tar.gz:all" "-DoutputDirectory=$PWD"
  tar -xzf ./*.tar.gz --no-same-owner
  rm ./*.tar.gz
}

add python "$(hash_of "$sources/requirements.txt")" python3 -m pip install --quiet --no-deps --no-compile \
  --python-version 3.13 --ignore-requires-python --target . --requirement "$sources/requirements.txt"
add node "$(hash_of "$sources/package-lock.json")" install_node
add apicurio "$apicurio" install_apicurio
for folder in "$programs"/*/; do
  package=$(basename "$folder")
  add "$package" "$(hash_of "$sources"/{pom.xml,src} "$programs/Checks.java" "$folder")" build_java "$package"
done

image test/frameworks:1 '"User":"1000","WorkingDir":"/tmp","Env":["PATH=/usr/lib/postgresql/17/bin:'"$path"'","LANG=C.UTF-8",
  "PYTHONPATH=/opt/python","PYTHONPYCACHEPREFIX=/tmp/python","NODE_PATH=/opt/node/node_modules"]' system
