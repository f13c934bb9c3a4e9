package kvstore.course.compare.engines;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The contenders of a comparison.
 *
 * @param steps the pairs of {@code --steps}, each of which differs in one lesson; otherwise empty
 */
public record Lineup(List<Contender> contenders, List<Pair> steps) {
    /**
     * Starts from the week before, and switches the lessons on one at a time.
     *
     * @param full the week's engine with all lessons
     * @param before the engine of the week before, if there is one
     */
    public static Lineup ofSteps(List<Lesson> lessons, Contender full, @Nullable Contender before) {
        Contender current = full;
        for (Lesson lesson : lessons.reversed()) { // of two lessons with one setting, the first decides
            Optional<String> setting = lesson.setting();
            current = setting.isPresent() ? current.with(setting.get(), lesson.off()) : current;
        }
        Contender base = before == null ? current.named(full.target().label()) : before;
        List<Contender> contenders = new ArrayList<>(List.of(base));
        List<Pair> steps = new ArrayList<>();
        for (Lesson lesson : lessons) {
            Contender next =
                    switchedOn(lesson, current, full).named("+" + lesson.name().toLowerCase(Locale.ROOT));
            contenders.add(next);
            steps.add(new Pair(next.name(), base.name(), lesson));
            if (lesson != Lesson.TIERED) { // an alternative, on which no later lesson builds
                current = next;
                base = next;
            }
        }
        return new Lineup(contenders, steps);
    }

    private static Contender switchedOn(Lesson lesson, Contender current, Contender full) {
        if (lesson.setting().isEmpty()) {
            return current;
        }
        String setting = lesson.setting().get();
        Contender next = current.with(
                setting,
                switch (lesson) {
                    case DURABILITY -> "sync";
                    case LEVELED -> "leveled";
                    case TIERED -> "tiered";
                    default -> full.valueOf(setting);
                });
        boolean choosesCompaction =
                lesson == Lesson.LEVELED && !full.valueOf(setting).equals("leveled");
        if (choosesCompaction || next.valueOf(setting).equals(current.valueOf(setting))) {
            throw new IllegalArgumentException("--steps switches " + setting + " itself; leave out " + setting + "="
                    + full.valueOf(setting) + ", or the option or variable that sets it");
        }
        return next;
    }
}
