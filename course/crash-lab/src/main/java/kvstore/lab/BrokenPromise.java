package kvstore.lab;

import org.jspecify.annotations.Nullable;

/**
 * A violation of a {@link Promise}. It is an error rather than an exception, so that engines and tests do not catch it
 * as one of their own failures.
 */
public final class BrokenPromise extends AssertionError {
    private static final long serialVersionUID = 1;

    private final Promise promise;
    private final String what;

    /** @param what the violation and where it was found */
    public BrokenPromise(Promise promise, String what) {
        this(promise, what, null);
    }

    public BrokenPromise(Promise promise, String what, @Nullable Throwable cause) {
        super(what + System.lineSeparator() + "  broken: " + promise, cause);
        this.promise = promise;
        this.what = what;
    }

    public Promise promise() {
        return promise;
    }

    /** Returns the violation and where it was found, without the text of the promise. */
    public String what() {
        return what;
    }
}
