package dev.statefulstack.servers.frameworks.session;

import dev.statefulstack.servers.frameworks.Checks;
import jakarta.servlet.http.HttpSession;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.event.EventListener;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.events.SessionCreatedEvent;
import org.springframework.session.events.SessionDeletedEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A user logs in and out. With an indexed repository, the session is also found by its user, and has events. */
@EnableAutoConfiguration
@RestController
public class Sessions {
    private static final String USER = FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;
    private static final CompletableFuture<Boolean> CREATED = new CompletableFuture<>();
    private static final CompletableFuture<Boolean> DELETED = new CompletableFuture<>();
    private static final HttpClient BROWSER =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

    @GetMapping("/login")
    public String login(HttpSession session) {
        session.setAttribute(USER, "ada");
        return "welcome";
    }

    @GetMapping("/logout")
    public String logout(HttpSession session) {
        String user = (String) session.getAttribute(USER);
        session.invalidate();
        return user;
    }

    @EventListener(SessionCreatedEvent.class)
    public void created() {
        CREATED.complete(true);
    }

    @EventListener(SessionDeletedEvent.class)
    public void deleted() {
        DELETED.complete(true);
    }

    private static String get(String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:8080" + path));
        return BROWSER.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }

    public static void main(String[] arguments) {
        var context = SpringApplication.run(Sessions.class, arguments);
        boolean isIndexed = List.of(arguments).contains("--spring.session.data.redis.repository-type=indexed");
        Checks.expect("login", "welcome", () -> get("/login"));
        if (isIndexed) {
            var sessions = context.getBean(FindByIndexNameSessionRepository.class);
            Checks.expect("find by user", 1, () -> sessions.findByPrincipalName("ada").size());
            Checks.await("created event", true, CREATED);
        }
        Checks.expect("logout", "ada", () -> get("/logout"));
        if (isIndexed) {
            Checks.await("deleted event", true, DELETED);
        }
        System.exit(0);
    }
}
