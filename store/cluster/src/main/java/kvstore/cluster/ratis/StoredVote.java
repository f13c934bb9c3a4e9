package kvstore.cluster.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Pattern;
import kvstore.CorruptionException;
import kvstore.directory.CheckedText;

/**
 * A term and the vote in it. Stored as Java properties, so that Ratis and earlier releases ignore the checksum line.
 *
 * @param votedFor empty if no vote has been cast
 */
record StoredVote(long term, String votedFor) {
    static final StoredVote NONE = new StoredVote(-1, "");

    /** What Ratis and releases before 0.6.0 write: comments, and two complete lines. */
    private static final Pattern WITHOUT_CHECKSUM =
            Pattern.compile("(#.*\\R){0,2}((term=[0-9]{1,18}|votedFor=[^\\s\\p{Cntrl}]*)\\r?\\n){2}");

    /** Orders votes by term; within a term, a cast vote is newer than none. Returns this vote on a tie. */
    StoredVote orNewer(StoredVote other) {
        return other.term > term || (other.term == term && votedFor.isEmpty()) ? other : this;
    }

    byte[] encode() {
        return CheckedText.encodeUtf8("term=" + term + "\nvotedFor=" + votedFor + "\n");
    }

    static StoredVote decode(Path file, byte[] content) throws IOException {
        String text = new String(content, UTF_8);
        Properties vote = new Properties();
        try {
            vote.load(new StringReader(
                    WITHOUT_CHECKSUM.matcher(text).matches()
                            ? text
                            : CheckedText.decodeUtf8(file, content, LogRecovery.REPLACE)));
            return new StoredVote(Long.parseLong(vote.getProperty("term", "")), vote.getProperty("votedFor", ""));
        } catch (IllegalArgumentException e) {
            throw new CorruptionException(
                    file, 0, "a term and a vote", String.valueOf(e.getMessage()), LogRecovery.REPLACE);
        }
    }
}
