# The test applications of src/nodes/servers. Only ApplicationsNodesTest needs them, so they are built here, and not with the servers.
: "${checkout:?}" "${cache:?}" "${path:?}"

debian system trixie openjdk-25-jre-headless
quick_java system "/usr/lib/jvm/java-25-openjdk-$(dpkg --print-architecture)"

build() {
  mvn -q --batch-mode -f "$checkout/src/nodes/servers/$1/pom.xml" "-Dservers.folder=$PWD" process-classes
}

# application MODULE COMMAND FOLDER...: an image with these folders of the module's build in /opt.
application() {
  local sources=$checkout/src/nodes/servers/$1 built folder
  reads "$sources"
  built=$cache/$1-$(find "$sources" -type f | sort | xargs cat | sha256sum | cut -c1-16)
  once "$built" build "$1"
  mkdir -p "$1/opt"
  for folder in "${@:3}"; do cp -a "$built/$1/$folder" "$1/opt"; done
  image "test/$1:1" '"User":"1000","Env":["PATH='"$path"'"],"Entrypoint":['"$2"']' system "$1"
}

application spring-boot '"java","-cp","/opt/classes:/opt/lib/*","dev.statefulstack.servers.spring.Application"' classes lib
application quarkus '"java","-jar","/opt/quarkus-app/quarkus-run.jar"' quarkus-app
