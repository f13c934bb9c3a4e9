package kvstore.net;

/**
 * The identity that a single server reports, by which a client recognizes its store at another address.
 *
 * @param value a random number that a store shares with its promoted standbys
 * @param promotions the number of failovers that led to this server
 */
public record StoreId(long value, int promotions) {
    /** A store that keeps its identity across servers. Any other store gets a new one whenever it is served. */
    public interface Source {
        /** Must not block. */
        StoreId storeId();
    }
}
