package dev.statefulstack;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Seeds every jqwik property, so that a commit always has the same result. {@code -Dproperties.seed} selects other samples. Each property
 * gets a tenth of its tries, unless the {@linkplain Samples samples} are large.
 */
public final class PropertyDefaults implements AroundPropertyHook {

    private static final int JQWIK_DEFAULT = 1000;

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
            throws Throwable {
        int tries = context.attributes().tries().orElse(JQWIK_DEFAULT);
        context.attributes().setTries(Samples.size(Math.max(1, tries / 10), tries));
        String own = context.attributes().seed().filter(seed -> !seed.isEmpty()).orElse("1");
        context.attributes().setSeed(System.getProperty("properties.seed", own));
        return property.execute();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
