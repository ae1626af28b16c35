package dev.statefulstack.servers.frameworks.session;

import dev.statefulstack.servers.frameworks.Checks;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;

/** Spring's cache, without any property of its own. */
@EnableAutoConfiguration
@EnableCaching
public class Caching {
    public static void main(String[] arguments) {
        var prices = SpringApplication.run(Caching.class, "--spring.main.web-application-type=none")
                .getBean(CacheManager.class)
                .getCache("prices");
        Checks.expect("put", "3", () -> {
            prices.putIfAbsent("tea", "3");
            return prices.get("tea", String.class);
        });
        Checks.expect("evict all", null, () -> {
            prices.invalidate();
            return prices.get("tea");
        });
        System.exit(0);
    }
}
