package dev.statefulstack;

import dev.statefulstack.internal.Internal;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.BehaviorFilter;
import japicmp.filter.ClassFilter;
import japicmp.filter.FieldFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.CtMember;
import javassist.Modifier;
import javassist.NotFoundException;

/**
 * Compares the API of two jars with japicmp, for binary and source compatibility. The API is the public types outside
 * {@code internal} without {@link Internal}, and their nested types. A member is ignored if its signature names an internal type.
 *
 * <p>Protected members are ignored too. They are hooks for the built-in stacks, and {@code versions.md} lets them change.
 */
final class ApiComparison {
    /** The jars on the tests' class path. */
    static final List<String> LIBRARIES = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> entry.endsWith(".jar"))
            .toList();

    /** Matches one of our types in a descriptor or a generic signature. */
    private static final Pattern OUR_TYPE = Pattern.compile("L(dev/statefulstack/[\\w/]+)");

    private ApiComparison() {}

    /** Returns one line for each incompatible change. */
    static List<String> incompatibilities(Path oldJar, Path newJar) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PUBLIC);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(classPath(oldJar));
        options.setNewClassPath(classPath(newJar));
        options.getFilters()
                .getExcludes()
                .addAll(List.of(
                        (ClassFilter) type -> !isApi(type),
                        (BehaviorFilter) ApiComparison::namesInternalType,
                        (BehaviorFilter) member -> member.hasAnnotation(Deprecated.class),
                        (FieldFilter) ApiComparison::namesInternalType));

        List<String> found = new ArrayList<>();
        for (JApiClass type : new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(oldJar.toFile(), "old"), new JApiCmpArchive(newJar.toFile(), "new"))) {
            String name = type.getFullyQualifiedName();
            add(found, name, type);
            add(found, name, type.getSuperclass());
            type.getInterfaces()
                    .forEach(each -> add(found, name + " implements " + each.getFullyQualifiedName(), each));
            type.getFields().forEach(each -> add(found, name + "#" + each.getName(), each));
            type.getGenericTemplates().forEach(each -> add(found, name, each));
            type.getConstructors().forEach(each -> addBehavior(found, name + "#" + signature(each), each));
            for (JApiMethod method : type.getMethods()) {
                addBehavior(found, name + "#" + signature(method), method);
                add(found, name + "#" + signature(method), method.getReturnType());
            }
        }
        return found;
    }

    private static List<String> classPath(Path jar) {
        return Stream.concat(Stream.of(jar.toString()), LIBRARIES.stream()).toList();
    }

    private static void addBehavior(List<String> found, String name, JApiBehavior behavior) {
        add(found, name, behavior);
        behavior.getParameters().forEach(each -> add(found, name, each));
        behavior.getGenericTemplates().forEach(each -> add(found, name, each));
    }

    private static void add(List<String> found, String name, JApiCompatibility element) {
        element.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .forEach(change -> found.add(name + ": " + change.getType()));
    }

    private static String signature(JApiBehavior behavior) {
        return behavior.getParameters().stream()
                .map(JApiParameter::getType)
                .collect(Collectors.joining(", ", behavior.getName() + "(", ")"));
    }

    private static boolean isApi(CtClass type) {
        CtClass topLevel = lookUp(type, type.getName().replaceFirst("\\$.*", ""));
        return Modifier.isPublic(topLevel.getModifiers()) && !isInternal(topLevel);
    }

    private static boolean namesInternalType(CtMember member) {
        return OUR_TYPE.matcher(member.getSignature() + member.getGenericSignature())
                .results()
                .map(name -> lookUp(member.getDeclaringClass(), name.group(1).replace('/', '.')))
                .anyMatch(ApiComparison::isInternal);
    }

    private static boolean isInternal(CtClass topLevel) {
        // By name, because the annotation of 0.3.0 is in another package.
        return topLevel.getName().startsWith("dev.statefulstack.internal.")
                || topLevel.hasAnnotation("dev.statefulstack.annotation.Internal")
                || topLevel.hasAnnotation(Internal.class);
    }

    /** Returns a type from the same jar as {@code neighbor}. */
    private static CtClass lookUp(CtClass neighbor, String name) {
        try {
            return neighbor.getClassPool().get(name);
        } catch (NotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
