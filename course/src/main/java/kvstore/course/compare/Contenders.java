package kvstore.course.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.command.Engines;
import kvstore.cli.terminal.Suggestion;
import kvstore.course.compare.engines.Contender;
import kvstore.course.compare.engines.Lesson;
import kvstore.course.compare.engines.Lineup;
import kvstore.course.compare.engines.Target;
import kvstore.course.learn.StudentCode;
import kvstore.course.learn.Watchdog;
import kvstore.course.learn.Week;
import org.jspecify.annotations.Nullable;

/** Parses the engine specifications of {@code kv compare}: an engine name, plus overrides of the store options. */
final class Contenders {
    private Contenders() {}

    /** Splits the arguments at commas, and replaces a week's directory, such as {@code week2-lsm}, with its name. */
    static List<String> names(List<String> arguments) {
        return arguments.stream()
                .flatMap(argument -> Stream.of(argument.split(",", -1)))
                .map(text -> Stream.of(Week.values())
                        .filter(week -> engineOf(text).replaceFirst("/$", "").equals(week.module()))
                        .findFirst()
                        .map(week -> week + text.substring(engineOf(text).length()))
                        .orElse(text))
                .toList();
    }

    private static String engineOf(String text) {
        return text.split(":", -1)[0];
    }

    /** Parses the named engines. Rejects duplicates, which would compare an engine with itself. */
    static List<Contender> parse(List<String> texts, StoreOptions options) {
        List<Contender> contenders = new ArrayList<>();
        Set<String> labels = new HashSet<>();
        for (String text : texts) {
            contenders.add(parse(text, options));
            if (!labels.add(
                    text.replaceFirst("^[^:]*", contenders.getLast().target().label()))) {
                throw new IllegalArgumentException(text + " is named twice; an engine can be compared with "
                        + "itself under other settings, as in week3,week3:filter=0");
            }
        }
        return contenders;
    }

    /**
     * Parses a specification such as {@code week3:filter=0}.
     *
     * @param options the base options, which the specification overrides
     * @throws IllegalArgumentException if it is invalid, or if the engine would ignore a setting, so that identical
     *     contenders would be presented as different
     */
    static Contender parse(String text, StoreOptions options) {
        String[] parts = text.split(":", -1);
        Contender contender = new Contender(text, target(parts[0]), options);
        for (String setting : Arrays.asList(parts).subList(1, parts.length)) {
            String[] nameAndValue = setting.split("=", 2);
            if (nameAndValue.length < 2) {
                throw new IllegalArgumentException(
                        "a setting has the form name=value, as in week3:filter=0, not '" + setting + "'");
            }
            contender = contender.with(nameAndValue[0], nameAndValue[1]);
        }
        return contender;
    }

    private static Target target(String name) {
        if (name.equals(Target.RocksDb.NAME)) {
            return new Target.RocksDb();
        }
        String suggestion = Suggestion.phrase(name, List.of(Target.RocksDb.NAME));
        if (!suggestion.isEmpty()) {
            throw new IllegalArgumentException("there is no engine '" + name + "'" + suggestion);
        }
        return new Target.Engine(Engines.named(name));
    }

    /**
     * Inserts the student's versions before each engine that the student has finished. If there is none, the exception
     * explains what the first engine lacks.
     *
     * @param texts the named engines, where {@code my-week2} and {@code own-lsm} also stand for our {@code week2}; the
     *     engines of the student's latest week are added if there is none, or only RocksDB
     */
    static List<Contender> withOwn(List<String> texts, StoreOptions options, StudentCode code, Consumer<String> notes)
            throws IOException {
        Set<String> named = new LinkedHashSet<>();
        if (texts.stream().map(Contenders::engineOf).allMatch(Target.RocksDb.NAME::equals)) {
            named.addAll(List.of(Engines.label(code.latest()), Engines.label(Engines.tunedOf(code.latest()))));
        }
        for (String text : texts) {
            String engine = engineOf(text);
            if (Engines.isOwnDesign(engine)) {
                named.add(Engines.label(code.choose(engine).ours()) + text.substring(engine.length()));
            } else {
                named.add(text.replaceFirst("^" + Engines.MINE, ""));
            }
        }
        List<Contender> ours = parse(List.copyOf(named), options);
        List<Contender> all = new ArrayList<>();
        List<StorageEngine> engines = new ArrayList<>();
        List<String> omitted = new ArrayList<>();
        for (Contender contender : ours) {
            if (contender.target() instanceof Target.Engine(StorageEngine engine)) {
                engines.add(engine);
                Optional<StudentCode.Choice> design = code.ownDesignFor(engine);
                if (design.isPresent()) {
                    Contender own = inPlaceOf(contender, code.compile(design.get()));
                    if (hasItsSettings(own)) {
                        all.add(own);
                    }
                }
                if (code.isFinished(engine)) {
                    all.add(inPlaceOf(contender, code.compile(StudentCode.versionOf(engine))));
                } else if (Engines.isSimple(engine)) {
                    omitted.add(Engines.MINE + contender.name());
                }
            }
            all.add(contender);
        }
        if (all.size() == ours.size()) {
            code.requireFinished(StudentCode.versionOf(engines.getFirst()));
        }
        omitted.forEach(name -> notes.accept("kv: " + name + " is left out, because it is not finished"));
        return all;
    }

    /**
     * Returns the contenders of {@code --steps}.
     *
     * @param code the student's code, to run in place of ours
     */
    static Lineup steps(List<String> names, StoreOptions options, @Nullable StudentCode code) throws IOException {
        List<String> named = names.isEmpty() && code != null ? List.of(Engines.label(code.latest())) : names;
        if (named.size() != 1) {
            throw notOneWeek();
        }
        Contender full =
                parse(code == null ? named.getFirst() : named.getFirst().replaceFirst("^" + Engines.MINE, ""), options);
        if (!(full.target() instanceof Target.Engine(StorageEngine engine)) || !Engines.isSimple(engine)) {
            throw notOneWeek();
        }
        if (code != null) {
            code.requireFinished(StudentCode.versionOf(engine));
            full = inPlaceOf(full, code.compile(StudentCode.versionOf(engine)));
        }
        Contender before = null;
        if (engine.week() > 1) {
            StorageEngine earlier = Engines.simple().get(engine.week() - 2);
            before = new Contender(Engines.label(earlier), new Target.Engine(earlier), full.options());
            if (code != null && code.isFinished(earlier)) {
                before = inPlaceOf(before, code.compile(StudentCode.versionOf(earlier)));
            }
        }
        return Lineup.ofSteps(Lesson.ofWeek(engine.week()), full, before);
    }

    private static IllegalArgumentException notOneWeek() {
        return new IllegalArgumentException(
                "--steps takes one of week1, week2 and week3, as in 'kv compare week3 --steps'");
    }

    /** An own design would ignore the filter of {@code week3:filter=0}, and so must not appear under such a name. */
    private static boolean hasItsSettings(Contender contender) {
        return Stream.of(contender.name().split(":", -1))
                .skip(1)
                .allMatch(setting -> contender.hasSetting(setting.split("=", 2)[0]));
    }

    private static Contender inPlaceOf(Contender ours, StudentCode.Compiled own) {
        String name = Engines.isOwnDesign(own.engine().name())
                ? ours.name().replaceFirst("^[^:]*", own.engine().name())
                : Engines.MINE + ours.name();
        return new Contender(
                name, new Target.Engine(own.engine()), ours.options(), own.classPath(), Watchdog.Child.class);
    }
}
