# RabbitMQ 4.2 of conda-forge, to upgrade from: no suite of Debian has it. Its Erlang uses Debian's libraries.
. "${here:?}/images/rabbitmq-layout.sh"
version=4.2.5

install_rabbitmq() {
  command -v micromamba >/dev/null || { echo 'the image of RabbitMQ 4.2 needs micromamba' >&2; exit 1; }
  micromamba create --quiet --yes --no-deps --prefix "$PWD/conda" --channel conda-forge "rabbitmq-server=$version" erlang=27.3.4
  mv conda/lib/{erlang,rabbitmq} .
  rm -r conda rabbitmq/sbin/rabbitmq-script-wrapper
  sed -i "s#$PWD/conda#/usr#" erlang/{,erts-*/}bin/erl
  sed -i 's/^SYS_PREFIX=.*/SYS_PREFIX=/' rabbitmq/sbin/rabbitmq-defaults
}
once "${cache:?}/rabbitmq-$version" install_rabbitmq
debian server trixie libstdc++6 libtinfo6 openssl zlib1g "${base_packages[@]:?}"
cp -a "$cache/rabbitmq-$version/erlang" server/usr/lib
cp -a "$cache/rabbitmq-$version/rabbitmq" server/opt
rabbitmq_image $version RUNNING_UNDER_SYSTEMD=true
