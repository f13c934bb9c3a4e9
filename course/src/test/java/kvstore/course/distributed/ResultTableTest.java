package kvstore.course.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import kvstore.cli.terminal.Style;
import kvstore.course.distributed.Ledger.Loss;
import kvstore.course.distributed.WeekResult.Fault;
import org.junit.jupiter.api.Test;

class ResultTableTest {
    private static WeekResult measured(String name) {
        WeekResult week = new WeekResult(name);
        week.processes = 3;
        week.putMicros.addAll(List.of(1_180.0, 1_234.5, 1_390.0));
        week.getMicros.addAll(List.of(48.0, 51.2, 54.0));
        week.putsPerSecond.addAll(List.of(101_000.0, 123_456.0, 151_000.0));
        week.fsyncsPerWrite = 3.04;
        week.messagesPerWrite = 6.0;
        week.largestShare = 0.539;
        week.withoutFault = new Loss(0, 512);
        week.killed = new Fault(List.of("n2", "n1"), new Loss(0, 1_235), List.of(400.0, 600.0), null);
        week.diskLost = new Fault(List.of("n3"), new Loss(7, 1_973), List.of(), "restart empty");
        return week;
    }

    @Test
    void eachMeasurementHasItsCellAndTheOthersAreDashes() {
        String table = ResultTable.of(List.of(measured("week7"), new WeekResult("my-week10")), Style.EMOJI::text);

        assertThat(table).startsWith("""
                                                 week7     my-week10
                processes                            3             –
                put, µs                     1,230 ±160             –
                get, µs                          51 ±4             –
                puts/s, 16 clients             123,000             –
                                               ±28,000
                fsyncs per write                   3.0             –
                messages per write                 6.0             –
                largest share of keys             54 %             –
                writes lost, no fault         0 of 512             –

                leading process killed              n2             –
                  writes lost               0 of 1,235             –
                  writes resume, ms           500 ±100             –
                  operator's action               none             –

                its disk lost as well               n3             –
                  writes lost               7 of 1,973             –
                  writes resume, ms           needs an             –
                                              operator
                  operator's action      restart empty             –
                """);
    }

    @Test
    void sevenWeeksFitIntoEightyColumnsOfAscii() {
        String table = ResultTable.of(Collections.nCopies(7, measured("my-week10")), Style.PLAIN::text);

        assertThat(table.lines()).allMatch(line -> line.matches("[ -~]{0,80}"));
        assertThat(table.substring(0, table.indexOf("Values have")).split("my-week10", -1))
                .hasSize(8);
        assertThat(table.lines()).filteredOn(line -> line.contains(" against ")).hasSize(6);
    }

    @Test
    void onlyALossWithIntactDisksIsWrong() {
        WeekResult week = measured("week4");
        assertThat(week.isWrong()).isFalse();

        week.killed = week.diskLost;

        assertThat(week.isWrong()).isTrue();
    }
}
