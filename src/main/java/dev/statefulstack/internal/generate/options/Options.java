package dev.statefulstack.internal.generate.options;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The options of one stack, with the calls that set them. Immutable: each change returns a copy. */
public final class Options {
    private final String stack;
    private final CallSite creationSite;
    private final List<Entry> entries;
    private final @Nullable History history;

    /**
     * The settings of one option. A stack has only a few dozen entries, so a list is faster to copy and search than a hash map.
     *
     * @param replaced the calls that later ones replaced, if the option {@linkplain Option#holding has named items}
     * @param byDefault the option's default, also after a call has replaced it
     */
    private record Entry(
            Option<?> option,
            List<Setting<?>> settings,
            List<Setting<?>> replaced,
            @Nullable Setting<?> byDefault) {}

    /** A call and those before it. Copies share the list, so a call costs one node. */
    private record History(Setting<?> call, @Nullable History earlier) {}

    private Options(String stack, CallSite made, List<Entry> entries, @Nullable History history) {
        this.history = history;
        this.stack = stack;
        this.creationSite = made;
        this.entries = entries;
    }

    /** The options of a new stack, called by the stack's constructor. */
    public static Options named(@Nullable String stack) {
        Options options = new Options(String.valueOf(stack), CallSite.ofUser(), List.of(), null);
        return options.set(CommonOptions.NAME, stack, options.creationSite, stack);
    }

    /** Returns a copy with another name, for additional pods of the stack. */
    public Options called(String name) {
        return new Options(name, creationSite, entries, history).set(CommonOptions.NAME, name, creationSite, name);
    }

    /** Returns empty options for an environment. */
    public static Options shared() {
        return new Options("", CallSite.ofUser(), List.of(), null);
    }

    /** Returns a copy with the environment's options applied. The stack's explicit settings take precedence. */
    public Options within(Options shared) {
        Options all = this;
        for (Entry entry : shared.entries) {
            List<Setting<?>> own = all0(entry.option());
            boolean areJoined = CommonOptions.isMerged(entry.option());
            if (!areJoined && !own.isEmpty() && own.getLast().isExplicit()) {
                continue;
            }
            List<Setting<?>> settings = new ArrayList<>();
            for (Setting<?> setting : entry.settings()) {
                if (!areJoined || !has(own, setting.argument(0))) {
                    settings.add(setting.ofEnvironment());
                }
            }
            if (areJoined) {
                settings.addAll(own);
            }
            all = all.with(entry.option(), settings, entry.replaced());
        }
        return all;
    }

