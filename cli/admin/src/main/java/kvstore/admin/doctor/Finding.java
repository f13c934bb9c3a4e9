package kvstore.admin.doctor;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The result of one check.
 *
 * @param about the subject of the check, such as {@code java}
 * @param found the observation, as a sentence
 * @param advice the suggested action; empty if none is needed
 * @param stats the measurements, by name
 */
public record Finding(String about, Severity severity, String found, String advice, Map<String, Long> stats) {
    public Finding {
        stats = new LinkedHashMap<>(stats);
    }

    static Finding fine(String about, String found) {
        return new Finding(about, Severity.FINE, found, "", Map.of());
    }

    static Finding note(String about, String found, String advice) {
        return new Finding(about, Severity.NOTE, found, advice, Map.of());
    }

    static Finding warning(String about, String found, String advice) {
        return new Finding(about, Severity.WARNING, found, advice, Map.of());
    }

    static Finding damaged(String about, String found, String advice) {
        return new Finding(about, Severity.DAMAGED, found, advice, Map.of());
    }

    static Finding problem(String about, String found, String advice) {
        return new Finding(about, Severity.PROBLEM, found, advice, Map.of());
    }

    /** Returns a copy with an additional measurement. */
    Finding with(String name, long value) {
        Map<String, Long> more = new LinkedHashMap<>(stats);
        more.put(name, value);
        return new Finding(about, severity, found, advice, more);
    }
}
