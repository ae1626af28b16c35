package dev.statefulstack.servers.load;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;

/** Publishes confirmed messages to many quorum queues, which nobody consumes. */
final class RabbitMqDriver implements Driver {
    private static final int TIMEOUT_MILLIS = 30_000;

    private final ConnectionFactory factory = new ConnectionFactory();
    private final Channel channel;
    private final int queues;
    private int batches;

    RabbitMqDriver(int queues) throws Exception {
        this.queues = queues;
        factory.useSslProtocol(SSLContext.getDefault());
        factory.setUri("amqps://%s:%s@%s/orders".formatted(Login.get("USERNAME"), Login.get("PASSWORD"), Login.get("ADDRESS")));
        factory.setAutomaticRecoveryEnabled(false);
        factory.setConnectionTimeout(5000);
        factory.setChannelRpcTimeout(TIMEOUT_MILLIS);
        channel = factory.newConnection().createChannel();
        channel.confirmSelect();
    }

    @Override
    public void prepare() throws IOException {
        for (int queue = 0; queue < queues; queue++) {
            channel.queueDeclare("files-" + queue, true, false, false, Map.of("x-queue-type", "quorum"));
        }
    }

    @Override
    public void put(Map<Integer, byte[]> values) throws Exception {
        String queue = "files-" + batches++ % queues;
        for (byte[] value : values.values()) {
            channel.basicPublish("", queue, MessageProperties.PERSISTENT_BASIC, value);
        }
        channel.waitForConfirmsOrDie(TIMEOUT_MILLIS);
    }

    @Override
    public long count(int end) throws IOException {
        long count = 0;
        for (int queue = 0; queue < queues; queue++) {
            count += channel.messageCount("files-" + queue);
        }
        return count;
    }

    @Override
    public Callable<Boolean> connect() throws Exception {
        return factory.newConnection()::isOpen;
    }

    @Override
    public void close() {
        channel.getConnection().abort(1000);
    }
}
