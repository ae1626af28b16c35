package dev.statefulstack.servers.load;

import java.io.IOException;
import java.util.Map;

/** Stores documents with one binary field in many indices. */
final class ElasticsearchDriver implements Driver {
    /** So many neighbors share an index, so that a bulk request syncs few translogs. */
    private static final int NEIGHBORS = 100;

    private final Http http = new Http();
    private final String login = "Basic " + Http.base64(Login.get("USERNAME") + ":" + Login.get("PASSWORD"));
    private final int indices;

    ElasticsearchDriver(int indices) {
        this.indices = indices;
    }

    @Override
    public void prepare() throws Exception {
        String existing = http.send("GET", "/orders-*", login, "");
        for (int index = 0; index < indices; index++) {
            if (!existing.contains("\"orders-" + index + "\"")) {
                http.send("PUT", "/orders-" + index, login,
                        "{\"settings\": {\"auto_expand_replicas\": \"0-1\"}, \"mappings\": {\"properties\": {\"value\": {\"type\": \"binary\"}}}}");
            }
        }
    }

    @Override
    public void put(Map<Integer, byte[]> values) throws Exception {
        StringBuilder bulk = new StringBuilder();
        values.forEach((number, value) -> bulk.append("{\"index\": {\"_index\": \"orders-%d\", \"_id\": \"%d\"}}\n{\"value\": \"%s\"}\n"
                .formatted(number / NEIGHBORS % indices, number, Http.base64(value))));
        String answer = http.send("POST", "/_bulk?filter_path=errors,items.*.error.type", login, bulk.toString());
        if (!Http.field(answer, "errors").equals("false")) {
            throw new IOException(answer);
        }
    }

    @Override
    public long count(int end) throws Exception {
        http.send("POST", "/orders-*/_refresh", login, "");
        return Long.parseLong(Http.field(http.send("GET", "/orders-*/_count", login, ""), "count"));
    }
}
