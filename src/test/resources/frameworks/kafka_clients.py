"""Programs with confluent-kafka. The argument names a function."""

import sys
import time

from checks import APPLICATION, ENV, expect
from confluent_kafka import Consumer, KafkaException, Producer
from confluent_kafka.admin import AdminClient, ConfigResource, NewTopic

CONFIG = {
    "bootstrap.servers": ENV["KAFKA_ADDRESS"],
    "security.protocol": ENV["KAFKA_PROTOCOL"],
    "sasl.mechanism": ENV["KAFKA_SASL_MECHANISM"],
    "sasl.username": ENV["KAFKA_USERNAME"],
    "sasl.password": ENV["KAFKA_PASSWORD"],
    "ssl.ca.location": ENV["KAFKA_CA_FILE"],
}
ADMIN = AdminClient(CONFIG)


def only(futures):
    return next(iter(futures.values())).result(60)


def create(topic):
    return only(ADMIN.create_topics([NewTopic(topic, 1)]))


def settings(kind, name):
    return only(ADMIN.describe_configs([ConfigResource(kind, name)]))


def first_record(topic):
    consumer = Consumer({**CONFIG, "group.id": ENV["KAFKA_GROUP_ID"], "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    record = consumer.poll(60)
    if record.error():
        raise KafkaException(record.error())
    consumer.commit(record, asynchronous=False)
    consumer.close()
    return record.value()


def round_trip(topic):
    producer = Producer({**CONFIG, "transactional.id": APPLICATION + ".tx"})
    producer.init_transactions(120)
    producer.begin_transaction()
    producer.produce(topic, b"first")
    producer.commit_transaction(60)
    return first_record(topic)


def payments():
    producer = Producer(CONFIG)
    while True:
        producer.produce("payments", b"bad")
        producer.produce("payments", b"good")
        producer.flush()
        time.sleep(3)


def confluent():
    expect("create", None, lambda: create(APPLICATION + ".events"))
    expect("transaction", b"first", lambda: round_trip(APPLICATION + ".events"))
    expect("other topic", b"bad", lambda: first_record("payments"))


def fixed_topic():
    expect("create", None, lambda: create("_schemas"))
    expect("settings", True, lambda: "cleanup.policy" in settings("topic", "_schemas"))
    expect("record", b"first", lambda: round_trip("_schemas"))
    expect("delete", None, lambda: only(ADMIN.delete_topics(["_schemas"])))


def observer():
    expect("topics", True, lambda: "payments" in ADMIN.list_topics(timeout=60).topics)
    expect("topic settings", True, lambda: "cleanup.policy" in settings("topic", "payments"))
    expect("broker settings", True, lambda: "log.dirs" in settings("broker", "0"))
    expect("other group", "payments", lambda: only(ADMIN.describe_consumer_groups(["payments"])).group_id)
    expect("records", b"bad", lambda: first_record("payments"))
    expect("create", None, lambda: create("observed"))


globals()[sys.argv[1]]()
