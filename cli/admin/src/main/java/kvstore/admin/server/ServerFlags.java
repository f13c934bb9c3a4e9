package kvstore.admin.server;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import kvstore.cli.JsonLog;
import kvstore.cli.command.CommandContext;
import kvstore.net.link.CertificateSubject;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.node.SecurityWarnings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options shared by {@code kv node} and {@code kv serve}, in addition to {@code --certs}. */
public final class ServerFlags {
    @Option(
            names = "--plain-too",
            description = "With --certs: also accept plaintext clients, with full access. For the migration to"
                    + " TLS, until all have certificates.")
    public boolean plainToo;

    @Option(
            names = "--log",
            paramLabel = "FORM",
            description = "Log format: text, or json for one object per line. Default text.")
    @Nullable
    String log;

    @Mixin
    public PlaintextGuard plaintext = new PlaintextGuard();

    /** Selects the log format. Must be called before anything is logged. */
    public void setUpLog() {
        if (log != null) {
            checkLog(log);
        }
        if ("json".equals(log)) {
            System.setProperty(JsonLog.PROPERTY, "true");
        }
    }

    public static void checkLog(String format) {
        if (!List.of("text", "json").contains(format)) {
            throw new IllegalArgumentException("--log is text or json, not '" + format + "'");
        }
    }

    /** Prints a line to standard output in the selected log format. */
    public void say(CommandContext context, String line) throws IOException {
        context.out().println("json".equals(log) ? JsonLog.line(Level.INFO, line) : line);
        context.out().flush();
    }

    /** Prints a warning to standard error in the selected log format. */
    public void warn(CommandContext context, String warning) {
        note(context, Level.WARNING, warning);
    }

    private void note(CommandContext context, Level level, String line) {
        context.note("json".equals(log) ? JsonLog.line(level, line) : "kv: " + line);
    }

    /** Prints the security warnings for a server that listens on {@code host}. */
    public void warnOfDangers(CommandContext context, String host, Encryption encryption) {
        SecurityWarnings.ofOpenDoor(host, encryption).ifPresent(danger -> warn(context, danger));
        encryption
                .certificates()
                .ifPresent(certificates -> SecurityWarnings.ofCertificates(certificates, Instant.now())
                        .forEach(danger -> warn(context, danger)));
    }

    public HangupHandler reloadOnHangup(CommandContext context, Encryption encryption) {
        return HangupHandler.install(
                encryption, context.environment().terminals(), line -> note(context, Level.INFO, line));
    }

    /**
     * Makes reloads keep a single server's certificate valid for the host that it listens on. A certificate that does
     * not list the host at startup is accepted: such a server advertises no address, so its clients may use any name.
     */
    public static void keepHostOnReload(Encryption encryption, String host) throws IOException {
        Optional<Certificates> certificates = encryption.certificates();
        if (certificates
                .flatMap(Certificates::own)
                .filter(own -> CertificateSubject.matchesHost(own, host))
                .isPresent()) {
            certificates.orElseThrow().checkForHost(host);
        }
    }

    /**
     * Loads the server's certificates, and rejects those that no client would accept.
     *
     * @param certificates the directory; never taken from KV_CERTS, which names client certificates
     */
    public Encryption encryption(Optional<String> certificates) throws IOException {
        if (certificates.isEmpty()) {
            if (plainToo) {
                throw new IllegalArgumentException(
                        "--plain-too is for a server that has certificates; add --certs DIR");
            }
            return Encryption.NONE;
        }
        Certificates own = Certificates.in(Path.of(certificates.get()));
        own.checkForServer();
        return plainToo ? Encryption.with(own).andPlain() : Encryption.with(own);
    }
}
