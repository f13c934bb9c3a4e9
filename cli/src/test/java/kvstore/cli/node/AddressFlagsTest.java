package kvstore.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressFlagsTest {
    @ParameterizedTest
    @CsvSource({"0.0.0.0:7401, , 0.0.0.0", "[::]:7401, , [::]", "0.0.0.0, localhost, localhost", "127.0.0.1, ,"})
    void wildcardAddressImpliesListenUnlessThatIsGiven(String address, String listen, String expected) {
        AddressFlags flags = new AddressFlags();
        flags.address = address;
        flags.listen = listen;

        flags.expandWildcard();

        assertThat(flags.listen).isEqualTo(expected);
    }
}
