package dev.statefulstack.servers;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.elasticsearch.cli.Command;
import org.elasticsearch.cli.ProcessInfo;
import org.elasticsearch.common.logging.LogConfigurator;
import org.elasticsearch.common.settings.Settings;

/** Runs one of the server's tools without their launcher, which is in no public repository. The first argument is its class. */
public final class ElasticsearchTool {
    private ElasticsearchTool() {}

    public static void main(String[] arguments) throws Exception {
        LogConfigurator.configureWithoutConfig(Settings.EMPTY);
        Constructor<?> tool = Class.forName(arguments[0]).getDeclaredConstructor();
        tool.setAccessible(true);
        // Version 9.5 has the terminal in another package.
        Method main = Arrays.stream(Command.class.getMethods())
                .filter(method -> method.getName().equals("main"))
                .findFirst()
                .orElseThrow();
        Object terminal = main.getParameterTypes()[1].getField("DEFAULT").get(null);
        String[] options = Arrays.copyOfRange(arguments, 1, arguments.length);
        System.exit((int) main.invoke(tool.newInstance(), options, terminal, ProcessInfo.fromSystem()));
    }
}
