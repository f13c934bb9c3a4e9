package kvstore.cluster.lesson;

import java.util.function.BooleanSupplier;
import kvstore.raft.Message;

/** The network and clock of one member. */
interface MemberEnvironment {
    /** Sends a message, which may be lost. */
    void send(String to, Message message);

    /** Calls {@link LessonMember#hurry} on another member. The call may be lost. */
    void hurry(String to, long term, String heir);

    /** Blocks while ticks and messages continue to be delivered. */
    void await(BooleanSupplier done);
}
