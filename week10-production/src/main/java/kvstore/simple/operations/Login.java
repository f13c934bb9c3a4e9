package kvstore.simple.operations;

import java.io.IOException;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/** Authenticates one connection: rejects its commands until it has sent {@code AUTH} with the right password. */
public final class Login implements Handler {
    public static final Reply NO_AUTH = new Reply.Failure("NOAUTH send AUTH with the password first");
    public static final Reply WRONG_PASSWORD = new Reply.Failure("WRONGPASS the password is wrong");

    private final PasswordHash hash;
    private final Handler next;

    /** Guarded by this handler's lock. */
    private boolean isAuthenticated;

    public Login(PasswordHash hash, Handler next) {
        this.hash = hash;
        this.next = next;
    }

    @Override
    public synchronized Reply handle(Command command) throws IOException {
        // exercise week10/simple-auth
        if (command.name().equals("AUTH")) {
            isAuthenticated = hash.matches(passwordOf(command));
            return isAuthenticated ? Reply.ok() : WRONG_PASSWORD;
        }
        return isAuthenticated ? next.handle(command) : NO_AUTH;
        // exercise ends
    }

    /** Validates {@code AUTH password}, or {@code AUTH default password} as some clients send, and returns the password. */
    private static String passwordOf(Command command) {
        if (command.arguments() == 2 && command.text(1).equals("default")) {
            return command.text(2);
        }
        command.requireArguments(1);
        return command.text(1);
    }
}
