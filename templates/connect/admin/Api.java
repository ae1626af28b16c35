import com.fasterxml.jackson.databind.*;
import java.io.*;
import java.net.URI;
import java.net.http.*;
import java.nio.file.*;
import java.security.*;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import javax.net.ssl.*;

/** The REST API of one worker, which forwards requests to the others. */
record Api(HttpClient client, String url) {
    static final ObjectMapper JSON = new ObjectMapper();

    /** An answer with a status other than 2xx. */
    static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;
        final int status;

        Refusal(int status, String message) {
            super(message);
            this.status = status;
        }
    }

    /** Returns the first worker that has joined the group. */
    static Api find(HttpClient client, JsonNode urls) throws Difference, InterruptedException {
        for (JsonNode url : urls) {
            try {
                Api api = new Api(client, url.asText());
                api.call("GET", "/health");
                return api;
            } catch (IOException e) {
                Connectors.log(url.asText() + ": " + Clients.reason(e));
            }
        }
        throw Difference.pending("no worker is ready");
    }

    JsonNode call(String method, String path) throws IOException, InterruptedException {
        return call(method, path, "");
    }

    JsonNode call(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(Duration.ofSeconds(100))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        JsonNode answer = JSON.readTree(response.body().startsWith("<") ? "" : response.body());
        if (response.statusCode() / 100 != 2) {
            throw new Refusal(response.statusCode(), answer.path("message").asText("HTTP " + response.statusCode()));
        }
        return answer;
    }

    /** Returns a client with the certificate in this directory, if that exists. */
    static HttpClient client(Path tls) throws IOException, GeneralSecurityException {
        HttpClient.Builder client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(5));
        if (Files.notExists(tls)) {
            return client.build();
        }
        Certificate[] chain = certificates(tls.resolve("tls.crt"));
        byte[] encoded = Base64.getMimeDecoder().decode(Files.readString(tls.resolve("tls.key")).replaceAll("-----.*-----", ""));
        Key key = KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(encoded));
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", key, new char[0], chain);
        for (Certificate ca : certificates(tls.resolve("ca.crt"))) {
            store.setCertificateEntry("ca-" + store.size(), ca);
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return client.sslContext(context).build();
    }

    private static Certificate[] certificates(Path file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            return CertificateFactory.getInstance("X.509").generateCertificates(in).toArray(new Certificate[0]);
        }
    }
}
