package com.example.orders;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The checkout team's service. It configures no connection: the platform gives it addresses, logins and certificates. */
@SpringBootApplication
@RestController
public class Orders {
    private final JdbcClient db;
    private final KafkaTemplate<String, String> kafka;

    Orders(JdbcClient db, KafkaTemplate<String, String> kafka) {
        this.db = db;
        this.kafka = kafka;
    }

    public static void main(String[] args) {
        SpringApplication.run(Orders.class, args);
    }

    /** Saves an order, announces it, and returns its ID. */
    @PostMapping("/orders")
    long place(@RequestBody String item) {
        long id = db.sql("insert into orders (item) values (?) returning id").param(item).query(Long.class).single();
        kafka.send("orders", Long.toString(id), item).join();
        return id;
    }
}
