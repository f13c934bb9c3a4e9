package kvstore.simulate;

/** Generates the keys of successive writes. */
interface KeyChoice {
    int next();
}
