package kvstore.bench.workload;

/** {@link Keys} and {@link Values} as a data set. It allocates nothing, and has no end. */
record GeneratedData(Values values, int valueBytes) implements DataSet {
    @Override
    public byte[] key(long position, byte[] buffer) {
        Keys.inOrder(position, buffer);
        return buffer;
    }

    @Override
    public byte[] keyAfter(long position, byte[] buffer) {
        Keys.missingAfter(position, buffer);
        return buffer;
    }

    @Override
    public byte[] value(long position, int version, byte[] buffer) {
        values.fill(number(position, version), buffer);
        return buffer;
    }

    @Override
    public boolean isValue(long position, int version, byte[] value) {
        return values.isAt(number(position, version), value);
    }

    @Override
    public long bytes(long position, int version) {
        return (long) Keys.BYTES + valueBytes;
    }

    private static long number(long position, int version) {
        return (long) version << 32 | position;
    }
}
