package kvstore.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.waiting.Eventually;

/** Runs command lines inside this JVM, on one directory. */
public final class Run {
    private final Map<String, String> variables = new HashMap<>();
    private Terminals terminals = Terminals.none();
    private byte[] input = new byte[0];
    private byte[] output = new byte[0];

    /** The output of the current or most recent command. */
    private volatile ByteArrayOutputStream out = new ByteArrayOutputStream();

    private String errors = "";

    /** Commands find the directory and the engine in the environment. */
    public Run(Path directory) {
        variables.put("KV_DATA", directory.toString());
        variables.put("KV_ENGINE", "lsm");
        variables.put("KV_DURABILITY", "os");
        variables.put("KV_MEMTABLE_SIZE", "64KB");
    }

    public Run variable(String name, String value) {
        variables.put(name, value);
        return this;
    }

    public Run terminals(Terminals terminals) {
        this.terminals = terminals;
        return this;
    }

    public Run input(byte[] input) {
        this.input = input;
        return this;
    }

    public Run input(String input) {
        return input(input.getBytes(StandardCharsets.UTF_8));
    }

    /** Runs one command line and returns its status. */
    public int kv(String... args) {
        out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream errors = new PrintStream(err, true, StandardCharsets.UTF_8);
        int status = Kv.run(new Environment(new ByteArrayInputStream(input), out, errors, variables, terminals), args);
        this.output = out.toByteArray();
        this.errors = err.toString(StandardCharsets.UTF_8);
        return status;
    }

    /** Returns when a command that runs in another thread has printed this. */
    public void awaitOutput(String text) throws Exception {
        Eventually.isTrue(() -> outputSoFar().contains(text));
    }

    /** Returns the output of a command that may still be running in another thread. */
    public String outputSoFar() {
        return out.toString(StandardCharsets.UTF_8);
    }

    public byte[] outputBytes() {
        return output;
    }

    public String output() {
        return new String(output, StandardCharsets.UTF_8);
    }

    public String errors() {
        return errors;
    }
}
