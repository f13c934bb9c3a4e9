package kvstore.raft;

import java.util.List;

/**
 * Raft's safety and liveness rules. Each rule is referenced by the one line of code that enforces it. In the citations,
 * F is a figure of the paper, § a section of the paper, and T a section of the thesis.
 */
public enum Rule {
    NEWER_TERM("A newer term makes any node a follower; pre-votes do not.", "§5.1"),
    OLDER_TERM("Messages of an older term change nothing; the answer has the newer one.", "§5.1"),
    ONE_VOTE("A node has one vote a term; the same candidate may ask again.", "§5.2"),
    UP_TO_DATE("No vote for an older log: the last term decides, then the length.", "§5.4.1"),
    VOTE_SAVED("Term and vote are saved before the answer.", "T3.8"),
    MAJORITY("A majority of voters elects, each counted once.", "§5.2"),
    TIMER("Only a leader's message, a granted vote or an own election restarts the timer.", "F2"),
    PRE_VOTE("A node raises its term only after a majority's pre-vote.", "T9.6"),
    LEADER_HEARD("A node that hears its leader grants no vote.", "§6, T4.2.3"),
    QUORUM_LOST("A leader that hears no majority for an election timeout steps down.", "T6.2"),
    ONLY_APPEND("A leader only appends, in the term that elected it.", "F3, §5.3"),
    PREVIOUS_ENTRY("Appends need the entry before them, with its term.", "§5.3"),
    CONFLICT("The first entry that conflicts is deleted with all after it, and nothing else.", "§5.3"),
    ENTRIES_SAVED("Entries are saved before they are acknowledged.", "T3.8"),
    PROVED("A follower acknowledges only up to the last entry of the request.", "§5.3"),
    BACK("After a rejection the leader goes back, but never below the match index.", "§5.3"),
    OWN_TERM("Only entries of the leader's own term are committed by counting.", "F8, §5.4.2"),
    FOLLOWER_COMMIT("A follower commits only entries that are known to match the leader's.", "§5.3"),
    APPLIED_ONCE("Committed entries are applied once, in order.", "§5.3"),
    EMPTY_ENTRY("A new leader begins with an empty entry.", "§8"),
    REPEATED_REQUEST("A repeated request gets its first answer, from any leader.", "§8, T6.3"),
    READ_INDEX("A read notes the commit index, once an entry of this term is committed.", "T6.4"),
    READ_ROUND("A read waits for a majority's answers to a later round, and until its index is applied.", "T6.4"),
    SNAPSHOT("A snapshot has the state, its index and term, its members and the clients' answers.", "F12, §7"),
    NEWER_SNAPSHOT("Only a newer snapshot is installed, and it replaces the state.", "F13, §7"),
    ENTRIES_BEHIND("Entries after a snapshot stay only if the log has its last entry.", "F13, §7"),
    LAST_MEMBERS("The last members in the log count, committed or not.", "§6"),
    JOINT_MAJORITIES("During a change, old and new members each need a majority.", "F11, §6"),
    ONE_CHANGE("A membership entry is appended only after the previous one is committed.", "§6"),
    CAUGHT_UP("A new member votes after it has caught up.", "§6, T4.2.1"),
    LEAVING_LEADER("A leader that is no member steps down when that is committed.", "§6, T4.2.2");

    private final String sentence;
    private final String source;

    Rule(String sentence, String source) {
        this.sentence = sentence;
        this.source = source;
    }

    /** Returns the number, 1 to 31, by which chapters and failure reports refer to the rule. */
    public int number() {
        return List.of(values()).indexOf(this) + 1;
    }

    /** Returns the statement of the rule. */
    public String sentence() {
        return sentence;
    }

    /** Returns the number, statement and citation, as printed in failure reports. */
    @Override
    public String toString() {
        return "rule " + number() + ": " + sentence + " (" + source + ")";
    }
}
