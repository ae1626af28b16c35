package com.example.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.platform.Platform;
import dev.statefulstack.junit.LocalServers;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@SpringBootTest
class OrdersTest {
    @RegisterExtension
    static LocalServers servers = LocalServers.of(Platform.staging()).forApplication("orders");

    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry registry) {
        servers.addTo(registry::add);
    }

    @Autowired Orders orders;
    @Autowired JdbcClient db;
    @Autowired KafkaTemplate<String, String> kafka;
    @Autowired ConsumerFactory<String, String> consumers;

    @Test
    void anOrderIsSavedAndAnnounced() {
        long id = orders.place("tea");

        assertThat(db.sql("select item from orders where id = ?").param(id).query(String.class).single()).isEqualTo("tea");
        try (var consumer = consumers.createConsumer()) {
            List<TopicPartition> partitions = consumer.partitionsFor("orders").stream()
                    .map(each -> new TopicPartition(each.topic(), each.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            assertThat(consumer.poll(Duration.ofSeconds(30))).extracting(record -> record.value()).containsExactly("tea");
        }
    }

    @Test
    void theServiceHasItsOwnLogin() {
        assertThat(db.sql("select session_user").query(String.class).single()).isEqualTo("orders");
    }

    @Test
    void anotherTeamsTopicIsDenied() {
        assertThatThrownBy(() -> kafka.send("payments", "tea").join()).hasRootCauseInstanceOf(TopicAuthorizationException.class);
    }
}
