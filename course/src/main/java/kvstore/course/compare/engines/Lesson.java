package kvstore.course.compare.engines;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The techniques of weeks 1 to 3, in the order in which {@code --steps} switches them on. Compaction precedes
 * compression, whose cost would hide its gain in seeks, and the cache comes last, because it hides the cost of any read.
 */
public enum Lesson {
    DURABILITY(1, "An fsync for each write", "week1/03-durability-modes.md", "durability", "os"),
    TABLES(2, "A memtable and sorted tables", "week2/03-flush-and-recovery.md", "", ""),
    BACKGROUND(2, "Flushes in the background", "week2/05-background-flush.md", "background", "off"),
    BLOCKS(3, "Blocks with a sparse index", "week3/02-blocks.md", "", ""),
    FILTER(3, "Bloom filters", "week3/01-filters.md", "filter", "0"),
    LEVELED(3, "Leveled compaction", "week3/04-compaction.md", "compaction", "none"),
    TIERED(3, "Tiered compaction", "week3/05-tiered-compaction.md", "compaction", "leveled"),
    COMPRESSION(3, "Compression", "week3/02-blocks.md", "compression", "none"),
    CACHE(3, "A block cache", "week3/06-block-cache.md", "cache", "0");

    private final int week;
    private final String title;
    private final String page;
    private final String setting;
    private final String off;

    Lesson(int week, String title, String page, String setting, String off) {
        this.week = week;
        this.title = title;
        this.page = page;
        this.setting = setting;
        this.off = off;
    }

    public static List<Lesson> ofWeek(int week) {
        return Stream.of(values()).filter(lesson -> lesson.week == week).toList();
    }

    /** Returns the lesson that explains a change between two values of a setting. */
    static Optional<Lesson> of(String setting, String one, String other) {
        return one.equals("tiered") || other.equals("tiered")
                ? Optional.of(TIERED)
                : Stream.of(values())
                        .filter(lesson -> lesson.setting.equals(setting))
                        .findFirst();
    }

    /** Returns the setting that switches the lesson on, or empty if the lesson is the week's engine itself. */
    public Optional<String> setting() {
        return Optional.of(setting).filter(name -> !name.isEmpty());
    }

    /** Returns the value of the setting before this lesson. */
    public String off() {
        return off;
    }

    String title() {
        return title;
    }

    /** Returns the path of the chapter, below {@code docs}. */
    String page() {
        return page;
    }

    /** Returns text such as {@code chapter 3.1}. */
    String chapter() {
        return this == TABLES ? "chapters 2.1 to 2.4" : page.replaceFirst("week(.)/0(.).*", "chapter $1.$2");
    }

    /** Returns the outcome that the lesson is meant to improve. Its row shows that one even if nothing has changed. */
    Metric aim() {
        return switch (this) {
            case DURABILITY -> Metric.Count.LOST;
            case TABLES -> Metric.Count.CAPACITY;
            case BACKGROUND -> Metric.OfRun.LONGEST_PUT;
            case BLOCKS -> Metric.OfRun.HEAP;
            case FILTER -> Metric.Time.MISSING_GET;
            case COMPRESSION -> Metric.Count.SPACE;
            case LEVELED -> Metric.Time.SEEK;
            case TIERED -> Metric.Count.WRITTEN;
            case CACHE -> Metric.Time.HOT_GET;
        };
    }
}
