# For the scripts of RabbitMQ. Source: docker-library/rabbitmq, Dockerfile-ubuntu.template.
reads "${here:?}/images/rabbitmq-layout.sh"

# The published image's base is Ubuntu, which has perl-base.
base_packages=(perl-base gosu ca-certificates)

# rabbitmq SUITE PACKAGE [VARIABLE]: the image of Debian's RabbitMQ.
rabbitmq() {
  debian server "$1" "$2" "${base_packages[@]}"
  mv server/usr/lib/rabbitmq/lib/rabbitmq_server-* server/opt/rabbitmq
  rabbitmq_image "$(version_of rabbitmq-server)" "${3:-}"
}

# rabbitmq_image VERSION [VARIABLE]: arranges the layer "server", with /usr/lib/erlang and /opt/rabbitmq, as the published image.
rabbitmq_image() {
  local erlang=server/opt/erlang program
  cat server/usr/share/ca-certificates/mozilla/*.crt >server/etc/ssl/certs/ca-certificates.crt

  mkdir -p $erlang/{bin,lib}
  mv server/usr/lib/erlang $erlang/lib
  sed -i --follow-symlinks 's#/usr/lib/erlang#/opt/erlang/lib/erlang#' $erlang/lib/erlang/{,erts-*/}bin/erl
  for program in epmd erl erlc escript; do ln -s "../lib/erlang/bin/$program" $erlang/bin; done
  find $erlang -type d \( -name examples -o -name src -o -name include \) -prune -exec rm -r {} +
  rm -rf server/{usr,var}/lib/rabbitmq
  without server 'erl*' epmd escript rabbitmqctl 'rabbitmq-*' 'python*' socat curl wget nc

  scripts server rabbitmq
  user server rabbitmq 999 /var/lib/rabbitmq
  echo '[rabbitmq_management,rabbitmq_prometheus].' >server/etc/rabbitmq/enabled_plugins
  mkdir -p server/var/{lib,log}/rabbitmq
  chown -R 999:999 server/{etc,opt}/rabbitmq
  owned 999:999 1777 server/{etc,var/lib,var/log}/rabbitmq server/etc/rabbitmq/conf.d
  # ERL_FLAGS is ours: idle schedulers of Erlang spin, which takes the processor from the other nodes.
  image "rabbitmq:$1-management" '"Env":["PATH=/opt/rabbitmq/sbin:/opt/erlang/bin:'"${path:?}"'",
    "RABBITMQ_HOME=/opt/rabbitmq","RABBITMQ_DATA_DIR=/var/lib/rabbitmq","HOME=/var/lib/rabbitmq",'"${2:+\"$2\",}"'
    "LANG=C.UTF-8","LANGUAGE=C.UTF-8","LC_ALL=C.UTF-8","ERL_FLAGS=+sbwt none +sbwtdcpu none +sbwtdio none"],
    "Volumes":{"/var/lib/rabbitmq":{}},"Entrypoint":["docker-entrypoint.sh"],"Cmd":["rabbitmq-server"]' server
}
