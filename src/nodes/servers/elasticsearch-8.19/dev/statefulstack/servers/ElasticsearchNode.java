package dev.statefulstack.servers;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.elasticsearch.common.logging.LogConfigurator;
import org.elasticsearch.common.settings.KeyStoreWrapper;
import org.elasticsearch.common.settings.Settings;
import org.elasticsearch.env.Environment;
import org.elasticsearch.node.InternalSettingsPreparer;
import org.elasticsearch.node.Node;
import org.elasticsearch.plugins.PluginBundle;
import org.elasticsearch.plugins.PluginsLoader;

/**
 * The server without the program around it, which is in no public repository: no bootstrap checks. The settings are the
 * variables that the image takes for settings, and those of the keystore. It also starts version 9, which has x-pack.
 */
public final class ElasticsearchNode {
    private static final Pattern SETTING = Pattern.compile("[-a-z0-9_]+(\\.[-a-z0-9_]+)+");

    private ElasticsearchNode() {}

    /** @param arguments the home with its modules, then the configuration's folder */
    public static void main(String[] arguments) throws Exception {
        Map<String, String> settings = new TreeMap<>();
        boolean hasXpack = Files.exists(Path.of(arguments[0], "modules/x-pack-core"));
        System.getenv().forEach((name, value) -> {
            if (name.startsWith("xpack.") && !hasXpack) {
                System.out.println("[test image] " + name + "=" + value + " is left out: this image has no x-pack");
            } else if (SETTING.matcher(name).matches()) {
                settings.put(name, value);
            }
        });
        Path config = Path.of(arguments[1]);
        Settings.Builder home = Settings.builder()
                .put("path.home", arguments[0])
                .put("path.data", config.resolveSibling("data").toString())
                .put("path.logs", config.resolveSibling("logs").toString());
        KeyStoreWrapper keystore = KeyStoreWrapper.load(config);
        if (keystore == null) {
            keystore = KeyStoreWrapper.create();
        } else {
            keystore.decrypt(new char[0]);
        }
        String password = System.getenv("ELASTIC_PASSWORD");
        if (password != null && hasXpack) {
            keystore.setString("bootstrap.password", password.toCharArray());
            keystore.save(config, new char[0]);
        }
        home.setSecureSettings(keystore);
        LogConfigurator.configureWithoutConfig(home.build());
        Environment environment = InternalSettingsPreparer.prepareEnvironment(
                home.build(), settings, config, () -> System.getenv("HOSTNAME"));
        // Again, for the levels in the node's settings.
        LogConfigurator.configureWithoutConfig(environment.settings());
        PluginsLoader plugins =
                PluginsLoader.createPluginsLoader(modules(environment.modulesDir()), Set.of(), Map.of(), false);
        new Node(environment, plugins).start();
        new CountDownLatch(1).await();
    }

    /** In version 9.5 the method also asks whether the node is stateless. */
    @SuppressWarnings("unchecked")
    private static Set<PluginBundle> modules(Path folder) throws ReflectiveOperationException {
        try {
            return PluginsLoader.loadModulesBundles(folder);
        } catch (NoSuchMethodError e) {
            return (Set<PluginBundle>) PluginsLoader.class
                    .getMethod("loadModulesBundles", Path.class, boolean.class)
                    .invoke(null, folder, false);
        }
    }
}
