# For the scripts in images/. A layer is a folder that a script fills, or one of two that all share: "base" is a shell with the usual
# tools, and "java" is Java 17.
. "$checkout/src/nodes/debian.sh"

# For what is downloaded or takes long to build.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/statefulstack/images-$(uname -m)
path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin
# The suite of the shared layers, and of the layers that lie on them. It has Java 17: Cassandra 5.0 needs a Security Manager, and
# cp-kafka 7.6 a Java without a file server.
shared_suite=bookworm
tools=(bash coreutils dash findutils grep hostname libc-bin mawk procps sed util-linux)

# reads FILE...: the images are made again when one of these files or folders changes.
reads() {
  printf '%s\n' "$@" >>"$made/inputs"
}

# once FOLDER COMMAND...: unless the folder exists, the command fills it. It runs there.
once() {
  local folder=$1
  shift
  mkdir -p "$(dirname "$folder")"
  (
    flock 7
    [ ! -d "$folder" ] || exit 0
    rm -rf "$folder.new"
    mkdir "$folder.new"
    cd "$folder.new"
    "$@"
    mv "$folder.new" "$folder"
  ) 7>"$folder.lock"
}

# skeleton LAYER: users, and what packages make with scripts, which do not run here.
skeleton() {
  local part
  mkdir -p "$1"/{dev,etc,home,mnt,opt,proc,root,run,sys,tmp,usr/{bin,sbin,lib,lib64,local/bin},var/{tmp,lib,log}}
  chmod 1777 "$1"/{tmp,var/tmp}
  for part in bin sbin lib lib64; do ln -s "usr/$part" "$1/$part"; done
  echo 'hosts: files dns' >"$1/etc/nsswitch.conf"
  ln -s mawk "$1/usr/bin/awk"
  user "$1" root 0 /root
  user "$1" appuser 1000 /home
}

# user LAYER NAME ID HOME, with a group of the same name and id.
user() {
  echo "$2:x:$3:$3::$4:/bin/bash" >>"$1/etc/passwd"
  echo "$2:x:$3:" >>"$1/etc/group"
}

# debian LAYER SUITE PACKAGE...: a whole system of that suite, with a shell, the usual tools and these packages. It needs no "base".
debian() {
  local layer=$1 package
  shift
  downloads=$cache/$1-$(sha256sum <<<"$* ${tools[*]}" | cut -c1-16)
  once "$downloads" download "$@" "${tools[@]}"
  skeleton "$layer"
  for package in "$downloads"/*.deb; do
    dpkg-deb --fsys-tarfile "$package" |
      tar -C "$layer" -xf - --keep-directory-symlink --exclude=./usr/share/{doc,man,locale,info} --exclude=./dev --exclude=gconv
  done
}

download() {
  use_suite "$1" "$PWD/apt"
  apt-get -qq install --download-only -y "${@:2}" >/dev/null
  mv apt/archives/*.deb .
  rm -rf apt
}

# version_of PACKAGE, of the last call of "debian", as its makers count: 9.1.2.
version_of() {
  dpkg-deb --field "$downloads/$1"_*.deb Version | sed -E 's/^[0-9]+://; s/[-+~].*//'
}

# scripts LAYER IMAGE: what stands in for the scripts of the makers' image, from src/nodes/images/files.
scripts() {
  reads "$checkout/src/nodes/images/files/$2"
  mkdir -p "$1"
  cp -a --no-preserve=ownership "$checkout/src/nodes/images/files/$2/." "$1"
}

# maven MODULE: builds a module of src/nodes/servers that "cluster.sh prepare" leaves out, because only tests outside CI need it.
maven() {
  reads "$here/servers/$1"
  mvn -q --batch-mode -f "$here/servers/pom.xml" -pl "$1" process-classes
}

# jars LAYER MODULE PLACE [OTHER]: the jars of a module of src/nodes/servers at their place, and its classes, or those of the other, in /opt/test/classes.
jars() {
  local built=$checkout/target/servers/$2
  reads "$built/lib"
  mkdir -p "$1/$3" "$1/opt/test"
  cp -al "$built/lib/." "$1/$3"
  built=$checkout/target/servers/${4:-$2}
  if [ -d "$built/classes" ]; then
    reads "$built/classes"
    cp -al "$built/classes" "$1/opt/test/classes"
  fi
  chown -R 0:0 "$1/$3" "$1/opt/test"
}

# owned USER:GROUP MODE PATH...: as the upstream Dockerfile sets them. All other files are root's.
owned() {
  chown "$1" "${@:3}"
  chmod "$2" "${@:3}"
}

# without LAYER PROGRAM...: removes programs that the published image lacks, so that no script of ours can depend on them.
without() {
  local program
  for program in "${@:2}"; do
    find "$1"/usr/{bin,sbin} -maxdepth 1 -name "$program" -delete
  done
}

# busybox LAYER: BusyBox's text and process tools in place of GNU's, as in Alpine. It goes on top of "base". Not its shell:
# Debian's build runs its own cat where Alpine's finds that of coreutils.
busybox() {
  local program
  downloads=$cache/busybox
  once "$downloads" download "$shared_suite" busybox-static
  dpkg-deb -x "$downloads"/busybox-static_*.deb "$1.deb"
  install -D "$(find "$1.deb" -type f -name busybox -path '*/bin/*')" "$1/usr/bin/busybox"
  for program in awk find grep hostname kill pgrep pkill ps sed xargs; do ln -s busybox "$1/usr/bin/$program"; done
}

