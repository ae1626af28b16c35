package dev.statefulstack.internal.systems.elasticsearch;

import static dev.statefulstack.internal.model.Framework.QUARKUS;
import static dev.statefulstack.internal.model.Framework.SPRING_BOOT;

import dev.statefulstack.internal.model.Connection;

/**
 * What an application gets from Elasticsearch. Sources: Spring Boot 4.2.1 ElasticsearchProperties; Quarkus 3.33.2
 * ElasticsearchConfig and RestClientBuilderHelper.
 */
public final class ElasticsearchConnection {
    private ElasticsearchConnection() {}

    public static Connection of(Connection common) {
        return common.withUrl()
                .with("INDEX_PREFIX", ElasticsearchUsers.prefix(common.login().name()))
                .pass(SPRING_BOOT, "spring.elasticsearch.uris", Connection.URL)
                .passCredentials(SPRING_BOOT, "spring.elasticsearch.")
                .withSslBundle("spring.elasticsearch.restclient.ssl.bundle", "elasticsearch")
                .pass(QUARKUS, "quarkus.elasticsearch.hosts", Connection.ADDRESS)
                .pass(QUARKUS, "quarkus.elasticsearch.protocol", Connection.PROTOCOL)
                .passCredentials(QUARKUS, "quarkus.elasticsearch.")
                .withoutCaProperty(QUARKUS, "into the SSLContext of an @ElasticsearchClientConfig bean");
    }
}
