package kvstore.admin.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import kvstore.admin.cluster.PersistentOption;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressFlagsTest {
    @ParameterizedTest
    @CsvSource({"0.0.0.0:7401, , 0.0.0.0", "[::]:7401, , [::]", "0.0.0.0, localhost, localhost", "127.0.0.1, ,"})
    void wildcardAddressImpliesListenUnlessThatIsGiven(String address, String listen, String expected) {
        AddressFlags flags = new AddressFlags();
        flags.address = address;
        flags.listen = listen;

        flags.expandWildcard(EnumSet.noneOf(PersistentOption.class));

        assertThat(flags.listen).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0.0.0.0, false", "127.0.0.1, true"})
    void resetRemovesListenUnlessAWildcardImpliesIt(String address, boolean isRemoved) {
        AddressFlags flags = new AddressFlags();
        flags.address = address;
        Set<PersistentOption> reset = EnumSet.of(PersistentOption.LISTEN);

        flags.expandWildcard(reset);

        assertThat(reset.contains(PersistentOption.LISTEN)).isEqualTo(isRemoved);
    }
}
