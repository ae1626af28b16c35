package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import dev.statefulstack.plan.OwnedTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists the topics that the stack and its logins declare, and checks that each name has one owner. */
public final class TopicOwners extends ChecksBase {
    private static final Rule TWO_OWNERS = Rule.fatal(
            "kafka-topic-has-two-owners",
            "one owner would overwrite the other's partitions and settings, or read and change its records without a grant",
            "statefulstack");

    private static final Rule SHARED_PREFIX = Rule.warning(
            "kafka-prefix-has-two-owners",
            "an owner can delete the topics and consumer groups with its prefix",
            "Apache Kafka documentation: authorization and ACLs");

    /** A grant, and the call that has it. */
    private record GrantCall<G extends Grant>(Setting<Login> call, G grant) {
        String login() {
            return call.get().name();
        }

        /** Findings about the value quote the login's call. */
        <T> Setting<T> as(Option<T> option, T value) {
            return new Setting<>(option.called(call.methodName()), value, call.arguments(), call.origin(), true);
        }
    }

    private final Map<String, Setting<Login>> logins = new TreeMap<>();
    private final List<GrantCall<Grant>> prefixes = new ArrayList<>();

    TopicOwners(Settings settings, Report report) {
        super(settings, report);
        for (Setting<Login> call : settings.loginSettings()) {
            logins.putIfAbsent(call.get().name(), call);
            call.get().namedGrants().stream()
                    .filter(grant -> OptionValues.kind(grant) == GrantKind.OWN_PREFIX
                            && !grant.name().isEmpty())
                    .forEach(grant -> prefixes.add(new GrantCall<>(call, grant)));
        }
    }

    /** Returns the calls of {@code topic} and {@code Grant.ownTopic}: one for each name. */
    static List<Setting<KafkaOptions.Topic>> topics(Options options) {
        List<Setting<KafkaOptions.Topic>> all = new ArrayList<>(options.given(KafkaOptions.TOPIC));
        for (GrantCall<OwnedTopic> claim : firstClaims(options)) {
            OwnedTopic topic = claim.grant();
            all.add(claim.as(
                    KafkaOptions.TOPIC,
                    new KafkaOptions.Topic(topic.name(), OptionValues.partitions(topic), OptionValues.factor(topic))));
        }
        return all;
    }

    /** Returns the calls of {@code topicConfig}, and the settings of owned topics. */
    static List<Setting<KafkaOptions.TopicConfig>> configs(Options options) {
        List<Setting<KafkaOptions.TopicConfig>> all = new ArrayList<>(options.given(KafkaOptions.TOPIC_CONFIG));
        for (GrantCall<OwnedTopic> claim : firstClaims(options)) {
            OptionValues.config(claim.grant())
                    .forEach((key, value) -> all.add(claim.as(
                            KafkaOptions.TOPIC_CONFIG,
                            new KafkaOptions.TopicConfig(claim.grant().name(), key, value))));
        }
        return all;
    }

    /** Leaves out the second owner of a name, which gets only that finding. */
    private static List<GrantCall<OwnedTopic>> firstClaims(Options options) {
        Map<String, GrantCall<OwnedTopic>> first = new TreeMap<>();
        claims(options).forEach(claim -> first.putIfAbsent(claim.grant().name(), claim));
        options.values(KafkaOptions.TOPIC).forEach(topic -> first.remove(topic.name()));
        return List.copyOf(first.values());
    }

    private static List<GrantCall<OwnedTopic>> claims(Options options) {
        List<GrantCall<OwnedTopic>> claims = new ArrayList<>();
        for (Setting<Login> call : options.given(CommonOptions.LOGIN)) {
            for (Grant grant : call.get().grants()) {
                if (grant instanceof OwnedTopic topic && !topic.name().isEmpty()) {
                    claims.add(new GrantCall<>(call, topic));
                }
            }
        }
        claims.sort(Comparator.comparing(GrantCall::login));
        return claims;
    }

