package kvstore.etcd.mvcc;

import java.io.IOException;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v3.Compare;

/** Evaluates one comparison of a transaction against the latest versions. */
final class Comparison {
    private final MvccKeys keys;
    private final Compare compare;
    private boolean anyKey;
    private boolean allMatch = true;

    private Comparison(MvccKeys keys, Compare compare) {
        this.keys = keys;
        this.compare = compare;
    }

    /**
     * Returns whether a comparison is true of every key in its span. If the span has no key, all numbers are 0, and a
     * comparison of the value is false.
     */
    static boolean holds(MvccKeys keys, Compare compare) throws IOException {
        return new Comparison(keys, compare).evaluate();
    }

    private boolean evaluate() throws IOException {
        keys.forEach(new KeySpan(compare.getKey(), compare.getRangeEnd()), MvccKeys.LATEST, (key, version) -> {
            anyKey = true;
            allMatch = matches(version);
            return allMatch;
        });
        return anyKey
                ? allMatch
                : compare.getTarget() != Compare.CompareTarget.VALUE && matches(KeyVersion.getDefaultInstance());
    }

    private boolean matches(KeyVersion version) throws IOException {
        int order = switch (compare.getTarget()) {
            case VERSION -> Long.compare(version.getVersion(), compare.getVersion());
            case CREATE -> Long.compare(version.getCreateRevision(), compare.getCreateRevision());
            case MOD -> Long.compare(version.getModRevision(), compare.getModRevision());
            case LEASE -> Long.compare(version.getLease(), compare.getLease());
            case VALUE -> KeySpan.KEY_ORDER.compare(keys.value(version), compare.getValue());
            case UNRECOGNIZED -> 0;
        };
        return switch (compare.getResult()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case UNRECOGNIZED -> true;
        };
    }
}
