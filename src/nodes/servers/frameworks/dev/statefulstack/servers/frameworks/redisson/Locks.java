package dev.statefulstack.servers.frameworks.redisson;

import dev.statefulstack.servers.frameworks.Checks;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Redisson's starter. Every name has the login's prefix, but Redisson derives others from it. */
@EnableAutoConfiguration
public class Locks {
    public static void main(String[] arguments) {
        var redisson = SpringApplication.run(Locks.class).getBean(RedissonClient.class);
        String prefix = System.getenv("CACHE_KEY_PREFIX") + UUID.randomUUID();
        var lock = redisson.getLock(prefix + "lock");
        Checks.expect("lock", true, lock::tryLock);
        Checks.expect("unlock", false, () -> {
            lock.unlock();
            return lock.isLocked();
        });
        Checks.expect("map with expiry", "3", () -> {
            var prices = redisson.getMapCache(prefix + "prices");
            prices.put("tea", "3", 1, TimeUnit.HOURS);
            return prices.get("tea");
        });
        Checks.expect("rate limiter", List.of(true, false), () -> {
            var limiter = redisson.getRateLimiter(prefix + "limiter");
            limiter.trySetRate(RateType.OVERALL, 1, Duration.ofHours(1));
            return List.of(limiter.tryAcquire(), limiter.tryAcquire());
        });
        System.exit(0);
    }
}
