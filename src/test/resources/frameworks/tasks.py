"""A Celery worker and its client, on the broker that the application uses."""

import ssl
import subprocess
import sys

from celery import Celery
from checks import ENV, expect

app = Celery("tasks")
if "MQ_ADDRESS" in ENV:
    app.conf.update(
        broker_url="{MQ_PROTOCOL}://{MQ_USERNAME}:{MQ_PASSWORD}@{MQ_ADDRESS}/{MQ_VHOST}".format(**ENV),
        broker_use_ssl={"ca_certs": ENV["MQ_CA_FILE"], "cert_reqs": ssl.CERT_REQUIRED, "server_hostname": ENV["MQ_HOST"]},
        result_backend="file:///tmp",
    )
else:
    url = "{CACHE_PROTOCOL}://{CACHE_USERNAME}:{CACHE_PASSWORD}@{CACHE_ADDRESS}/0".format(**ENV)
    tls = {"ssl_ca_certs": ENV["CACHE_CA_FILE"], "ssl_cert_reqs": ssl.CERT_REQUIRED}
    prefix = {"global_keyprefix": ENV["CACHE_KEY_PREFIX"]}
    app.conf.update(
        broker_url=url,
        broker_use_ssl=tls,
        broker_transport_options=prefix,
        result_backend=url,
        redis_backend_use_ssl=tls,
        result_backend_transport_options=prefix,
    )


@app.task(name="divide", autoretry_for=[ZeroDivisionError], max_retries=1, default_retry_delay=1)
def divide(dividend, divisor):
    return dividend / divisor


if __name__ == "__main__":
    with subprocess.Popen([sys.executable, "-m", "celery", "-A", "tasks", "worker", "-c1"], cwd=sys.path[0]) as worker:
        expect("task", 2, lambda: divide.delay(6, 3).get(120))
        expect("retry and failure", ZeroDivisionError, lambda: type(divide.delay(6, 0).get(60, propagate=False)))
        expect("remote control", 1, lambda: len(app.control.ping(timeout=30, limit=1)))
        worker.terminate()
