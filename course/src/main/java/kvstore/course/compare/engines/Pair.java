package kvstore.course.compare.engines;

import org.jspecify.annotations.Nullable;

/**
 * Two contenders that are compared with each other, by name.
 *
 * @param step the lesson that {@code --steps} switches on between them
 */
public record Pair(
        String contender, String baseline, @Nullable Lesson step) {}
