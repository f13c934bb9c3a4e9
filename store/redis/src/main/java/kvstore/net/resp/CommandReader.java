package kvstore.net.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * An incremental parser for RESP commands. A command is a list of words (arguments), of which the first is its name.
 *
 * <p><b>Format.</b> Client libraries send the number of words, then each word prefixed with its length:
 *
 * <pre>{@code
 * *2\r\n  $3\r\n  GET\r\n  $6\r\n  user:1\r\n
 * }</pre>
 *
 * Input that does not start with {@code *} is an inline command, as typed by a person: {@code GET user:1}.
 *
 * <p><b>Partial input.</b> The network may split the input anywhere. A line is consumed only when complete; a word is
 * consumed as it arrives.
 *
 * <p><b>Memory.</b> Declared lengths are not trusted. The buffer for a word grows with the bytes actually received,
 * until the caller has {@linkplain #admitWord admitted} the whole word.
 */
public final class CommandReader {
    /** The memory overhead of a word, beyond its bytes. */
    public static final int WORD_OVERHEAD_BYTES = 64;

    /** The maximum length of an inline command or a header line, as in Redis. */
    static final int MAX_LINE_BYTES = 64 << 10;

    private static final int MAX_WORDS = 1 << 20;
    private static final int REDIS_MAX_WORD_BYTES = 512 << 20;
    private static final int MAX_DIGITS = 10;
    private static final int LINE_END_BYTES = 2;

    /** The initial buffer size for a word of which only a few bytes have arrived. */
    private static final int FIRST_BYTES = 1 << 10;

    private static final byte[] NO_WORD = {};
    private static final int NO_LENGTH = -1;

    /** Returned instead of a number whose line is incomplete. */
    private static final long INCOMPLETE = Long.MIN_VALUE;

    /** Receives the parsed words and commands. */
    public interface Receiver {
        /** Receives the next word of a command, and takes ownership of the array. */
        void word(byte[] bytes);

        /** Signals that the words since the previous call form a command. */
        void commandEnds();
    }

    /** The syntactic elements of a command. */
    enum Part {
        WORD_COUNT("words"),
        WORD_LENGTH("length"),
        WORD("word"),
        TYPED_LINE("typed line");

        private final String title;

        Part(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }

    private final int maxWordBytes;
    private final long maxCommandBytes;
    private final Receiver receiver;

    private int missingWords;
    private long commandBytes;

    /** The word that is arriving, once its length is known. */
    private byte[] word = NO_WORD;

    private int wordLength = NO_LENGTH;
    private int wordArrived;
    private boolean isAdmitted;

    /**
     * @param maxCommandBytes the limit on the total size of a command's words, including {@link #WORD_OVERHEAD_BYTES}
     *     for each
     */
    public CommandReader(int maxWordBytes, long maxCommandBytes, Receiver receiver) {
        this.maxWordBytes = maxWordBytes;
        this.maxCommandBytes = maxCommandBytes;
        this.receiver = receiver;
    }

    /** Returns the memory used by the partially received command. */
    public long heldBytes() {
        return commandBytes - unadmittedBytes();
    }

    /** Returns how much more memory the arriving word has declared than {@link #heldBytes} includes. */
    public int unadmittedBytes() {
        return isAdmitted ? 0 : Math.max(0, wordLength) - word.length;
    }

    /** Lets the arriving word take its declared length, which {@link #heldBytes} then includes. */
    public void admitWord() {
        isAdmitted = true;
    }

    public boolean isInAdmittedWord() {
        return isAdmitted;
    }

    /**
     * Parses as much as possible. The caller must pass the unconsumed bytes again, followed by new input.
     *
     * @throws MalformedCommandException if the input is malformed; parsing cannot continue after that
     */
    public void read(ByteBuffer in) {
        try {
            while (step(in)) {
                // Continue until more input is needed.
            }
        } catch (MalformedCommandException e) {
            wordLength = NO_LENGTH;
            word = NO_WORD;
            commandBytes = 0;
            isAdmitted = false;
            throw e;
        }
    }

    boolean isBetweenCommands() {
        return missingWords == 0;
    }

    /** Returns the element that comes next. The buffer must not be empty. */
    Part next(ByteBuffer in) {
        if (wordLength != NO_LENGTH) {
            return Part.WORD;
        }
        if (missingWords > 0) {
            return Part.WORD_LENGTH;
        }
        return in.get(in.position()) == '*' ? Part.WORD_COUNT : Part.TYPED_LINE;
    }

    /** Reads one line or one word. Returns {@code false} if more input is needed. */
    boolean step(ByteBuffer in) {
        if (!in.hasRemaining()) {
            return false;
        }
        return switch (next(in)) {
            case WORD_COUNT -> readWordCount(in);
            case WORD_LENGTH -> readWordLength(in);
            case WORD -> readWord(in);
            case TYPED_LINE -> readTypedLine(in);
        };
    }

    private boolean readWordCount(ByteBuffer in) {
        long count = readNumber(in, "too big mbulk count string", "invalid multibulk length");
        if (count > MAX_WORDS) {
            throw new MalformedCommandException("invalid multibulk length");
        }
        // An empty command is ignored and gets no reply.
        missingWords = (int) Math.max(0, count);
        return count != INCOMPLETE;
    }

    private boolean readWordLength(ByteBuffer in) {
        byte type = in.get(in.position());
        if (type != '$') {
            throw new MalformedCommandException("expected '$', got '" + (char) (type & 0xFF) + "'");
        }
        long length = readNumber(in, "too big bulk count string", "invalid bulk length");
        if (length == INCOMPLETE) {
            return false;
        }
        checkWordLength(length);
        wordLength = (int) length;
        word = new byte[Math.min(wordLength, Math.max(FIRST_BYTES, in.remaining()))];
        return true;
    }

    private void checkWordLength(long length) {
        if (length < 0 || length > REDIS_MAX_WORD_BYTES) {
            throw new MalformedCommandException("invalid bulk length");
        }
        if (length > maxWordBytes) {
            throw new MalformedCommandException("a value has at most " + maxWordBytes + " bytes here, not " + length);
        }
        commandBytes += length + WORD_OVERHEAD_BYTES;
        if (commandBytes > maxCommandBytes) {
            throw new MalformedCommandException(
                    "a command has at most " + maxCommandBytes + " bytes here; send several smaller ones");
        }
    }

    /**
     * Reads a header line such as {@code *3} or {@code $6}, and returns its number. If the line terminator has not
     * arrived, leaves the line in the buffer and returns {@link #INCOMPLETE}.
     */
    private static long readNumber(ByteBuffer in, String tooLong, String wrong) {
        int end = indexOf('\r', in);
        if (end < 0 || end + 1 == in.limit()) {
            checkLineLength(in, tooLong);
            return INCOMPLETE;
        }
        long number = number(in, in.position() + 1, end, wrong);
        in.position(end + LINE_END_BYTES);
        return number;
    }

    /**
     * Consumes the available bytes of a word. Returns true once the whole word and its line terminator have been read.
     */
    private boolean readWord(ByteBuffer in) {
        int now = Math.min(in.remaining(), wordLength - wordArrived);
        makeRoom(wordArrived + now);
        in.get(word, wordArrived, now);
        wordArrived += now;
        if (wordArrived < wordLength || in.remaining() < LINE_END_BYTES) {
            return false;
        }
        in.position(in.position() + LINE_END_BYTES);
        endWord();
        return true;
    }

    /** Grows the word's array to hold at least this many bytes. */
    private void makeRoom(int bytes) {
        if (bytes > word.length) {
            long wanted = isAdmitted ? wordLength : Math.max(2L * word.length, bytes);
            word = Arrays.copyOf(word, (int) Math.min(wordLength, wanted));
        }
    }

    /** Passes the word to the receiver, and ends the command if this was its last word. */
    private void endWord() {
        receiver.word(word);
        word = NO_WORD;
        wordLength = NO_LENGTH;
        wordArrived = 0;
        isAdmitted = false;
        if (--missingWords == 0) {
            commandBytes = 0;
            receiver.commandEnds();
        }
    }

    private boolean readTypedLine(ByteBuffer in) {
        int end = indexOf('\n', in);
        if (end < 0) {
            checkLineLength(in, "too big inline request");
            return false;
        }
        byte[] line = new byte[end - in.position()];
        in.get(line);
        in.position(end + 1);
        int length = line.length > 0 && line[line.length - 1] == '\r' ? line.length - 1 : line.length;
        List<byte[]> typed = InlineCommand.words(new String(line, 0, length, ISO_8859_1));
        if (!typed.isEmpty()) {
            typed.forEach(receiver::word);
            receiver.commandEnds();
        }
        return true;
    }

    /** Returns the buffer index of the next occurrence of a byte, or -1 if there is none yet. */
    private static int indexOf(char wanted, ByteBuffer in) {
        for (int i = in.position(); i < in.limit(); i++) {
            if (in.get(i) == wanted) {
                return i;
            }
        }
        return -1;
    }

    /** Rejects an overlong unterminated line, which could otherwise exhaust memory. */
    private static void checkLineLength(ByteBuffer in, String tooLong) {
        if (in.remaining() > MAX_LINE_BYTES) {
            throw new MalformedCommandException(tooLong);
        }
    }

    /** The decimal number between two indices of the buffer. */
    private static long number(ByteBuffer in, int begin, int end, String wrong) {
        boolean negative = in.get(begin) == '-';
        int first = negative ? begin + 1 : begin;
        if (first == end || end - first > MAX_DIGITS) {
            throw new MalformedCommandException(wrong);
        }
        long number = 0;
        for (int i = first; i < end; i++) {
            int digit = in.get(i) - '0';
            if (digit < 0 || digit > 9) {
                throw new MalformedCommandException(wrong);
            }
            number = 10 * number + digit;
        }
        return negative ? -number : number;
    }
}
