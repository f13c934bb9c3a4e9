package kvstore.course.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.course.distributed.Ledger.Loss;
import kvstore.course.distributed.WeekResult.Fault;
import kvstore.course.learn.Week;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WeekTradeOffTest {
    @Test
    void raftGainsItsFailoverAndPaysInTimeAndMessages() {
        WeekResult server = week("week4", 1, 2, 100);
        server.diskLost = new Fault(List.of("server"), new Loss(900, 900), List.of(), "restart empty");
        WeekResult raft = week("week7", 3, 6, 450);
        raft.diskLost = new Fault(List.of("n1"), new Loss(0, 900), List.of(400.0), null);

        assertThat(new WeekTradeOff(raft, server).lines())
                .map(line -> line.replaceAll(" +", " "))
                .containsExactly(
                        "week7 against week4:",
                        " gain lost disk resumes by itself vs needs an operator",
                        " gain lost disk 0 vs all acknowledged writes lost",
                        " cost put 450 vs 100 µs (4.5×)",
                        " cost messages 6 vs 2 per write (3×)",
                        " cost processes 3 vs 1 (3×)");
    }

    @Test
    void smallDifferencesAndUnmeasuredFaultsAreNoFindings() {
        assertThat(new WeekTradeOff(week("week8", 3, 6.2, 150), week("week7", 3, 6, 100)).lines())
                .containsExactly("week8 against week7: no clear gain or cost");
    }

    @ParameterizedTest
    @EnumSource(names = {"WEEK7", "WEEK8", "WEEK9", "WEEK10"})
    void failoverMayTakeAsLongAsAnyPauseOfABusyMachine(Week week) {
        assertThat(Experiment.outageTimeout(week)).isGreaterThanOrEqualTo(Session.TIMEOUT);
    }

    private static WeekResult week(String name, int processes, double messages, double putMicros) {
        WeekResult week = new WeekResult(name);
        week.processes = processes;
        week.messagesPerWrite = messages;
        week.putMicros.addAll(List.of(putMicros, putMicros, putMicros));
        return week;
    }
}