    private static boolean has(List<Setting<?>> settings, @Nullable Object firstArgument) {
        for (Setting<?> setting : settings) {
            if (Objects.equals(setting.argument(0), firstArgument)) {
                return true;
            }
        }
        return false;
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Returns the stack's name, or the string {@code "null"} if it was null. */
    public String stack() {
        return stack;
    }

    /** Returns the source location that created the stack. */
    public CallSite creationSite() {
        return creationSite;
    }

    /** Sets a default, unless the option already has a value. */
    public <T> Options orElse(Option<T> option, T value) {
        return indexOf(option) >= 0
                ? this
                : with(option, List.of(new Setting<>(option, value, listOf(value), creationSite, false)));
    }

    /** Replaces the default, unless the user has set the option. */
    public <T> Options withDefault(Option<T> option, T value) {
        if (explicit(option) == null) {
            return without(option).orElse(option, value);
        }
        Setting<T> byDefault = new Setting<>(option, value, listOf(value), creationSite, false);
        return with(new Entry(option.key(), all0(option), replaced0(option), byDefault));
    }

    /** Returns the option's default, also if the user has set the option; null if it has none. */
    public @Nullable Setting<?> defaultOf(Option<?> option) {
        int index = indexOf(option);
        return index < 0 ? null : entries.get(index).byDefault();
    }

    public <T> Options set(Option<T> option, @Nullable T value, CallSite line, @Nullable Object... arguments) {
        Setting<T> call = new Setting<>(option, value, listOf(arguments), line, true);
        return after(call).with(option, List.of(call), replacing(option, explicit(option)));
    }

    private Options after(Setting<?> call) {
        return new Options(stack, creationSite, entries, new History(call, history));
    }

    /** Returns every call that led to these options, oldest first, including those that were replaced or undone. */
    public List<Setting<?>> history() {
        List<Setting<?>> calls = new ArrayList<>();
        for (History each = history; each != null; each = each.earlier()) {
            calls.add(each.call());
        }
        return calls.reversed();
    }

    /** Returns the calls of one option in {@link #history()}. */
    @SuppressWarnings("unchecked") // a setting has the type of its option
    public <T> List<Setting<T>> history(Option<T> option) {
        return history().stream()
                .filter(call -> call.key() == option.key())
                .map(call -> (Setting<T>) call)
                .toList();
    }

    /** Appends a value that no call of the user sets, but that a check needs. */
    public <T> Options note(Option<T> option, T value) {
        return addAll(option, List.of(new Setting<>(option, value, List.of(), creationSite, false)));
    }

    private List<Setting<?>> replacing(Option<?> option, @Nullable Setting<?> earlier) {
        if (option.items() == null || earlier == null) {
            return List.of();
        }
        List<Setting<?>> replaced = new ArrayList<>(replaced0(option));
        replaced.add(earlier);
        return List.copyOf(replaced);
    }

    public <T> Options add(Option<T> option, @Nullable T value, CallSite line, @Nullable Object... arguments) {
        List<Setting<?>> all = new ArrayList<>(all0(option));
        Setting<T> call = new Setting<>(option, value, listOf(arguments), line, true);
        all.add(call);
        return after(call).with(option, all);
    }

    public <T> Options addAll(Option<T> option, List<Setting<T>> settings) {
        List<Setting<?>> all = new ArrayList<>(all0(option));
        all.addAll(settings);
        return settings.isEmpty() ? this : with(option, all);
    }

    /** Adds a setting, or replaces an earlier one with the same first argument. */
    public <T> Options put(Option<T> option, @Nullable T value, CallSite line, @Nullable Object... arguments) {
        List<Setting<?>> all = new ArrayList<>(all0(option));
        for (int i = 0; i < all.size(); i++) {
            if (Objects.equals(all.get(i).argument(0), arguments[0])) {
                Setting<T> call = new Setting<>(option, value, listOf(arguments), line, true);
                Setting<?> earlier = all.set(i, call);
                return after(call).with(option, all, replacing(option, earlier));
            }
        }
        return add(option, value, line, arguments);
    }

    public <T> Options without(Option<T> option, @Nullable Object firstArgument) {
        return withoutCalls(option, setting -> Objects.equals(setting.argument(0), firstArgument));
    }

    /** Removes the calls that match, also from the replaced ones. */
    public <T> Options withoutCalls(Option<T> option, Predicate<Setting<T>> matches) {
        List<Setting<T>> kept = new ArrayList<>(all(option));
        kept.removeIf(matches);
        List<Setting<T>> replaced = new ArrayList<>(replaced(option));
        replaced.removeIf(matches);
        return with(option, List.copyOf(kept), List.copyOf(replaced));
    }

    /** Removes all settings of the option, so that a default can apply again. */
    public <T> Options without(Option<T> option) {
        int index = indexOf(option);
        if (index < 0) {
            return this;
        }
        List<Entry> changed = new ArrayList<>(entries);
        changed.remove(index);
        return new Options(stack, creationSite, changed, history);
    }

    /** The last value, or null where there is none. */
    public <T> @Nullable T find(Option<T> option) {
        Setting<T> setting = setting(option);
        return setting == null ? null : setting.value();
    }

    /** Returns the last value of an option that always has one. Null arguments are reported before this is called. */
    public <T> T get(Option<T> option) {
        return Objects.requireNonNull(find(option), option.method());
    }

    /** Returns the last setting, or null if the option has none. */
    public <T> @Nullable Setting<T> setting(Option<T> option) {
        List<Setting<T>> all = all(option);
        return all.isEmpty() ? null : all.getLast();
    }

    /** Returns the last setting if the user made it, or null for a default. */
    public <T> @Nullable Setting<T> explicit(Option<T> option) {
        Setting<T> setting = setting(option);
        return setting == null || !setting.isExplicit() ? null : setting;
    }

    /** Returns all settings, in call order. */
    @SuppressWarnings("unchecked") // with() files each setting under its own option
    public <T> List<Setting<T>> all(Option<T> option) {
        return (List<Setting<T>>) (List<?>) all0(option);
    }

    /** Returns all settings except those with a null argument, which are reported separately. */
    public <T> List<Setting<T>> given(Option<T> option) {
        List<Setting<T>> given = new ArrayList<>();
        for (Setting<T> setting : all(option)) {
            if (setting.value() != null) {
                given.add(setting);
            }
        }
        return given;
    }

    /** Returns the values of {@link #given}. */
    public <T> List<T> values(Option<T> option) {
        List<T> values = new ArrayList<>();
        for (Setting<T> setting : given(option)) {
            values.add(setting.get());
        }
        return values;
    }

    /** Returns the keys and values of an option such as {@code config}, sorted by key. */
    public Map<String, String> sorted(Option<KeyValue> option) {
        Map<String, String> sorted = new TreeMap<>();
        values(option).forEach(entry -> sorted.put(entry.key(), entry.value()));
        return sorted;
    }

    public List<Setting<?>> everything() {
        List<Setting<?>> everything = new ArrayList<>();
        for (Entry entry : entries) {
            everything.addAll(entry.settings());
        }
        return everything;
    }

    /** Returns the options with named items that a later call replaced. */
    public List<Option<?>> repeatedOptions() {
        List<Option<?>> options = new ArrayList<>(0);
        for (Entry entry : entries) {
            if (!entry.replaced().isEmpty()) {
                options.add(entry.option());
            }
        }
        return options;
    }

    /** Returns the replaced calls of an option in {@link #repeatedOptions}, oldest first. */
    @SuppressWarnings("unchecked") // with() files each setting under its own option
    public <T> List<Setting<T>> replaced(Option<T> option) {
        return (List<Setting<T>>) (List<?>) replaced0(option);
    }

    private List<Setting<?>> replaced0(Option<?> option) {
        int index = indexOf(option);
        return index < 0 ? List.of() : entries.get(index).replaced();
    }

    private List<Setting<?>> all0(Option<?> option) {
        int index = indexOf(option);
        return index < 0 ? List.of() : entries.get(index).settings();
    }

    private int indexOf(Option<?> option) {
        Option<?> key = option.key();
        for (int i = 0, size = entries.size(); i < size; i++) {
            if (entries.get(i).option() == key) {
                return i;
            }
        }
        return -1;
    }

    private Options with(Option<?> option, List<Setting<?>> all) {
        return with(option, all, replaced0(option));
    }

    private Options with(Option<?> option, List<Setting<?>> all, List<Setting<?>> replaced) {
        boolean isDefault = all.size() == 1 && !all.getFirst().isExplicit();
        return with(new Entry(option.key(), all, replaced, isDefault ? all.getFirst() : defaultOf(option)));
    }

    private Options with(Entry entry) {
        List<Entry> changed = new ArrayList<>(entries.size() + 1);
        changed.addAll(entries);
        int index = indexOf(entry.option());
        if (index < 0) {
            changed.add(entry);
        } else {
            changed.set(index, entry);
        }
        return new Options(stack, creationSite, changed, history);
    }

    private static List<@Nullable Object> listOf(@Nullable Object... arguments) {
        return Collections.unmodifiableList(new ArrayList<>(Arrays.asList(arguments)));
    }
}
