package kvstore.realworld;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.programs.ChildProcess;

/** Runs strace to trace a process's system calls and inject faults. */
final class Strace {
    /** A leading question mark marks a call that some architectures lack. */
    private static final String CALLS = "?openat,?write,?pwrite64,?read,?pread64,?fsync,?fdatasync,?msync,?ftruncate,"
            + "?fallocate,?rename,?renameat,?renameat2,?unlink,?unlinkat,?link,?linkat,?mkdir,?mkdirat,?mmap";

    private Strace() {}

    /** Returns why strace is unusable here, or empty if it is usable. */
    static Optional<String> obstacle() {
        if (!ChildProcess.works("strace", "-V")) {
            return Optional.of("strace is not installed");
        }
        return ChildProcess.works("strace", "-f", "--seccomp-bpf", "-o", "/dev/null", "true")
                ? Optional.empty()
                : Optional.of("strace may not watch processes here, or has no --seccomp-bpf (version 5.3)");
    }

    /** Runs a command, and returns its system calls that concern files. */
    static List<SystemCall> record(Path scratch, List<String> command) throws IOException {
        Path log = scratch.resolve("strace.txt");
        List<String> traced = new ArrayList<>(List.of(
                "strace", "-f", "--seccomp-bpf", "-y", "-s", "0", "-e", "trace=" + CALLS, "-o", log.toString()));
        traced.addAll(command);
        ChildProcess process = ChildProcess.run(traced);
        if (process.status() != 0) {
            throw new AssertionError(
                    "without a fault it failed with status " + process.status() + ": " + process.output());
        }
        return SystemCall.parse(Files.readAllLines(log));
    }

    /**
     * The result of an injection.
     *
     * @param hit whether the process reached the system call
     */
    record Injected(ChildProcess process, boolean hit) {}

    /** Runs a command and injects a fault into a system call on one of the files. */
    static Injected inject(Path scratch, SyscallFault injection, List<Path> files, List<String> command)
            throws IOException {
        Path log = scratch.resolve("strace.txt");
        List<String> traced = new ArrayList<>(List.of("strace", "-f", "-qq", "-s", "0"));
        if (injection.fault() != SyscallFault.Fault.KILL) {
            traced.add("--seccomp-bpf"); // faster; but with it, strace 6.1 sends a signal at the first call or never
        }
        for (Path file : files) {
            traced.add("-P");
            traced.add(file.toString());
        }
        traced.addAll(
                List.of("-e", "trace=" + injection.point().call(), "-e", injection.expression(), "-o", log.toString()));
        traced.addAll(command);
        ChildProcess process = ChildProcess.run(traced);
        boolean hit = injection.fault() == SyscallFault.Fault.KILL
                ? process.status() == ChildProcess.KILLED
                : Files.readString(log).contains("(INJECTED)");
        return new Injected(process, hit);
    }
}
