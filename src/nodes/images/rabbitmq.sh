# RabbitMQ of Debian. A suite keeps only its newest version, so no more of it can be fixed.
# The published image's base is Ubuntu, which has perl-base.
debian server sid 'rabbitmq-server=4.*' perl-base
scripts server rabbitmq
user server rabbitmq 999 /var/lib/rabbitmq
# Source: docker-library/rabbitmq 4.2/ubuntu/Dockerfile.
owned 999:999 1777 server/{etc,var/lib,var/log}/rabbitmq server/etc/rabbitmq/conf.d
without server 'python*' socat curl wget
# Idle schedulers of Erlang spin, which takes the processor from the other nodes.
image "rabbitmq:$(version_of rabbitmq-server)-management" '"Env":["PATH='$path'","HOME=/var/lib/rabbitmq","LANG=C.UTF-8",
  "ERL_FLAGS=+sbwt none +sbwtdcpu none +sbwtdio none"],"Entrypoint":["docker-entrypoint.sh"],"Cmd":["rabbitmq-server"]' server
