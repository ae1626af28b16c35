package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.generate.NetworkAccess;
import dev.statefulstack.internal.generate.Use;
import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.ProcessOptions;
import dev.statefulstack.internal.model.Framework;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The options that connect an application to the servers of its environment.
 *
 * @param <S> the concrete stack type, which each option returns
 */
@CheckReturnValue
public abstract class ApplicationBase<S extends ApplicationBase<S>> extends ProcessBase<S> {
    /** The pods must not run as root, and most application images work with any other user. */
    private static final long DEFAULT_USER = 1000;

    protected ApplicationBase(Options options) {
        super(NetworkAccess.openByDefault(options).orElse(ProcessOptions.USER, DEFAULT_USER));
    }

    /**
     * Connects the application to a server. The application gets the address, protocol, credentials and CA certificate. The server gets a
     * {@linkplain ServerBase#login login} with these grants, and admits the application's pods. Calls add up.
     *
     * @param server identifies the stack of the same system, namespace and name in the application's environment. If it has no namespace
     *     yet, that of the application applies. Options that only this copy has take no effect, and get a warning
     */
    public S uses(ServerBase<?> server, Grant... grants) {
        return use(server, grants, Use.arguments(server, listOf(grants)), UnaryOperator.identity());
    }

    /**
     * Connects the application to a custom system: the application gets the address of its first client port, and the system admits the
     * application's pods. A custom system has no logins, so a grant is an error.
     */
    public S uses(StackBase<?> system, Grant... grants) {
        return use(system, grants, Use.arguments(system, listOf(grants)), UnaryOperator.identity());
    }

    /**
     * Connects the application to a server or a custom system, and names its variables and files as if the server had this name. They then
     * stay when you replace the server.
     *
     * @param name such as {@code events} for {@code EVENTS_ADDRESS}. It also applies to the other calls for this server
     */
    public S uses(String name, StackBase<?> server, Grant... grants) {
        List<@Nullable Object> arguments = Use.arguments(server, listOf(grants));
        arguments.addFirst(name);
        return use(server, grants, arguments, use -> use.named(name));
    }

    private S use(StackBase<?> server, Grant[] grants, List<@Nullable Object> arguments, UnaryOperator<Use> naming) {
        Use use = arguments.contains(null) ? null : naming.apply(Use.of(server, List.of(grants), null));
        return unset(ApplicationOptions.WIRING).add(ApplicationOptions.USES, use, arguments.toArray());
    }

    /** A missing array becomes a null argument, which a finding reports. */
    private static List<?> listOf(Grant[] grants) {
        return grants == null ? Collections.singletonList(null) : Arrays.asList(grants);
    }

    /** Removes the connection and the grants that {@link #uses} added for this server, under any name. */
    public S withoutUses(ServerBase<?> server) {
        return withoutUse(server);
    }

    /** Removes the connection that {@link #uses} added for this custom system. */
    public S withoutUses(StackBase<?> system) {
        return withoutUse(system);
    }

    private S withoutUse(StackBase<?> server) {
        return unset(ApplicationOptions.WIRING)
                .unsetMatching(
                        ApplicationOptions.USES,
                        use -> use.isOf(server),
                        "withoutUses",
                        Use.arguments(server, List.of()).toArray());
    }

    /**
     * Sets the login with which the application {@linkplain #uses uses} its servers. Default: the stack's name. Stacks with the same login
     * share its data and its grants, as an application and its migration Job do.
     */
    public S login(String name) {
        return set(ApplicationOptions.LOGIN, name);
    }

    /** Also sets Spring Boot's configuration properties for each server, so that the application needs no configuration. */
    public S springBoot() {
        return record(ApplicationOptions.FRAMEWORK, Framework.SPRING_BOOT);
    }

    /** Also sets the configuration properties of Quarkus for each server, so that the application needs no configuration. */
    public S quarkus() {
        return record(ApplicationOptions.FRAMEWORK.called("quarkus"), Framework.QUARKUS);
    }

    /** The application's own address does not depend on its servers, so it needs no environment. */
    @Override
    public ClientView clientView() {
        return Wiring.isUnresolved(this) ? unset(ApplicationOptions.USES).clientView() : super.clientView();
    }
}
