package dev.statefulstack;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.stack.SecureState;
import dev.statefulstack.internal.model.stack.Security;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which package may use which. A package is named by the last part of its name, whatever its layer is.
 *
 * <p>A system is every package that is not in the list of shared packages, so a new one needs no line here.
 */
@AnalyzeClasses(packages = "dev.statefulstack", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("exhaustive")
class ArchitectureTest {
    private static final String ROOT = "dev.statefulstack";

    private static final Set<String> SHARED = Set.of(
            "annotation",
            "tree",
            "redact",
            "values",
            "model",
            "yaml",
            "files",
            "resources",
            "monitoring",
            "check",
            "manifest",
            "action",
            "health",
            "credential",
            "cluster",
            "kustomize",
            "rules",
            "diagram",
            "diff",
            "input",
            "report",
            "change",
            "stored",
            "drift",
            "live",
            "gitops",
            "daily",
            "doctor",
            "secrets",
            "record",
            "engine",
            "preflight",
            "members",
            "rollout",
            "rotate",
            "apply",
            "backups",
            "stack",
            "script",
            "project",
            "maven",
            "lint",
            "system",
            "catalog",
            "custom",
            "adopt",
            "command");

    @ArchTest
    static final ArchRule packagesHaveNoCycles = slices().assignedFrom(new SliceAssignment() {
                @Override
                public SliceIdentifier getIdentifierOf(JavaClass type) {
                    return leaf(type).isEmpty() ? SliceIdentifier.ignore() : SliceIdentifier.of(leaf(type));
                }

                @Override
                public String getDescription() {
                    return "packages";
                }
            })
            .should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule treeUsesNoOtherPackage = onlyUses("tree");

    @ArchTest
    static final ArchRule redactionUsesTheTree = onlyUses("redact", "tree");

    @ArchTest
    static final ArchRule theModelUsesNoOtherPackage = onlyUses("model");

    @ArchTest
    static final ArchRule valuesUseNoOtherPackage = onlyUses("values");

    @ArchTest
    static final ArchRule yamlUsesTheTree = onlyUses("yaml", "tree", "files");

    @ArchTest
    static final ArchRule resourcesUseTheModelAndTheTree = onlyUses("resources", "model", "tree");

    @ArchTest
    static final ArchRule monitoringAddsToModelsAndKnowsNoSystem = onlyUses("monitoring", "model", "yaml", "tree");

    @ArchTest
    static final ArchRule findingsKnowNoManifest = onlyUses("check", "tree");

    @ArchTest
    static final ArchRule readersOfManifestsKnowNoRules =
            onlyUses("manifest", "check", "tree", "yaml", "model", "resources");

    @ArchTest
    static final ArchRule kustomizeKnowsNoRules = onlyUses("kustomize", "manifest", "tree", "yaml", "files");

    @ArchTest
    static final ArchRule rulesLookAtManifests = onlyUses("rules", "manifest", "check", "tree", "model");

    @ArchTest
    static final ArchRule diagramsUseTheIndexOfManifests = onlyUses("diagram", "manifest", "tree", "model");

    @ArchTest
    static final ArchRule actionsAreData = onlyUses("action", "tree", "yaml", "manifest", "check", "model");

    @ArchTest
    static final ArchRule healthChecksAreData = onlyUses("health", "action", "manifest", "tree");

    @ArchTest
    static final ArchRule credentialsAreReadFromManifests = onlyUses("credential", "manifest", "tree", "model");

    @ArchTest
    static final ArchRule theKubectlClientKnowsNoCommand =
            onlyUses("cluster", "change", "manifest", "check", "tree", "yaml", "model", "files");

    /** Kustomize and git have their own callers. */
    @ArchTest
    static final ArchRule onlyTheClientRunsKubectl = noClasses()
            .that()
            .resideOutsideOfPackages("..cluster", "..kustomize", "..files")
            .and()
            .doNotHaveFullyQualifiedName(ROOT + ".internal.analysis.input.Git")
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

    @ArchTest
    static final ArchRule differencesKnowNoVerdict = onlyUses("diff", "manifest", "tree", "yaml", "model");

    @ArchTest
    static final ArchRule inputsKnowNoVerdict =
            onlyUses("input", "diff", "kustomize", "manifest", "tree", "yaml", "files");

    @ArchTest
    static final ArchRule reportsKnowNoVerdictAndNoAction =
            onlyUses("report", "input", "diff", "manifest", "check", "tree", "yaml");

    @ArchTest
    static final ArchRule changesUseFindingsAndTheTreeAndKnowNoSystem = onlyUses(
            "change",
            "diff",
            "input",
            "report",
            "action",
            "health",
            "credential",
            "kustomize",
            "rules",
            "manifest",
            "check",
            "tree",
            "yaml",
            "model",
            "files");

    @ArchTest
    static final ArchRule readersOfStoredDataKnowNoCommand = onlyUses("stored", "change", "manifest", "tree", "model");

    @ArchTest
    static final ArchRule theDoctorKnowsNoSystem =
            onlyUses("doctor", "cluster", "action", "health", "change", "manifest", "check", "tree", "model");

    @ArchTest
    static final ArchRule gitOpsKnowsNoCommand =
            onlyUses("gitops", "cluster", "change", "manifest", "check", "tree", "yaml", "model");

    @ArchTest
    static final ArchRule liveStacksKnowNoSystem =
            onlyUses("live", "stored", "cluster", "action", "check", "health", "change", "manifest", "tree", "model");

    @ArchTest
    static final ArchRule driftKnowsNoSystem =
            onlyUses("drift", "live", "cluster", "action", "change", "manifest", "check", "tree", "yaml", "model");

    @ArchTest
    static final ArchRule dailyOperationsKnowNoSystem = operates("daily", "drift", "gitops", "doctor", "secrets");

    @ArchTest
    static final ArchRule secretsKnowNoSystem = onlyUses(
            "secrets", "cluster", "action", "credential", "change", "manifest", "check", "tree", "yaml", "model");

    @ArchTest
    static final ArchRule recordsKnowNoCommand = operates("record");

    @ArchTest
    static final ArchRule theEngineKnowsNoCommand = operates("engine", "record", "drift", "gitops", "doctor");

    @ArchTest
    static final ArchRule thePreflightKnowsNoCommand = operates("preflight", "record", "engine");

    @ArchTest
    static final ArchRule membersKnowNoSystem = operates("members", "record", "engine", "preflight");

    @ArchTest
    static final ArchRule rolloutsKnowNoSystem =
            operates("rollout", "record", "engine", "preflight", "members", "gitops");

    @ArchTest
    static final ArchRule rotationsKnowNoSystem =
            operates("rotate", "record", "engine", "preflight", "rollout", "credential", "secrets");

    @ArchTest
    static final ArchRule applyKnowsNoSystem = operates(
            "apply",
            "stored",
            "record",
            "engine",
            "preflight",
            "members",
            "rollout",
            "rotate",
            "backups",
            "gitops",
            "credential",
            "secrets");

    @ArchTest
    static final ArchRule backupsKnowNoSystem =
            onlyUses("backups", "stored", "action", "cluster", "change", "manifest", "check", "tree", "yaml", "model");

    /** It is an optional dependency, so everything else must work without it. */
    @ArchTest
    static final ArchRule onlyTheCaUsesBouncyCastle = noClasses()
            .that()
            .doNotHaveFullyQualifiedName(ROOT + ".internal.ops.secrets.CertificateAuthority")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.bouncycastle..");

    @ArchTest
    static final ArchRule stackUsesTheWholeLine = onlyUses(
            "stack",
            "credential",
            "monitoring",
            "tree",
            "model",
            "yaml",
            "files",
            "resources",
            "rules",
            "manifest",
            "check",
            "change",
            "diagram");

    @ArchTest
    static final ArchRule theLintKnowsNoSystem = onlyUses(
            "lint",
            "stored",
            "kustomize",
            "rules",
            "manifest",
            "check",
            "diagram",
            "yaml",
            "tree",
            "model",
            "resources",
            "files");

    @ArchTest
    static final ArchRule scriptsUseStacksAndFindings = onlyUses("script", "stack", "check", "files", "yaml");

    @ArchTest
    static final ArchRule filesUseNoOtherPackage = onlyUses("files");

    @ArchTest
    static final ArchRule projectsUseStacksAndScripts =
            onlyUses("project", "stored", "files", "stack", "script", "manifest", "check", "yaml", "tree", "model");

    @ArchTest
    static final ArchRule theCommandLineIsThin = onlyUses(
            "command",
            "drift",
            "live",
            "daily",
            "health",
            "cluster",
            "action",
            "kustomize",
            "adopt",
            "catalog",
            "project",
            "script",
            "lint",
            "files",
            "change",
            "doctor",
            "secrets",
            "engine",
            "members",
            "rollout",
            "rotate",
            "apply",
            "backups",
            "manifest",
            "check",
            "model");

    /** The library that a goal runs is another copy, so a reference to a class of ours would be to the wrong one. */
    @ArchTest
    static final ArchRule goalsUseMavenAndTheJdk = classes()
            .that()
            .resideInAPackage(ROOT + ".maven..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    ROOT + ".maven..",
                    "org.apache.maven..",
                    "java..",
                    "javax.xml..",
                    "org.w3c.dom..",
                    "org.xml..",
                    "org.jspecify..",
                    ROOT + ".annotation");

    @ArchTest
    static final ArchRule nobodyUsesTheGoals = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + ".maven..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + ".maven..");

    /** Patroni's own files and answers are YAML and JSON. */
    @ArchTest
    static final ArchRule postgreSqlReadsAndWritesTextToo = onlyUses(
            "postgresql",
            "action",
            "health",
            "credential",
            "monitoring",
            "yaml",
            "stack",
            "model",
            "rules",
            "manifest",
            "check",
            "change",
            "tree",
            "system",
            "custom",
            "adopt");

    /** Connect joins two systems, and its API speaks JSON. */
    @ArchTest
    static final ArchRule connectKnowsKafkaAndPostgreSql = onlyUses(
            "connect",
            "kafka",
            "postgresql",
            "health",
            "monitoring",
            "yaml",
            "stack",
            "model",
            "rules",
            "manifest",
            "check",
            "change",
            "tree",
            "system");

    /** RabbitMQ's definitions are JSON. */
    @ArchTest
    static final ArchRule rabbitMqReadsTextToo = onlyUses(
            "rabbitmq",
            "action",
            "health",
            "credential",
            "monitoring",
            "yaml",
            "stack",
            "model",
            "rules",
            "manifest",
            "check",
            "change",
            "tree",
            "system",
            "custom",
            "adopt");

    @ArchTest
    static final ArchRule systemsKnowNeitherObjectsNorTextNorEachOther = classes()
            .that(new DescribedPredicate<JavaClass>("belong to a system") {
                @Override
                public boolean test(JavaClass type) {
                    return isOfSystem(type)
                            && !Set.of("postgresql", "rabbitmq", "connect").contains(leaf(type));
                }
            })
            .should(new OnlyUse(Set.of(
                    "action",
                    "health",
                    "credential",
                    "stack",
                    "model",
                    "rules",
                    "manifest",
                    "check",
                    "change",
                    "tree",
                    "system",
                    "custom",
                    "adopt",
                    "monitoring")))
            .allowEmptyShould(false);

    /**
     * A system maps the state of {@code secure} to its listeners, TLS and authentication in its {@code XSecurityMode}. Its plan rules ask
     * {@code StatefulSetPair}.
     */
    @ArchTest
    static final ArchRule onlyASystemsModeReadsTheSecurityState = noClasses()
            .that(new DescribedPredicate<JavaClass>("belong to a system, and are not its security mode") {
                @Override
                public boolean test(JavaClass type) {
                    return isOfSystem(type) && !type.getName().matches(".*SecurityMode(\\$.*)?");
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
                            || (leaf(owner).equals("manifest")
                                    && Set.of("secureState", "isInPhase").contains(access.getName()));
                }
            });

    @ArchTest
    static final ArchRule descriptionsKnowNoSystem =
            onlyUses("system", "action", "health", "credential", "manifest", "check", "change", "model", "tree");

    @ArchTest
    static final ArchRule theWordsForAnySystemKnowNone = onlyUses(
            "custom",
            "action",
            "health",
            "credential",
            "system",
            "stack",
            "model",
            "rules",
            "manifest",
            "check",
            "change",
            "tree");

    /** It writes nothing, runs nothing and checks nothing. */
    @ArchTest
    static final ArchRule importKnowsNoSystem =
            onlyUses("adopt", "system", "stack", "lint", "manifest", "check", "resources", "change", "model", "tree");

    @ArchTest
    static final ArchRule nobodyUsesTheRoot = noClasses()
            .that()
            .resideInAPackage(ROOT + ".(*)..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT);

    @ArchTest
    static final ArchRule theLineIsDataOnly = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "..command",
                    ROOT + ".script..",
                    ROOT + ".maven..",
                    "..files",
                    "..secrets",
                    "..backups",
                    "..doctor",
                    "..live",
                    "..daily",
                    "..cluster",
                    "..record",
                    "..engine",
                    "..preflight",
                    "..members",
                    "..rollout",
                    "..rotate",
                    "..apply")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.Random")
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("java.time..", "java.net..")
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
            .doNotHaveFullyQualifiedName(ROOT + ".maven.Documents")
            .should()
            .accessField(System.class, "out")
            .orShould()
            .accessField(System.class, "err");

    @ArchTest
    static final ArchRule mapsOnTheLineKeepTheirOrder = noClasses()
            .that()
            .resideOutsideOfPackages("..command", ROOT + ".script..", ROOT + ".maven..")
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
            .resideInAnyPackage(ROOT + ".stack..", "..resources", "..manifest", "..rules", ROOT + ".check..")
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
            .should()
            .haveModifier(com.tngtech.archunit.core.domain.JavaModifier.FINAL);

    /** For a package that works on a cluster, and so may use all that reads one. */
    private static ArchRule operates(String name, String... others) {
        return onlyUses(
                name,
                Stream.concat(
                                Stream.of(others),
                                Stream.of(
                                        "live",
                                        "cluster",
                                        "action",
                                        "health",
                                        "change",
                                        "manifest",
                                        "check",
                                        "tree",
                                        "yaml",
                                        "model"))
                        .toArray(String[]::new));
    }

    private static ArchRule onlyUses(String name, String... mayUse) {
        return noClasses()
                .that(DescribedPredicate.describe(
                        "are in " + name, (JavaClass type) -> leaf(type).equals(name)))
                .should()
                .dependOnClassesThat(new DescribedPredicate<JavaClass>("are outside of " + String.join(", ", mayUse)) {
                    @Override
                    public boolean test(JavaClass type) {
                        return isOurs(type) && !leaf(type).equals(name) && !isAllowed(type, Set.of(mayUse));
                    }
                })
                .allowEmptyShould(false);
    }

    private static boolean isOfSystem(JavaClass type) {
        return !leaf(type).isEmpty() && !SHARED.contains(leaf(type));
    }

    /** Every package may redact a message and parse a value. Permission to use changes includes their differences and reports. */
    private static boolean isAllowed(JavaClass type, Set<String> packages) {
        return Set.of("redact", "values").contains(leaf(type))
                || packages.contains(leaf(type))
                || (Set.of("diff", "report").contains(leaf(type)) && packages.contains("change"));
    }

    private static boolean isOurs(JavaClass type) {
        return !type.isEquivalentTo(Internal.class)
                && (type.getPackageName().equals(ROOT) || type.getPackageName().startsWith(ROOT + "."));
    }

    /** The last part of the package's name; empty for the root. The option values and their implementation count as one package. */
    private static String leaf(JavaClass type) {
        if (Set.of(ROOT + ".plan", ROOT + ".internal.model.stack").contains(type.getPackageName())) {
            return "model";
        }
        if (!type.getPackageName().startsWith(ROOT + ".")) {
            return "";
        }
        return type.getPackageName().substring(type.getPackageName().lastIndexOf('.') + 1);
    }

    private static final class OnlyUse extends com.tngtech.archunit.lang.ArchCondition<JavaClass> {
        private final Set<String> packages;

        OnlyUse(Set<String> packages) {
            super("use only " + packages);
            this.packages = packages;
        }

        @Override
        public void check(JavaClass type, com.tngtech.archunit.lang.ConditionEvents events) {
            type.getDirectDependenciesFromSelf().stream()
                    .filter(dependency -> isOurs(dependency.getTargetClass()))
                    .filter(dependency -> !leaf(dependency.getTargetClass()).equals(leaf(type)))
                    .filter(dependency -> !isAllowed(dependency.getTargetClass(), packages))
                    .forEach(dependency -> events.add(com.tngtech.archunit.lang.SimpleConditionEvent.violated(
                            type, dependency.getDescription())));
        }
    }

    /** {@code Map.of} and its kin have another order in every JVM. */
    private static final class CallOf extends com.tngtech.archunit.lang.ArchCondition<JavaClass> {
        private final Class<?> owner;

        CallOf(Class<?> owner) {
            super("call " + owner.getSimpleName() + ".of");
            this.owner = owner;
        }

        @Override
        public void check(JavaClass type, com.tngtech.archunit.lang.ConditionEvents events) {
            type.getMethodCallsFromSelf().stream()
                    .filter(call -> call.getTargetOwner().isEquivalentTo(owner))
                    .filter(call ->
                            call.getName().equals("of") || call.getName().equals("ofEntries"))
                    .forEach(call -> events.add(
                            com.tngtech.archunit.lang.SimpleConditionEvent.satisfied(type, call.getDescription())));
        }
    }
}