# jar_version MODULE ARTIFACT
jar_version() {
  basename "$checkout/target/servers/$1/lib/$2"-[0-9]*.jar .jar | sed "s/^$2-//"
}

# quick_java LAYER HOME: the command "java". These servers live for a minute and have little to do, so the start is what costs: no
# second compiler, no verifier, a serial collector.
quick_java() {
  mkdir -p "$1/usr/local/bin"
  cat >"$1/usr/local/bin/java" <<END
#!/bin/bash
exec $2/bin/java -XX:TieredStopAtLevel=1 -XX:+NeverActAsServerClassMachine -XX:NewRatio=7 -XX:-UsePerfData \\
  -XX:-PrintWarnings -Xverify:none "\$@"
END
  chmod +x "$1/usr/local/bin/java"
}

# reduce_to_jre LAYER HOME: turns the JDK of the last call of "debian" into a JRE like Temurin's, which the published images have.
reduce_to_jre() {
  once "$downloads-jre" link_jre "$PWD/$1" "$2"
  find "$1$2/bin" -type f ! -name java ! -name keytool -delete
  rm -rf "$1$2"/{jmods,lib/modules,lib/server/*.jsa}
  cp "$downloads-jre/modules" "$1$2/lib"
  cp "$downloads-jre/classes.jsa" "$1$2/lib/server"
}

# link_jre LAYER HOME: the modules without the compiler and the other tools, which even Debian's JRE has, and their class archive.
link_jre() {
  local modules
  modules=$(basename -s .jmod "$1$2"/jmods/*.jmod |
    grep -vE '^jdk\.(attach|compiler|editpad|hotspot\.agent|internal\.(ed|le|opt|jvmstat)|j(artool|avadoc|cmd|console|deps|di|link|package|shell|statd))$' |
    paste -sd,)
  # Without /proc, the launcher does not find its libraries.
  LD_LIBRARY_PATH=$2/lib chroot "$1" "$2/bin/jlink" -J-XX:TieredStopAtLevel=1 --output /tmp/jre --add-modules "$modules"
  LD_LIBRARY_PATH=/tmp/jre/lib chroot "$1" /tmp/jre/bin/java -Xshare:dump >/dev/null
  mv "$1"/tmp/jre/lib/{modules,server/classes.jsa} .
  rm -r "$1/tmp/jre"
}

shared_base() {
  debian files "$shared_suite"
}

shared_java() {
  local home=/usr/lib/jvm/java-17-openjdk-$(dpkg --print-architecture)
  debian files "$shared_suite" openjdk-17-jdk-headless
  reduce_to_jre files "$home"
  # Each image has its own programs.
  find files/usr/{bin,sbin} -mindepth 1 ! -name openssl -delete
  quick_java files "$home"
}

# Stores its input, and prints the hash.
blob() {
  local file hash
  file=$(mktemp "$made/blob.XXXXXX")
  hash=$(tee "$file" | sha256sum | cut -d' ' -f1)
  mv "$file" "$made/blobs/sha256/$hash"
  echo "$hash"
}

# note FOLDER: a layer with one file, which names the folder. images.sh puts the folder's files in its place.
note() {
  echo "$1" >"$made/.files"
  tar -C "$made" --mtime=@0 -cf - .files | blob
}

# describe TYPE HASH: the fields by which OCI refers to a blob.
describe() {
  echo "\"mediaType\":\"application/vnd.oci.image.$1\",\"digest\":\"sha256:$2\",\"size\":$(stat -c %s "$made/blobs/sha256/$2")"
}

# image NAME SETTINGS LAYER...: NAME is as manifests write it, and its tag is the version that is in it. SETTINGS are the fields of an
# image's config, in JSON.
image() {
  local name=$1 settings=$2 part hash shared layers='' ids=''
  for part in "${@:3}"; do
    if [ -d "$part" ]; then
      hash=$(note "$PWD/$part")
    else
      shared=$store/shared/$part-$(sha256sum <"$here/layers.sh" | cut -c1-16)
      once "$shared" "shared_$part"
      hash=$(note "$shared/files")
    fi
    layers+="{$(describe layer.v1.tar "$hash")}," ids+="\"sha256:$hash\","
  done
  hash=$(blob <<<"{\"architecture\":\"$(dpkg --print-architecture)\",\"os\":\"linux\",\"config\":{$settings},
    \"rootfs\":{\"type\":\"layers\",\"diff_ids\":[${ids%,}]}}")
  hash=$(blob <<<"{\"schemaVersion\":2,\"config\":{$(describe config.v1+json "$hash")},\"layers\":[${layers%,}]}")
  echo "$name" >>"$made/names"
  [[ $name == */* ]] || name=library/$name
  [[ ${name%%/*} == *.* ]] || name=docker.io/$name
  echo "{$(describe manifest.v1+json "$hash"),\"annotations\":{\"io.containerd.image.name\":\"$name\"}}" >>"$made/manifests"
}
