package kvstore.cli.transfer.csv;

import org.jspecify.annotations.Nullable;

/** Thrown for tab-separated text whose quotes break the rules of CSV, which shows that they are ordinary characters. */
public final class StrayQuoteException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    StrayQuoteException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