    void checkTopics() {
        Map<String, Setting<?>> ofStack = new HashMap<>();
        settings.options()
                .given(KafkaOptions.TOPIC)
                .forEach(call -> ofStack.put(call.get().name(), call));
        Map<String, GrantCall<OwnedTopic>> first = new HashMap<>();
        for (GrantCall<OwnedTopic> claim : claims(settings.options())) {
            String name = claim.grant().name();
            GrantCall<OwnedTopic> other = first.putIfAbsent(name, claim);
            Setting<?> declared = ofStack.get(name);
            if (declared != null) {
                refuse(
                        claim,
                        "the stack " + settings.name(),
                        declared,
                        "remove " + declared + " to hand the topic over, or ");
            } else if (other == null) {
                checkNamesOfOthers(claim);
            } else if (!other.login().equals(claim.login())) {
                refuse(claim, "the login " + other.login(), other.call(), "rename one topic, or ");
            } else if (!other.grant().equals(claim.grant())) {
                add(
                        TWO_OWNERS,
                        claim.call(),
                        "the login " + claim.login() + " also declares the topic '" + name + "' in "
                                + quoted(other.call()),
                        "keep one of the two declarations");
            }
        }
        Map<List<String>, Setting<KafkaOptions.TopicConfig>> lines = new HashMap<>();
        for (Setting<KafkaOptions.TopicConfig> call : settings.options().given(KafkaOptions.TOPIC_CONFIG)) {
            lines.put(List.of(call.get().topic(), call.get().key()), call);
        }
        firstClaims(settings.options()).forEach(claim -> checkConfig(claim, lines));
    }

    private void checkNamesOfOthers(GrantCall<OwnedTopic> claim) {
        String name = claim.grant().name();
        Setting<Login> namesake = logins.get(name.split("\\.", -1)[0]);
        String rename = "name the topic \"" + claim.login() + "." + name + "\", or ";
        if (namesake != null && !namesake.get().name().equals(claim.login())) {
            refuse(claim, "the login " + namesake.get().name() + ", by its name", namesake, rename);
            return;
        }
        prefixes.stream()
                .filter(prefix -> !prefix.login().equals(claim.login())
                        && name.startsWith(prefix.grant().name()))
                .findFirst()
                .ifPresent(prefix -> refuse(
                        claim,
                        "the login " + prefix.login(),
                        prefix.call(),
                        "narrow " + prefix.grant() + ", rename the topic, or "));
    }

    private void refuse(GrantCall<OwnedTopic> claim, String owner, Setting<?> call, String otherFix) {
        String name = claim.grant().name();
        add(
                TWO_OWNERS,
                claim.call(),
                "the topic '" + name + "' of the login " + claim.login() + " also belongs to " + owner + ": "
                        + quoted(call),
                otherFix + "replace one claim with Grant.read(\"" + name + "\") and Grant.write(\"" + name + "\")");
    }

    /** The stack can add settings to an owned topic, but not contradict its owner. */
    private void checkConfig(GrantCall<OwnedTopic> claim, Map<List<String>, Setting<KafkaOptions.TopicConfig>> lines) {
        OptionValues.config(claim.grant()).forEach((key, value) -> {
            Setting<KafkaOptions.TopicConfig> other =
                    lines.get(List.of(claim.grant().name(), key));
            if (other != null && !other.get().value().equals(value)) {
                add(
                        TWO_OWNERS,
                        claim.call(),
                        "the stack " + settings.name() + " gives " + key + " another value: " + quoted(other),
                        "remove one of the two settings");
            }
        });
    }

    /** This is only a warning, because programs share a prefix on purpose, as two versions of a Streams application do. */
    void checkPrefix(Setting<Login> call, Grant grant) {
        String prefix = grant.name();
        String own = call.get().name();
        String fix = "use another prefix, or share topics with Grant.readPrefix and Grant.writePrefix";
        for (Map.Entry<String, Setting<Login>> login : logins.entrySet()) {
            String name = login.getKey();
            if (!name.equals(own) && (name.startsWith(prefix) || prefix.startsWith(name + "."))) {
                add(
                        SHARED_PREFIX,
                        call,
                        grant + " covers names of the login " + name + ": " + quoted(login.getValue()),
                        fix);
                return;
            }
        }
        prefixes.stream()
                .filter(other -> !other.login().equals(own)
                        && other.grant().name().startsWith(prefix)
                        // Equal prefixes get one finding.
                        && (!other.grant().equals(grant) || other.login().compareTo(own) < 0))
                .min(Comparator.comparing(GrantCall::login))
                .ifPresent(other -> add(
                        SHARED_PREFIX,
                        call,
                        grant + " covers names of the login " + other.login() + ": " + quoted(other.call()),
                        fix));
    }

    private static String quoted(Setting<?> call) {
        String line = call.origin().toString();
        return call + (line.isEmpty() ? "" : " (" + line + ")");
    }
}
