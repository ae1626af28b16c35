"""Programs with pika. The argument names a function."""

import base64
import json
import ssl
import sys
from urllib.request import Request, urlopen

import pika
from checks import APPLICATION, ENV, expect

TLS = ssl.create_default_context(cafile=ENV["MQ_CA_FILE"])


def connect(vhost=ENV["MQ_VHOST"]):
    credentials = pika.PlainCredentials(ENV["MQ_USERNAME"], ENV["MQ_PASSWORD"])
    parameters = pika.ConnectionParameters(
        ENV["MQ_HOST"], int(ENV["MQ_PORT"]), vhost, credentials, ssl_options=pika.SSLOptions(TLS, ENV["MQ_HOST"])
    )
    return pika.BlockingConnection(parameters).channel()


def receive(channel, queue):
    return next(channel.consume(queue, inactivity_timeout=60))


def payments():
    channel = connect()
    channel.exchange_declare("events", "topic", durable=True)
    while True:
        channel.basic_publish("events", "paid", "paid", pika.BasicProperties(content_type="text/plain"))
        channel.connection.sleep(2)


def rpc():
    def call():
        client, server = connect(), connect()
        server.queue_declare("rpc", durable=True)
        replies = client.queue_declare("", exclusive=True).method.queue
        client.basic_publish("", "rpc", "hello", pika.BasicProperties(reply_to=replies))
        _, properties, body = receive(server, "rpc")
        server.basic_publish("", properties.reply_to, body + b"!")
        return receive(client, replies)[2]

    expect("reply", b"hello!", call)
    expect("transient queue", "hello", lambda: connect().queue_declare("hello").method.queue)
    expect("other virtual host", True, lambda: connect("payments").is_open)


def subscriber():
    def server_named():
        channel = connect("payments")
        queue = channel.queue_declare("", exclusive=True).method.queue
        channel.queue_bind(queue, "events", "#")
        return receive(channel, queue)[2]

    def dead_letter(exchange):
        channel, work, dead = connect("payments"), APPLICATION + ".work", APPLICATION + ".dead"
        channel.exchange_declare(dead, "fanout", durable=True)
        channel.queue_declare(dead, durable=True)
        channel.queue_bind(dead, dead)
        channel.queue_declare(work, durable=True, arguments={"x-dead-letter-exchange": exchange, "x-dead-letter-routing-key": dead})
        channel.queue_bind(work, "events", "#")
        channel.basic_reject(receive(channel, work)[0].delivery_tag, requeue=False)
        return receive(connect("payments"), dead)[2]

    expect("server-named queue", b"paid", server_named)
    expect("default exchange", b"paid", lambda: dead_letter(""))
    expect("own exchange", b"paid", lambda: dead_letter(APPLICATION + ".dead"))


def management():
    def get(path):
        credentials = base64.b64encode("{MQ_USERNAME}:{MQ_PASSWORD}".format(**ENV).encode()).decode()
        request = Request(f"https://{ENV['MQ_HOST']}:15671/api/{path}", headers={"Authorization": "Basic " + credentials})
        with urlopen(request, context=TLS, timeout=60) as response:
            return [each["name"] for each in json.load(response)]

    expect("virtual hosts", [APPLICATION], lambda: get("vhosts"))
    expect("users", [], lambda: get("users"))


globals()[sys.argv[1]]()
