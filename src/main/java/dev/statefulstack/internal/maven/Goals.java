package dev.statefulstack.internal.maven;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The goals and their properties, read from the plugin's descriptor. A goal has the name of its command, and a property ends in the
 * name of its flag: {@code statefulstack.secrets.ignoreData} is {@code --ignore-data}. So a new parameter needs no entry anywhere.
 */
final class Goals {
    /** A property that users set with {@code -D}. */
    record Property(String name, boolean takesValue) {}

    private static final Map<String, String> BY_CLASS = new HashMap<>();

    /** By goal, and then by flag. */
    private static final Map<String, Map<String, Property>> PROPERTIES = new TreeMap<>();

    static {
        try (InputStream descriptor = Goals.class.getResourceAsStream("/META-INF/maven/plugin.xml")) {
            NodeList goals = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(descriptor)
                    .getElementsByTagName("mojo");
            for (int i = 0; i < goals.getLength(); i++) {
                Element goal = (Element) goals.item(i);
                String name = first(goal, "goal").getTextContent();
                BY_CLASS.put(first(goal, "implementation").getTextContent(), name);
                PROPERTIES.put(name, byFlag(first(goal, "configuration").getElementsByTagName("*")));
            }
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IllegalStateException("the plugin's descriptor cannot be read", e);
        }
    }

    private Goals() {}

    private static Element first(Element parent, String name) {
        return (Element) parent.getElementsByTagName(name).item(0);
    }

    private static Map<String, Property> byFlag(NodeList parameters) {
        Map<String, Property> properties = new HashMap<>();
        for (int i = 0; i < parameters.getLength(); i++) {
            Element parameter = (Element) parameters.item(i);
            String name = parameter.getTextContent().replaceAll("[${}]", "");
            if (name.startsWith("statefulstack.")) {
                String type = parameter.getAttribute("implementation");
                String flag = "--"
                        + name.substring(name.lastIndexOf('.') + 1)
                                .replaceAll("[A-Z]", "-$0")
                                .toLowerCase(Locale.ROOT);
                // A list is in the plural, and a repeatable flag in the singular.
                properties.put(
                        type.equals("java.util.List") ? flag.replaceFirst("s$", "") : flag,
                        new Property(name, !type.equals("boolean")));
            }
        }
        return properties;
    }

    static Set<String> names() {
        return PROPERTIES.keySet();
    }

    static String nameOf(Class<?> implementation) {
        return Objects.requireNonNull(BY_CLASS.get(implementation.getName()));
    }

    /** Returns null if the goal has no property for the flag. */
    static @Nullable Property property(String goal, String flag) {
        return PROPERTIES.getOrDefault(goal, Collections.emptyMap()).get(flag);
    }
}
