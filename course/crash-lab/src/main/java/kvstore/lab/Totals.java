package kvstore.lab;

import java.util.Locale;

/**
 * Statistics of one or more explorations.
 *
 * @param operations disk operations issued by the scenarios; each is a crash point
 * @param states crash states checked against the commit history
 * @param disks distinct disk images among them that no other experiment of the laboratory had produced; the engine
 *     opened each
 * @param inRecovery second crashes during recovery
 * @param afterRecovery second crashes after recovery and a few more commits
 * @param thirds third crashes, following a second crash of either kind
 */
public record Totals(
        long operations, long states, long disks, long inRecovery, long afterRecovery, long thirds, long violations) {
    public static final Totals NONE = new Totals(0, 0, 0, 0, 0, 0, 0);

    public Totals plus(Totals more) {
        return new Totals(
                operations + more.operations,
                states + more.states,
                disks + more.disks,
                inRecovery + more.inRecovery,
                afterRecovery + more.afterRecovery,
                thirds + more.thirds,
                violations + more.violations);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%,d operations, %,d crash states (%,d different disks), then %,d crashes during recovery, %,d after it,"
                        + " %,d third ones: %,d violations",
                operations,
                states,
                disks,
                inRecovery,
                afterRecovery,
                thirds,
                violations);
    }
}
