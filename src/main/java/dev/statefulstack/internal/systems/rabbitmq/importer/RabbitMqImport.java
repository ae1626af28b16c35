package dev.statefulstack.internal.systems.rabbitmq.importer;

import dev.statefulstack.internal.importer.Calls;
import dev.statefulstack.internal.importer.ImportBase;
import dev.statefulstack.internal.importer.ImportedMember;
import dev.statefulstack.internal.importer.Input;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import java.util.Map;

/** Translates existing RabbitMQ manifests into stack options, for {@code import}. */
public final class RabbitMqImport extends ImportBase<RabbitMqStack> {
    public RabbitMqImport() {
        super(RabbitMq.SPEC, RabbitMqStack::named, RabbitMqStack::takesOver, "RABBITMQ_.*");
    }

    @Override
    protected void addExtraCalls(ImportedMember member, Map<String, String> lines, Input input, Calls calls) {
        if (member.isBitnami()) {
            new BitnamiImport(member, calls).add(input);
        }
    }
}
