package kvstore.net.client;

import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.Optional;
import kvstore.net.Address;
import kvstore.net.RefusedException;
import kvstore.net.link.Encryption;
import kvstore.net.link.HostResolver;
import kvstore.net.v1.Failure.Reason;
import org.jspecify.annotations.Nullable;

/** Turns connection failures into readable error messages. */
public final class ConnectionProblem {
    private ConnectionProblem() {}

    public static String of(Address address, Status status) {
        Optional<String> refusal = refusal(address, status);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Throwable cause = status.getCause();
        if (isCausedBy(cause, UnknownHostException.class)) {
            return "there is no host " + address.host() + ": the name does not resolve; check DNS and the address "
                    + address;
        }
        if (isCausedBy(cause, ConnectException.class)) {
            return "no server answers at " + address + " (" + root(cause).getMessage()
                    + "); check the address, and start the server if it is not running" + dnsNote(address);
        }
        String said = status.getDescription() == null ? status.getCode().name() : status.getDescription();
        if (isCausedBy(cause, Http2Exception.class) || said.contains("HTTP status")) {
            return "what answers at " + address + " is no server of this program; check the port";
        }
        return "the connection to " + address + " was lost (" + firstLine(said) + ")";
    }

    /** Returns a clause to append to a connection failure if the host does not resolve, and otherwise "". */
    public static String dnsNote(Address address) {
        return HostResolver.SYSTEM
                .problem(address.host())
                .map(problem -> "; " + problem)
                .orElse("");
    }

    /** Describes an authentication or TLS failure; empty for other failures. */
    public static Optional<String> refusal(Address address, Status status) {
        return isDenied(status)
                ? Optional.of(address + " refuses: " + status.getDescription())
                : Encryption.explain(status.getCause())
                        .map(why -> "no encrypted connection to " + address + ": " + why);
    }

    /** Returns the cause of a status, or a {@link RefusedException} if the server denied access. */
    public static @Nullable Throwable causeOf(Status status) {
        return isDenied(status)
                ? new RefusedException(Reason.DENIED, String.valueOf(status.getDescription()))
                : status.getCause();
    }

    /** Returns whether the connection was refused, as opposed to timing out. */
    public static boolean isConnectionRefused(Status status) {
        return isCausedBy(status.getCause(), ConnectException.class)
                && !isCausedBy(status.getCause(), ConnectTimeoutException.class);
    }

    private static boolean isDenied(Status status) {
        return status.getCode() == Status.Code.UNAUTHENTICATED || status.getCode() == Status.Code.PERMISSION_DENIED;
    }

    private static boolean isCausedBy(@Nullable Throwable failure, Class<? extends Throwable> type) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (type.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }

    private static Throwable root(@Nullable Throwable failure) {
        Throwable root = failure == null ? new ConnectException() : failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse(text);
    }
}
