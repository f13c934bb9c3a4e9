package kvstore.bench.report;

import java.time.LocalDate;
import java.time.ZoneOffset;
import kvstore.bench.process.MachineInfo;

/** The provenance of a page's results, for reproducing them. */
public final class Provenance {
    private Provenance() {}

    /** Returns two lines that describe the machine and the run. */
    public static String of(MachineInfo machine, String command) {
        return machine.describe() + "." + machine.warning() + "\nMade by " + by(command) + ".";
    }

    /** Returns the command, the current commit and today's date. */
    public static String by(String command) {
        return "`" + command + "`, commit " + System.getProperty("kvstore.commit", "unknown") + ", "
                + LocalDate.now(ZoneOffset.UTC);
    }
}
