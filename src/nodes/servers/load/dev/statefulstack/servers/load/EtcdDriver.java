package dev.statefulstack.servers.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Uses etcd's JSON gateway. Each value is its own put, because the size of a Raft entry decides the memory. */
final class EtcdDriver implements Driver {
    private static final ExecutorService THREADS = Executors.newFixedThreadPool(16);

    private final Http http = new Http();
    private final String token;

    EtcdDriver() throws Exception {
        String login = "{\"name\": \"%s\", \"password\": \"%s\"}".formatted(Login.get("USERNAME"), Login.get("PASSWORD"));
        token = Http.field(http.send("POST", "/v3/auth/authenticate", "", login), "token");
    }

    private static String key(int number) {
        return Http.base64("/orders/load/%09d".formatted(number));
    }

    @Override
    public void put(Map<Integer, byte[]> values) throws Exception {
        List<Callable<String>> puts = new ArrayList<>();
        values.forEach((number, value) -> puts.add(() ->
                http.send("POST", "/v3/kv/put", token, "{\"key\": \"" + key(number) + "\", \"value\": \"" + Http.base64(value) + "\"}")));
        for (Future<String> put : THREADS.invokeAll(puts)) {
            put.get();
        }
    }

    @Override
    public long count(int end) throws Exception {
        String range = "{\"key\": \"%s\", \"range_end\": \"%s\", \"count_only\": true}".formatted(key(0), key(end));
        return Long.parseLong(Http.field(http.send("POST", "/v3/kv/range", token, range), "count"));
    }

    @Override
    public Callable<Boolean> connect() throws Exception {
        return Login.idleSocket(Login.address(), "GET /version HTTP/1.1\r\nHost: db\r\n\r\n");
    }
}
