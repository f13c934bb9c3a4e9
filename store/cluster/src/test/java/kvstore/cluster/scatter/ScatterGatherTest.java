package kvstore.cluster.scatter;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import kvstore.net.link.Failures;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

/** The result that a client gets for a write that spans several shards. */
class ScatterGatherTest {
    private static final Reply DONE = Reply.getDefaultInstance();

    @Test
    void aForgottenClientHearsWhatOtherGroupsHaveDone() {
        Failure whole = gather(DONE, failed(Reason.CLIENT_FORGOTTEN));

        assertThat(whole.getReason()).isEqualTo(Reason.CLIENT_FORGOTTEN);
        assertThat(whole.getDoneKeysList()).containsExactly(key(0));
    }

    @Test
    void anOutcomeThatIsNotKnownIsNeverHiddenByARefusal() {
        assertThat(gather(failed(Reason.FAILED), failed(Reason.CLIENT_FORGOTTEN))
                        .getReason())
                .isEqualTo(Reason.FAILED);
        assertThat(gather(failed(Reason.CLIENT_FORGOTTEN), failed(Reason.FAILED))
                        .getReason())
                .isEqualTo(Reason.FAILED);
    }

    @Test
    void aFullDiskOfOneGroupDoesNotMeanThatNothingWasDone() {
        assertThat(gather(DONE, failed(Reason.DISK_FULL)).getMessage())
                .startsWith("only some of the changes were made");
    }

    /** The shard with the full disk may have applied its part in an earlier attempt. */
    @Test
    void aPartThatWasRefusedIsNotSentAgainUnderANewNumber() {
        assertThat(gather(failed(Reason.DISK_FULL), failed(Reason.CLIENT_FORGOTTEN))
                        .getReason())
                .isEqualTo(Reason.DISK_FULL);
    }

    @Test
    void unavailableWriteMayHaveBeenAppliedIfAnyPartMayHave() {
        Reply rejected = Failures.reply(1, Failures.of(Reason.UNAVAILABLE, "no leader"));

        assertThat(gather(rejected, rejected).getMaybeApplied()).isFalse();
        assertThat(gather(rejected, DONE).getMaybeApplied()).isTrue();
        assertThat(gather(rejected, failed(Reason.FAILED)).getMaybeApplied()).isTrue();
    }

    private static Failure gather(Reply... ofGroups) {
        List<Reply> answers = new ArrayList<>();
        ScatterGather replies = new ScatterGather(1, ofGroups.length, answers::add);
        for (int i = 0; i < ofGroups.length; i++) {
            Write.Builder part =
                    Write.newBuilder().addChanges(Change.newBuilder().setKey(key(i)));
            replies.of(Request.newBuilder().setWrite(part).build()).accept(ofGroups[i]);
        }
        assertThat(answers).hasSize(1);
        return answers.get(0).getFailure();
    }

    private static ByteString key(int group) {
        return ByteString.copyFromUtf8("of group " + group);
    }

    private static Reply failed(Reason reason) {
        return Reply.newBuilder()
                .setFailure(Failure.newBuilder().setReason(reason))
                .build();
    }
}
