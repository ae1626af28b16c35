package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.options.Setting;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A rule that applies both to options and to manifests has one method that returns a {@link Violation}. The validator and the
 * manifest check call it, so only one of them, or neither, names the rule.
 */
class OnePlacePerRuleTest {
    /** The rules whose two sides detect different mistakes, with the difference. */
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "cassandra-seeds-missing", "no initial rack in the options; no seed list in a manifest",
            "env-dollar-collapsed", "variables and JVM options of a stack; command and args of a manifest",
            "env-duplicate-name", "a call that repeats a generated variable is left out, so no manifest has it",
            "env-ref-undefined", "only the options show that a Job does not get a variable of the stack",
            "es-initial-masters-unknown", "a count in the options; node names in a manifest",
            "es-security-undecided", "a missing call; missing settings of the transport layer",
            "port-duplicate", "two calls, of which the finding names both; two entries of one list",
            "setting-secret-as-text", "settings that a system knows as secrets; any text in a ConfigMap");

    private static final ClassDesc RULE = ClassDesc.of(Rule.class.getName());
    private static final ClassDesc VIOLATION = ClassDesc.of(Violation.class.getName());
    private static final ClassDesc SETTING = ClassDesc.of(Setting.class.getName());

    @Test
    void noValidatorNamesARuleThatAManifestCheckNames() throws Exception {
        Set<String> ofValidators = new TreeSet<>();
        Set<String> ofChecks = new TreeSet<>();
        for (Path file : classFiles()) {
            List<CodeElement> code = code(file);
            List<InvokeInstruction> calls = only(InvokeInstruction.class, code);
            if (calls.stream().anyMatch(OnePlacePerRuleTest::reportsAtCall)) {
                ofValidators.addAll(ruleIds(code));
            } else if (calls.stream().anyMatch(OnePlacePerRuleTest::reportsAtField)) {
                ofChecks.addAll(ruleIds(code));
            }
        }
        assertThat(ofValidators.stream().filter(ofChecks::contains))
                .containsExactlyInAnyOrderElementsOf(EXCEPTIONS.keySet());
    }

    /** This is why a validator calls the method too, although the manifest check also runs on generated manifests. */
    @Test
    void aFatalFindingHidesNoOtherMistakeOfTheOptions() {
        assertThat(StatefulStack.kafka("kafka")
                        .namespace("shop")
                        .storage("much")
                        .replicas(2)
                        .heap("3Gi")
                        .findings())
                .extracting(Finding::id)
                .contains("quantity-illegal", "kafka-two-voters", "kafka-heap-over-memory");
    }

    private static boolean reportsAtCall(InvokeInstruction call) {
        return passesRule(call)
                && (call.owner().asSymbol().equals(SETTING)
                        || call.typeSymbol().parameterList().contains(SETTING));
    }

    private static boolean reportsAtField(InvokeInstruction call) {
        return passesRule(call) && call.name().stringValue().startsWith("report");
    }

    private static boolean passesRule(InvokeInstruction call) {
        List<ClassDesc> parameters = call.typeSymbol().parameterList();
        return parameters.contains(RULE) || parameters.contains(VIOLATION);
    }

    private static List<Path> classFiles() throws Exception {
        Path root = Path.of(
                Rule.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".class")).toList();
        }
    }

    /** Returns the class's instructions, without those that only declare or list rules. */
    private static List<CodeElement> code(Path file) throws IOException {
        List<CodeElement> code = new ArrayList<>();
        for (MethodModel method : ClassFile.of().parse(file).methods()) {
            if (!method.methodName().equalsString("<clinit>")
                    && !method.methodName().equalsString("rules")) {
                method.code().ifPresent(body -> code.addAll(body.elementList()));
            }
        }
        return code;
    }

    private static List<String> ruleIds(List<CodeElement> code) throws ReflectiveOperationException {
        List<String> ids = new ArrayList<>();
        for (FieldInstruction access : only(FieldInstruction.class, code)) {
            if (access.opcode() == Opcode.GETSTATIC && access.typeSymbol().equals(RULE)) {
                Class<?> owner = Class.forName(access.owner().asInternalName().replace('/', '.'));
                ids.add(constant(owner, access.name().stringValue()).id());
            }
        }
        return ids;
    }

    private static Rule constant(Class<?> owner, String name) throws IllegalAccessException {
        for (Field field : owner.getDeclaredFields()) {
            if (field.getName().equals(name)) {
                field.setAccessible(true);
                return (Rule) field.get(null);
            }
        }
        return constant(owner.getSuperclass(), name);
    }

    private static <T> List<T> only(Class<T> type, List<CodeElement> code) {
        return code.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
