package kvstore.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EstimateTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "4210 7123 9482|7,100 ±3,000",
                "4010 7123 9482|7,000 ±4,000",
                "12.01 12.345 12.5|12.3 ±0.4",
                "0.2 0.3123 0.4|0.31 ±0.12",
                "123456 123457 123458|123,000 ±1,000",
                "2 3 90|2–90",
                "312 800 4050|310–4,100",
                "0 0 0|0",
                "1234.5|1,200 ±?"
            })
    void medianEndsAtTheDigitOfItsError(String values, String printed) {
        assertThat(estimate(values)).hasToString(printed);
    }

    @ParameterizedTest
    @CsvSource({"10 10 10 10 10 10 99, 89", "10 10 10 10 10 10 11 99, 1", "1 9 10 10 10 10 10 12 99, 2"})
    void intervalOmitsOutliersOnlyIfEnoughRunsRemain(String values, double error) {
        assertThat(sample(values).error()).isEqualTo(error);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "21, 21", "2.0649, 2.06", "20.84, 20.8", "0.004, 0.00", "155.4, 155"})
    void countHasAtMostThreeDigits(double count, String printed) {
        assertThat(Estimate.exact(count)).hasToString(printed);
    }

    @Test
    void ratioIsThatOfThePrintedValues() {
        assertThat(estimate("30 36.4 42").times(estimate("6 9.4 12")))
                .as("36 by 9, not 36.4 by 9.4")
                .hasValue("4×");
        assertThat(Estimate.exact(1).times(Estimate.exact(0.004))).isEmpty();
    }

    private static Estimate estimate(String values) {
        return Estimate.of(sample(values));
    }

    private static Sample sample(String values) {
        return Sample.of(Stream.of(values.split(" ", -1))
                .mapToDouble(Double::parseDouble)
                .toArray());
    }
}
