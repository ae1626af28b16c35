import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.admin.Admin;

/** Serves the latest {@link LagMetrics}. Scrapes never wait for Kafka. While it cannot be read, they fail instead of showing old values. */
final class LagServer {
    private static volatile byte[] latest;

    private LagServer() {}

    /** The argument is the port. */
    public static void main(String[] arguments) throws Exception {
        Clients.silenceLogging();
        // The server's thread would otherwise outlive this one.
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(1);
        });
        serve(Integer.parseInt(arguments[0]));
        while (true) {
            // A new client reads a rotated password or CA.
            try (Admin admin = Admin.create(Clients.config())) {
                while (true) {
                    latest = new LagMetrics(admin).read().getBytes(StandardCharsets.UTF_8);
                    Thread.sleep(15_000);
                }
            } catch (Exception e) {
                latest = null;
                System.out.println("waiting for the brokers: " + Clients.reason(e));
                Thread.sleep(15_000);
            }
        }
    }

    private static void serve(int port) throws Exception {
        System.setProperty("sun.net.httpserver.maxReqTime", "5");
        System.setProperty("sun.net.httpserver.maxRspTime", "30");
        HttpServer server = HttpServer.create(new InetSocketAddress(port), 0);
        server.createContext("/metrics", exchange -> {
            try (exchange) {
                byte[] body = latest;
                exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
                exchange.sendResponseHeaders(body == null ? 503 : 200, body == null ? -1 : body.length);
                if (body != null) {
                    exchange.getResponseBody().write(body);
                }
            }
        });
        server.start();
    }
}
