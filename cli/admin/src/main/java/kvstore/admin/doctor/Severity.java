package kvstore.admin.doctor;

import java.util.Locale;
import kvstore.cli.terminal.ExitStatus;

/** The severity of a finding, in ascending order. */
public enum Severity {
    /** No issue. */
    FINE(ExitStatus.DONE),
    /** Informational. */
    NOTE(ExitStatus.DONE),
    /** A store works, but with reduced performance or safety. */
    WARNING(1),
    /** A file of the store is corrupt. */
    DAMAGED(ExitStatus.DAMAGED),
    /** The finding prevents a store from working on this machine. */
    PROBLEM(ExitStatus.IO_ERROR);

    private final int status;

    Severity(int status) {
        this.status = status;
    }

    /** Returns the exit status for a run in which this is the highest severity. */
    public int status() {
        return status;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
