package dev.statefulstack.application;

import dev.statefulstack.Golden;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The variables of all systems, for each framework. */
public class ApplicationGoldenTest implements Golden.Cases {
    @Override
    public String system() {
        return "application";
    }

    @Override
    public boolean standsAlone() {
        return false;
    }

    @Override
    public Map<String, AnyStack> cases() {
        Map<String, AnyStack> cases = new LinkedHashMap<>();
        cases.put("spring-boot", usingAllServers(Servers.application("orders").springBoot()));
        cases.put("quarkus", usingAllServers(Servers.application("orders").quarkus()));
        return cases;
    }

    private static AnyStack usingAllServers(ApplicationStack application) {
        ApplicationStack orders = application;
        for (ServerBase<?> server : Servers.ALL) {
            orders = orders.uses(server);
        }
        List<AnyStack> all = new ArrayList<>(Servers.ALL);
        all.add(orders);
        return Servers.stack(Environment.only(all).secure(), "orders");
    }
}
