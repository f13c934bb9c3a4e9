package kvstore.course.quiz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks for the length prefix of a RESP bulk string, which counts bytes rather than characters. */
final class BulkLengthQuestion implements QuestionKind {
    private static final List<String> WORDS =
            List.of("Oslo", "Malmö", "Zürich", "Ålesund", "Tromsø", "Łódź", "Kraków", "Riga");

    @Override
    public String title() {
        return "the length of a word";
    }

    @Override
    public Question draw(SplittableRandom random) {
        String word = RandomChoices.one(WORDS, random);
        int bytes = word.getBytes(UTF_8).length;
        return Question.number(
                List.of(
                        "A program sends a command in UTF-8. One number is missing here:",
                        "  *2\\r\\n$3\\r\\nGET\\r\\n$?\\r\\n" + word + "\\r\\n"),
                "What is the missing number?",
                List.of(
                        new CandidateAnswer(
                                "" + bytes,
                                "The number counts the bytes of the word. In UTF-8, a letter such as ö has two bytes."
                                        + " The line end does not count."),
                        new CandidateAnswer(
                                "" + word.length(), "That is the number of letters. The server counts only bytes."),
                        new CandidateAnswer("" + (bytes + 2), "The line end is not part of the word.")),
                () -> run(word, bytes),
                new AnswerExplanation(Promise.P10, "P10.3", Chapters.COMMANDS));
    }

    /** Tries several lengths. The right one lets the parser find both the word and the following command. */
    private static Observation run(String word, int about) throws IOException {
        String right = EngineFixture.NOTHING;
        List<String> description = new ArrayList<>();
        for (int length = about - 2; length <= about + 2; length++) {
            if (isRight(word, length)) {
                right = "" + length;
                description.add("$" + length + ": the reader finds this word and the next command");
            } else {
                description.add("$" + length + ": the reader does not find them");
            }
        }
        return new Observation(right, description);
    }

    private static boolean isRight(String word, int length) throws IOException {
        try {
            return ServerFixture.decode(
                            "*2\r\n$3\r\nGET\r\n$" + length + "\r\n" + word + "\r\n" + ServerFixture.bytes("PING"))
                    .equals(List.of("GET " + word, "PING"));
        } catch (ProtocolException e) {
            return false;
        }
    }
}
