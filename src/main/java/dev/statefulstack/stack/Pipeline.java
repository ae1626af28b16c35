package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Allow;
import dev.statefulstack.internal.generate.Autoscaled;
import dev.statefulstack.internal.generate.CancelledCalls;
import dev.statefulstack.internal.generate.CompanyRules;
import dev.statefulstack.internal.generate.ExtraEnv;
import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.generate.IssuerValidator;
import dev.statefulstack.internal.generate.RepeatedCalls;
import dev.statefulstack.internal.generate.Stop;
import dev.statefulstack.internal.generate.StorageClassValidator;
import dev.statefulstack.internal.generate.UserCalls;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.resources.Images;
import dev.statefulstack.internal.model.resources.ResourceFactory;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The result of generating one stack (options, model, objects, document trees), with the findings of all stages. */
record Pipeline(
        StackBase<?> stack,
        List<Finding> findings,
        @Nullable StackModel computedModel,
        List<HasMetadata> objects,
        List<Document> documents,
        @Nullable ContentNames names) {
    private enum Extent {
        MODEL,
        MANIFESTS,
        COMPANY_RULES,
        ALL_FINDINGS
    }

    /** Validates the options and computes the model, but no objects. That takes a fraction of the time. */
    static Pipeline untilModel(StackBase<?> stack) {
        return of(stack, Extent.MODEL);
    }

    /**
     * Generates the stack, and runs only the checks that its options and edits can violate. It ignores company rules and their exceptions,
     * because a stack is asked for its address before it is in an environment.
     */
    static Pipeline of(StackBase<?> stack) {
        return of(stack, Extent.MANIFESTS);
    }

    /** Like {@link #of(StackBase)}, and enforces the rules of the stack's environment. */
    static Pipeline withCompanyRules(StackBase<?> stack) {
        return of(stack, Extent.COMPANY_RULES);
    }

    /** Generates the stack, and runs all checks. */
    static Pipeline withAllFindings(StackBase<?> stack) {
        return of(stack, Extent.ALL_FINDINGS);
    }

    private static Pipeline of(StackBase<?> stack, Extent extent) {
        Settings settings = new Settings(stack.options());
        Report report = new Report();
        OptionValidator.check(settings, stack, report);
        VersionOption.check(stack, settings, report);
        ImageListValidator.checkLines(stack, settings, report);
        RepeatedCalls.check(settings, report);
        CancelledCalls.check(settings, report);
        ReleaseValidator.check(settings, report);
        SecurityValidator.check(stack, settings, report);
        LoadBalancerValidator.check(settings, report);
        BackupValidator.check(stack, settings, report);
        stack.check(settings, report);
        GrantValidator.checkNames(stack, settings, report);
        boolean enforces = extent == Extent.COMPANY_RULES || extent == Extent.ALL_FINDINGS;
        boolean hasRules = enforces && CompanyRules.applyTo(stack.options());
        if (hasRules) {
            CompanyRules.check(settings, report);
        }
        if (Allow.isUsed(settings)) {
            List<Rule> known = KnownRules.allowableOn(stack);
            known.addAll(enforces ? CompanyRules.declared(stack.options()) : CompanyRules.possible(stack.options()));
            Allow.check(settings, known, report);
        }
        if (hasUnusable(report.findings())) {
            return withoutPlan(stack, settings, report);
        }
        StackModel model = stack.finish(ExtraEnv.addTo(stack.completeModel(settings), settings, report), settings);
        PrometheusSettings watcher = settings.prometheus();
        if (watcher != null) {
            model = Monitored.model(stack, model, watcher, settings, report);
        }
        if (stack instanceof BuiltInBase<?> builtIn) {
            model = new HelperResources(settings, report)
                    .applyTo(new MemberTimes(settings, report).applyTo(model, builtIn), builtIn);
            if (settings.options().find(CommonOptions.STARTUP) != null && hasUnusable(report.findings())) {
                return withoutPlan(stack, settings, report);
            }
        }
        ReleaseValidator.check(stack, settings, model, report);
        IssuerValidator.check(settings, model, report);
        LoadBalancerValidator.check(settings, model, report);
        ConfigContractValidator.check(stack, settings, report);
        new SizingValidator(stack.sizing(settings), settings, report).run();
        SecurityValidator.check(stack, settings, model, report);
        if (extent == Extent.MODEL) {
            return new Pipeline(stack, Allow.filter(settings, report.findings()), model, List.of(), List.of(), null);
        }
        List<HasMetadata> resources = ResourceFactory.build(model);
        Autoscaled.applyTo(resources, settings);
        new StorageClassValidator(settings, report).run(resources);
        Descriptions descriptions = new Descriptions(stack, settings, model, resources);
        Edits edits = new Edits(settings, report);
        FluxSubstitution flux = new FluxSubstitution(settings, resources, edits, report);
        edits.apply(resources);
        Stop.applyTo(resources, settings, report);
        ImageList images = new ImageList(settings);
        if (!images.isEmpty()) {
            Images.rewrite(resources, images::pulled);
        }
        ContentNames names =
                new ContentNames(settings, model, resources, edits, flux, stack instanceof BuiltInBase, report);
        RecordedCalls.addTo(resources, stack, model);
        List<Document> documents = new ArrayList<>(resources.size());
        for (HasMetadata resource : resources) {
            descriptions.addTo(resource);
            MapNode root = edits.walk(resource);
            if (root != null) {
                MapNode complete = JobNames.complete(flux.protect(root, resource), resource, model, names);
                documents.add(new Document(complete, edits.lineOf(resource)).reportingTo(report));
            }
        }
        Inventory all = new Inventory(documents, settings.kubernetesVersion());
        GeneralChecks.run(all);
        ImageListValidator.checkAllPinned(settings, documents, report);
        SecurityValidator.checkEdited(stack, settings, model, documents);
        PodValidator.check(stack, settings, all.workloads(), report);
        if (extent == Extent.ALL_FINDINGS
                || stack.runsCustomImage()
                || !settings.options().all(CommonOptions.EDIT).isEmpty()
                || !settings.options().all(CommonOptions.EDIT_PODS).isEmpty()) {
            GeneralChecks.runRest(documents, stack.systems());
        }
        for (ManifestCheck check : stack.checks()) {
            check.check(all);
        }
        List<Finding> findings = UserCalls.in(Allow.filter(settings, report.findings()), settings);
        if (hasRules) {
            AnyStack asked = stack.copy(CompanyRules.forCondition(stack.options()));
            findings = Lists.concat(findings, CompanyRules.violatedBy(asked, settings, findings));
        }
        return new Pipeline(stack, findings, model, resources, documents, names);
    }

    private static Pipeline withoutPlan(StackBase<?> stack, Settings settings, Report report) {
        return new Pipeline(stack, Allow.filter(settings, report.findings()), null, List.of(), List.of(), null);
    }

    Manifests manifests() {
        refuseErrors();
        return new Manifests(documents, findings, List.of(stack));
    }

    List<HasMetadata> resources() {
        refuseErrors();
        Objects.requireNonNull(names).follow(objects);
        return objects;
    }

    StackModel model() {
        refuseErrors();
        return Objects.requireNonNull(computedModel);
    }

    void refuseErrors() {
        if (!InvalidStackException.errors(findings).isEmpty()) {
            throw new InvalidStackException(findings);
        }
    }

    private static boolean hasUnusable(List<Finding> findings) {
        for (Finding finding : findings) {
            if (!finding.rule().canBeSilenced()) {
                return true;
            }
        }
        return false;
    }
}
