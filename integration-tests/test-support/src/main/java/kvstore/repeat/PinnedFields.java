package kvstore.repeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** An expected byte layout, compared field by field so that a failure names the field that differs. */
public final class PinnedFields {
    private static final HexFormat HEX = HexFormat.of();

    private record Field(String name, int offset, String hex) {
        int end() {
            return offset + hex.length() / 2;
        }

        /** Returns this field's part of the bytes in hexadecimal, which is shorter if the bytes end early. */
        String in(byte[] bytes) {
            return HEX.formatHex(bytes, Math.min(offset, bytes.length), Math.min(end(), bytes.length));
        }
    }

    private final List<Field> fields = new ArrayList<>();
    private int size;

    /** @param layout one field per line: its bytes in hexadecimal, white space, and its name */
    public PinnedFields(String layout) {
        for (String line : layout.lines().toList()) {
            String[] hexAndName = line.strip().split("\\s+", 2);
            Field field = new Field(hexAndName[1], size, hexAndName[0]);
            fields.add(field);
            size = field.end();
        }
    }

    /** Returns the expected bytes. */
    public byte[] bytes() {
        return HEX.parseHex(fields.stream().map(Field::hex).collect(Collectors.joining()));
    }

    /**
     * Asserts that the bytes have this layout. A wrong field also changes the checksums over it, so checksums are
     * reported only if all other fields match, and a header checksum, which may cover other checksums, comes last.
     */
    public void assertMatches(byte[] actual) {
        List<Field> wrong = fields.stream()
                .filter(field -> !field.in(actual).equals(field.hex()))
                .toList();
        firstWithout("checksum", wrong)
                .or(() -> firstWithout("header checksum", wrong))
                .or(() -> wrong.stream().findFirst())
                .ifPresent(field -> assertThat(field.in(actual))
                        .as("%s, at byte %d", field.name(), field.offset())
                        .isEqualTo(field.hex()));
        assertThat(actual.length).as("number of bytes").isEqualTo(size);
    }

    private static Optional<Field> firstWithout(String words, List<Field> fields) {
        return fields.stream().filter(field -> !field.name().contains(words)).findFirst();
    }
}
