package dev.statefulstack;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.Security;
import java.io.File;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Which package may use which, and which classes may use a library or the outside world. */
@AnalyzeClasses(packages = "dev.statefulstack", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("exhaustive")
class ArchitectureTest {
    private static final String ROOT = "dev.statefulstack";

    /** From the bottom up. A package may use the packages in its own line and in earlier lines. */
    private static final List<String> LAYERS = """
            internal
            tree internal.text.tree
            internal.text.values
            internal.text.redact
            internal.text.files
            internal.text.yaml
            check internal.findings
            plan internal.model internal.model.backup
            internal.model.resources
            internal.manifest
            internal.manifest.credential
            internal.manifest.kustomize
            internal.manifest.diagram
            internal.lint.checks internal.lint.fields internal.lint.settings
            internal.systems.spec
            internal.generate.monitoring
            stack internal.generate internal.generate.options
            custom application deployment
            SYSTEM internal.systems.SYSTEM internal.systems.SYSTEM.lint
            internal.plan.action
            internal.ops.health
            internal.plan.diff
            internal.plan.input
            internal.plan.report
            change internal.plan internal.plan.checks internal.plan.steps internal.plan.summary
            internal.plan.system
            internal.stored
            lint internal.lint
            internal.importer
            internal.compose
            internal.systems.SYSTEM.plan
            internal.systems.SYSTEM.ops
            internal.systems.SYSTEM.importer
            internal.systems.others
            internal.systems.catalog
            internal.ops.cluster
            internal.ops.live
            internal.ops.drift
            internal.ops.gitops
            internal.ops.doctor
            internal.ops.secrets
            internal.ops.backups
            internal.ops.record
            internal.ops.engine
            internal.ops.preflight
            internal.ops.runner
            internal.ops.switchover
            internal.ops.replace
            internal.ops.rebalance
            internal.ops.rollout
            internal.ops.rotate
            internal.ops.apply
            internal.ops.status
            internal.ops.shell
            internal.compose.project
            internal.junit
            junit
            script internal.cli.script
            internal.cli.project
            internal.cli.command
            ROOT
            internal.maven
            """.lines().toList();

    /** A system is a folder with a folder {@code ops} in it, so a new one needs no line here. */
    private static final List<String> SYSTEMS = Stream.of(
                    new File("src/main/java/dev/statefulstack/internal/systems").listFiles())
            .filter(folder -> new File(folder, "ops").exists())
            .map(File::getName)
            .toList();

    @ArchTest
    static final ArchRule packagesUseOnlyLowerLayers =
            mayUse("no higher layer", (from, to) -> layer(to) <= layer(from));

    /** Connect joins two systems. */
    @ArchTest
    static final ArchRule onlyTheCatalogKnowsTheSystems = mayUse(
            "no other system",
            (from, to) -> system(to).isEmpty()
                    || system(to).equals(system(from))
                    || (system(from).equals("connect")
                            && Set.of("kafka", "postgresql").contains(system(to)))
                    || Set.of("ROOT", "internal.systems.catalog").contains(folder(from)));

    @ArchTest
    static final ArchRule onlyTheFrontEndsUseTheCatalog = mayUse(
            "the systems that they are given",
            (from, to) -> !folder(to).matches("internal.systems.(catalog|others)")
                    || folder(from)
                            .matches("ROOT|internal.cli.command|internal.junit|internal.systems.(catalog|others)"));

    @ArchTest
    static void packagesAreSmall(JavaClasses classes) {
        assertThat(sources(classes).collect(groupingBy(JavaClass::getPackageName, counting())))
                .allSatisfy((name, files) -> assertThat(files).as(name).isLessThan(65));
    }

    /** Two classes with one name play the same role in different systems. */
    @ArchTest
    static void namesAreUnique(JavaClasses classes) {
        assertThat(sources(classes).collect(groupingBy(JavaClass::getSimpleName)))
                .allSatisfy((name, types) -> assertThat(types.size() == 1
                                || types.stream().noneMatch(type -> system(type).isEmpty()))
                        .as(name)
                        .isTrue());
    }

    @ArchTest
    static final ArchRule internalPathsNeedNoAnnotation =
            noClasses().that().resideInAPackage(ROOT + ".internal..").should().beAnnotatedWith(Internal.class);

    /** Kustomize, git and Docker have their own callers. */
    @ArchTest
    static final ArchRule onlyTheClientRunsKubectl = noClasses()
            .that()
            .resideOutsideOfPackages("..cluster", "..kustomize", "..files", "..junit")
            .and()
            .doNotHaveFullyQualifiedName(ROOT + ".internal.plan.input.Git")
            .should()
            .dependOnClassesThat()
            .haveSimpleName("Subprocess");

    /** Used directly, it logs arguments, and SLF4J prints a warning. */
    @ArchTest
    static final ArchRule onlySubprocessUsesZtExec = noClasses()
            .that()
            .doNotHaveSimpleName("Subprocess")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.zeroturnaround..", "org.slf4j..");

    /** It is an optional dependency, so everything else must work without it. */
    @ArchTest
    static final ArchRule onlyTheCaUsesBouncyCastle = noClasses()
            .that()
            .doNotHaveFullyQualifiedName(ROOT + ".internal.ops.secrets.CertificateAuthority")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.bouncycastle..");

    /** Users do not inherit it, and a missing one must get our message. */
    @ArchTest
    static final ArchRule onlyOneClassUsesTestcontainers = noClasses()
            .that()
            .doNotHaveSimpleName("TestcontainersEngine")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.testcontainers..", "com.github.dockerjava..");

    /** The command and the goals run without JUnit. No layer above may load the extension. */
    @ArchTest
    static final ArchRule onlyTheExtensionUsesJUnit = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + ".junit")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.junit..", ROOT + ".junit");

    /** Its class loader may be closed when it runs. */
    @ArchTest
    static final ArchRule theCleanupUsesOnlyTheJdk = classes()
            .that()
            .haveSimpleName("ExitCleanup")
            .should()
            .onlyDependOnClassesThat()
            .resideInAPackage("java..");

    /** The library that a goal runs is another copy, so a reference to a class of ours would be to the wrong one. */
    @ArchTest
    static final ArchRule goalsUseMavenAndTheJdk = classes()
            .that()
            .resideInAPackage(ROOT + ".internal.maven..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    ROOT + ".internal.maven..",
                    "org.apache.maven..",
                    "java..",
                    "javax.xml..",
                    "org.w3c.dom..",
                    "org.xml..",
                    "org.jspecify..");

    /**
     * A system maps the state of {@code secure} to its listeners, TLS and authentication in its {@code XSecurityMode}. Its plan rules ask
     * {@code StatefulSetPair}.
     */
    @ArchTest
    static final ArchRule onlyASystemsModeReadsTheSecurityState = noClasses()
            .that(new DescribedPredicate<JavaClass>("belong to a system, and are not its security mode") {
                @Override
                public boolean test(JavaClass type) {
                    return !system(type).isEmpty() && !type.getName().matches(".*SecurityMode(\\$.*)?");
                }
            })
            .should()
            .accessTargetWhere(new DescribedPredicate<JavaAccess<?>>("the state of secure is read") {
                @Override
                public boolean test(JavaAccess<?> access) {
                    JavaClass owner = access.getTargetOwner();
                    return owner.isEquivalentTo(SecureState.class)
                            || (owner.isEquivalentTo(Security.class)
                                    && Set.of("state", "hasSecureCredentials", "tlsOr")
                                            .contains(access.getName()))
                            || (folder(owner).equals("internal.manifest")
                                    && Set.of("secureState", "isInPhase").contains(access.getName()));
                }
            });

    @ArchTest
    static final ArchRule theLineIsDataOnly = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "..command",
                    "..script",
                    ROOT + ".internal.maven..",
                    "..files",
                    "..junit",
                    "..secrets",
                    "..backups",
                    "..doctor",
                    "..live",
                    "..status",
                    "..shell",
                    "..cluster",
                    "..record",
                    "..engine",
                    "..preflight",
                    "..runner",
                    "..switchover",
                    "..replace",
                    "..rebalance",
                    "..rollout",
                    "..rotate",
                    "..compose.project",
                    "..apply")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.Random")
            .orShould()
            .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage("java.time..", "java.net..")
                    // It only escapes a string.
                    .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(URLEncoder.class))))
            .orShould()
            .callMethod(System.class, "getenv", String.class)
            .orShould()
            .callMethod(System.class, "getProperty", String.class)
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime");

    /** The JVM's streams lose letters. Maven's goals have their own way, since they may use nothing of the library. */
    @ArchTest
    static final ArchRule allThatIsPrintedIsUtf8 = noClasses()
            .that()
            // These wrap them in UTF-8 streams.
            .haveNameNotMatching(".*\\.(Main|Commands|StandardOutput|UserCode)")
            .and()
            .doNotHaveFullyQualifiedName(ROOT + ".internal.maven.GoalOutput")
            // It prints in a test's JVM, when loggers have shut down.
            .and()
            .doNotHaveSimpleName("ExitCleanup")
            .should()
            .accessField(System.class, "out")
            .orShould()
            .accessField(System.class, "err");

    @ArchTest
    static final ArchRule mapsOnTheLineKeepTheirOrder = noClasses()
            .that()
            .resideOutsideOfPackages("..command", "..script", ROOT + ".internal.maven..")
            .should()
            .callMethod(Map.class, "copyOf", Map.class)
            .orShould()
            .callMethod(Set.class, "copyOf", java.util.Collection.class)
            .orShould(new CallOf(Map.class))
            .orShould(new CallOf(Set.class));

    @ArchTest
    static final ArchRule onlyTheWalkerUsesJacksonsAnnotations = noClasses()
            .that()
            .resideOutsideOfPackage("..resources")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.fasterxml..");

    @ArchTest
    static final ArchRule onlyJsonUsesJacksonsCore = noClasses()
            .that()
            .resideOutsideOfPackage("..yaml")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("tools.jackson..");

    @ArchTest
    static final ArchRule nobodyUsesJacksonsDatabind =
            noClasses().should().dependOnClassesThat().resideInAPackage("tools.jackson.databind..");

    @ArchTest
    static final ArchRule onlyOnePackageUsesTheYamlLibrary = noClasses()
            .that()
            .resideOutsideOfPackage("..yaml")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.yaml..", "org.snakeyaml..");

    /** So that nobody who writes a stack pays for loading a reader. */
    @ArchTest
    static final ArchRule whatWritesStacksDoesNotRead = noClasses()
            .that()
            .resideInAnyPackage(
                    ROOT + ".stack",
                    "..generate..",
                    "..resources",
                    "..manifest",
                    ROOT + ".internal.lint.*",
                    ROOT + ".check",
                    "..findings")
            // Only the calls that take YAML or JSON load these two.
            .and()
            .haveNameNotMatching(".*\\.(ObjectText|EmbeddedJson)")
            .or()
            .haveSimpleName("YamlWriter")
            .should()
            .dependOnClassesThat()
            .haveSimpleName("YamlReader");

    @ArchTest
    static final ArchRule publicClassesAreFinalOrMadeForInheritance = classes()
            .that()
            .arePublic()
            .and()
            .areNotInterfaces()
            .and()
            .haveSimpleNameNotEndingWith("Base")
            .and()
            .doNotHaveSimpleName("ServerContainer")
            .and()
            .doNotHaveSimpleName("HelpMojo")
            .and(DescribedPredicate.<JavaClass>describe(
                    "are not sealed", type -> !type.reflect().isSealed()))
            .should()
            .haveModifier(com.tngtech.archunit.core.domain.JavaModifier.FINAL);

    private static ArchRule mayUse(String what, BiPredicate<JavaClass, JavaClass> isAllowed) {
        return classes().should(new ArchCondition<JavaClass>("use " + what) {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                    JavaClass used = dependency.getTargetClass().getBaseComponentType();
                    if (used.getName().startsWith(ROOT + ".") && !isAllowed.test(type, used)) {
                        events.add(SimpleConditionEvent.violated(type, dependency.getDescription()));
                    }
                }
            }
        });
    }

    private static Stream<JavaClass> sources(JavaClasses classes) {
        return classes.stream()
                .filter(type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"));
    }

    private static int layer(JavaClass type) {
        String name = system(type).isEmpty() ? folder(type) : folder(type).replace(system(type), "SYSTEM");
        return IntStream.range(0, LAYERS.size())
                .filter(line -> (" " + LAYERS.get(line) + " ").contains(" " + name + " "))
                .findFirst()
                .orElseThrow(() -> new AssertionError("LAYERS lacks the package " + name));
    }

    private static String folder(JavaClass type) {
        return type.getPackageName().equals(ROOT)
                ? "ROOT"
                : type.getPackageName().replace(ROOT + ".", "");
    }

    /** Returns the name of the system that a class belongs to; empty for shared code. */
    private static String system(JavaClass type) {
        String name = folder(type).replace("internal.systems.", "").split("\\.", -1)[0];
        return SYSTEMS.contains(name) ? name : "";
    }

    /** {@code Map.of} and its kin have another order in every JVM. */
    private static final class CallOf extends ArchCondition<JavaClass> {
        private final Class<?> owner;

        CallOf(Class<?> owner) {
            super("call " + owner.getSimpleName() + ".of");
            this.owner = owner;
        }

        @Override
        public void check(JavaClass type, ConditionEvents events) {
            type.getMethodCallsFromSelf().stream()
                    .filter(call -> call.getTargetOwner().isEquivalentTo(owner))
                    .filter(call ->
                            call.getName().equals("of") || call.getName().equals("ofEntries"))
                    .forEach(call -> events.add(SimpleConditionEvent.satisfied(type, call.getDescription())));
        }
    }
}
