package dev.statefulstack.servers.load;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Objects;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** What {@code .uses} gives the application for the secure stack {@code db}. */
final class Login {
    private Login() {}

    static String get(String name) {
        return Objects.requireNonNull(System.getenv("DB_" + name), "DB_" + name);
    }

    static InetSocketAddress address() {
        URI uri = URI.create("//" + get("ADDRESS"));
        return new InetSocketAddress(uri.getHost(), uri.getPort());
    }

    /** Makes the stack's CA the default of this JVM. */
    static void trustCa() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream pem = Files.newInputStream(Path.of(get("CA_FILE")))) {
            store.setCertificateEntry("ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance("PKIX");
        managers.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        SSLContext.setDefault(context);
    }

    /** Opens a TLS connection without a client library, whose threads would cost more than the server's side does. */
    static Callable<Boolean> idleSocket(InetSocketAddress address, String greeting) throws Exception {
        SSLSocket socket = (SSLSocket) SSLContext.getDefault().getSocketFactory().createSocket();
        try {
            // A resumed session of this version needs no key exchange, which would take the processor from the servers.
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.setTcpNoDelay(true);
            socket.connect(address, 5000);
            socket.setSoTimeout(5000);
            socket.startHandshake();
            socket.getOutputStream().write(greeting.getBytes(StandardCharsets.UTF_8));
            socket.setSoTimeout(1);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        return () -> isOpen(socket);
    }

    private static boolean isOpen(Socket socket) throws IOException {
        try {
            socket.getInputStream().readAllBytes();
        } catch (SocketTimeoutException idle) {
            return true;
        } catch (IOException reset) {
            // It is as closed as after the end of its stream.
        }
        socket.close();
        return false;
    }
}
