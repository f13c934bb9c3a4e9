package kvstore.raft.sim;

/** A failed check and a description of the violation. */
public record Failure(Check check, String text) {}
