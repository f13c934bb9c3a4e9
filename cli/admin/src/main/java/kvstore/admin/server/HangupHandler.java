package kvstore.admin.server;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Consumer;
import kvstore.base.Reasons;
import kvstore.cli.terminal.Environment.Terminals;
import kvstore.io.internal.OperatingSystem;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import org.jspecify.annotations.Nullable;

/**
 * Reloads a server's certificates on SIGHUP, which would otherwise terminate the JVM. Closing it restores the previous
 * handler.
 *
 * <p>The JDK's only signal API is {@code sun.misc.Signal}. It is called by reflection because javac's warning about it
 * cannot be suppressed.
 */
public final class HangupHandler implements AutoCloseable {
    private static final String SIGNAL = "sun.misc.Signal";
    private static final String HANDLER = "sun.misc.SignalHandler";

    /** Null if no handler was installed. */
    private final @Nullable Object previous;

    private HangupHandler(@Nullable Object previous) {
        this.previous = previous;
    }

    /**
     * Installs the handler. A server without certificates in a terminal gets none, so it still ends when the terminal
     * is closed.
     *
     * @param log receives the outcome of each signal
     */
    public static HangupHandler install(Encryption encryption, Terminals terminals, Consumer<String> log) {
        Optional<Certificates> certificates = encryption.certificates();
        boolean isInTerminal = terminals.in() || terminals.out() || terminals.err();
        if (OperatingSystem.isWindows() || (certificates.isEmpty() && isInTerminal)) {
            return new HangupHandler(null);
        }
        Runnable action = () -> log.accept(
                "SIGHUP: " + certificates.map(HangupHandler::reload).orElse("there are no certificates to reload"));
        try {
            return new HangupHandler(replaceHandler(asSignalHandler(action)));
        } catch (ReflectiveOperationException e) { // for example with -Xrs
            log.accept("this JVM cannot handle SIGHUP, which will terminate the server: "
                    + Reasons.of(e.getCause() == null ? e : e.getCause()));
            return new HangupHandler(null);
        }
    }

    private static String reload(Certificates certificates) {
        if (!certificates.reload()) {
            return certificates.trouble();
        }
        return "reloaded the certificates"
                + certificates
                        .firstToExpire()
                        .map(first ->
                                ", which are valid until " + first.getNotAfter().toInstant())
                        .orElse("");
    }

    private static Object asSignalHandler(Runnable action) throws ReflectiveOperationException {
        MethodHandle run = MethodHandles.publicLookup()
                .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                .bindTo(action);
        return MethodHandleProxies.asInterfaceInstance(
                Class.forName(HANDLER), MethodHandles.dropArguments(run, 0, Class.forName(SIGNAL)));
    }

    private static Object replaceHandler(Object handler) throws ReflectiveOperationException {
        Class<?> signal = Class.forName(SIGNAL);
        Method handle = signal.getMethod("handle", signal, Class.forName(HANDLER));
        return handle.invoke(null, signal.getConstructor(String.class).newInstance("HUP"), handler);
    }

    @Override
    public void close() {
        if (previous != null) {
            try {
                replaceHandler(previous);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("cannot restore the handler of SIGHUP", e);
            }
        }
    }
}
