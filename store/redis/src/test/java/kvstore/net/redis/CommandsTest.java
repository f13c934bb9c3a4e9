package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.TimeSource;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of individual commands. The replies were compared with real Redis; see {@link SameAsRedisTest}. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class CommandsTest {
    private static ServedRedis served;
    private static RawClient client;

    /** A server whose TTLs do not run down between two commands. */
    private static ServedRedis frozen;

    private static RawClient frozenClient;

    /** A clock that advances only when the store sleeps. */
    private static final class FrozenTime implements TimeSource {
        private final AtomicLong millis = new AtomicLong(SYSTEM.wallMillis());

        @Override
        public long wallMillis() {
            return millis.get();
        }

        @Override
        public long steadyNanos() {
            return millis.get() * 1_000_000;
        }

        @Override
        public void sleep(long duration) {
            millis.addAndGet(duration);
        }
    }

    @BeforeAll
    static void serve() throws IOException {
        served = new ServedRedis();
        client = served.connect();
        frozen = new ServedRedis(new FrozenTime());
        frozenClient = frozen.connect();
    }

    @AfterAll
    static void close() throws IOException {
        client.close();
        served.close();
        frozenClient.close();
        frozen.close();
    }

    @BeforeEach
    void fill() throws IOException {
        fill(client);
    }

    private static void fill(RawClient connection) throws IOException {
        connection.ask("RESET");
        connection.ask("DEL new text number");
        connection.ask("MSET text hello number 5");
    }

    /** Each case has semicolon-separated commands, an arrow, and the expected reply to the last command. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "PING -> +PONG",
                "PING hi -> $2 hi",
                "ECHO 'a b' -> $3 a b",
                "ECHO \"\\x41\\n\\\"\" -> $3 A\n\"",
                "SELECT 0 -> +OK",
                "SELECT 1 -> -ERR DB index is out of range",
                "AUTH default secret -> +OK",
                "AUTH somebody secret -> -WRONGPASS invalid username-password pair or user is disabled.",
                "CLIENT SETNAME me; CLIENT GETNAME -> $2 me",
                "CLIENT SETNAME me; RESET; CLIENT GETNAME -> $-1",
                "COMMAND INFO nothing -> *1 $-1",
                "CONFIG GET save -> *2 $4 save $0 ",
                "CONFIG SET save x -> -ERR unknown subcommand 'SET'. Try CONFIG HELP.",
                "GET text -> $5 hello",
                "get text -> $5 hello",
                "GET nothing -> $-1",
                "GET '' -> $-1",
                "MGET text nothing text -> *3 $5 hello $-1 $5 hello",
                "STRLEN text -> :5",
                "SET new 1; GET new -> $1 1",
                "SET new '' ; GET new -> $0 ",
                "SET text 1 NX -> $-1",
                "SET text 1 NX; GET text -> $5 hello",
                "SET new 1 NX -> +OK",
                "SET new 1 XX -> $-1",
                "SET text 1 XX -> +OK",
                "SET text 1 GET -> $5 hello",
                "SET text 1 KEEPTTL -> +OK",
                "SET text 1 NX XX -> -ERR syntax error",
                "SETNX text 1 -> :0",
                "SETNX new 1 -> :1",
                "GETDEL text -> $5 hello",
                "GETDEL text; GET text -> $-1",
                "GETEX text -> $5 hello",
                "GETSET text 1 -> $5 hello",
                "DEL text nothing text -> :1",
                "UNLINK text number -> :2",
                "EXISTS text nothing text -> :2",
                "APPEND text ' you' -> :9",
                "APPEND new a; GET new -> $1 a",
                "INCR number -> :6",
                "INCR new -> :1",
                "INCR text -> -ERR value is not an integer or out of range",
                "DECR number -> :4",
                "INCRBY number 10; GET number -> $2 15",
                "INCRBY number 9223372036854775807 -> -ERR increment or decrement would overflow",
                "DECRBY number 10 -> :-5",
                "DECRBY number -9223372036854775808 -> -ERR decrement would overflow",
                "MSETNX new 1 text 2 -> :0",
                "MSETNX new 1 text 2; GET new -> $-1",
                "DEL text; MSETNX new 1 text 2; MGET new text -> *2 $1 1 $1 2",
                "GETRANGE text 1 -2 -> $3 ell",
                "GETRANGE nothing 0 -1 -> $0 ",
                "SETRANGE text 1 ipp; GET text -> $5 hippo",
                "SETRANGE new 2 a; GET new -> $3 \0\0a",
                "SETRANGE new 200000 a; GETRANGE new -3 -1 -> $3 \0\0a",
                "SETRANGE new 9 ''; EXISTS new -> :0",
                "SETRANGE new 9223372036854775807 a -> -ERR string exceeds maximum allowed size (proto-max-bulk-len)",
                "INCRBYFLOAT new 0.1; INCRBYFLOAT new 0.2 -> $3 0.3",
                "INCRBYFLOAT number 5.0e3 -> $4 5005",
                "INCRBYFLOAT new -1e-20 -> $1 0",
                "INCRBYFLOAT text 1 -> -ERR value is not a valid float",
                "INCRBYFLOAT new 1e999999999 -> -ERR value is not a valid float",
                "SET new 1e4932; INCRBYFLOAT new 1e4932 -> -ERR increment would produce NaN or Infinity",
                "RENAME text number; MGET text number -> *2 $-1 $5 hello",
                "RENAME text text; GET text -> $5 hello",
                "RENAME nothing new -> -ERR no such key",
                "RENAME text ''; GET text -> $5 hello",
                "RENAMENX text number -> :0",
                "RENAMENX text new -> :1",
                "COPY text number -> :0",
                "COPY text number DB 0 REPLACE; MGET text number -> *2 $5 hello $5 hello",
                "COPY text new DB 1 -> -ERR DB index is out of range",
                "EXPIRETIME text -> :-1",
                "PEXPIRETIME nothing -> :-2",
                "FLUSHDB; DBSIZE -> :0",
                "FLUSHALL async; DBSIZE -> :0",
                "FLUSHALL now; DBSIZE -> :2",
                "TYPE text -> +string",
                "TYPE nothing -> +none",
                "KEYS t* -> *1 $4 text",
                "KEYS ?????? -> *1 $6 number",
                "KEYS [s-u]ext -> *1 $4 text",
                "DBSIZE -> :2",
                "SCAN 0 -> *2 $1 0 *2 $6 number $4 text",
                "SCAN 0 MATCH t* COUNT 100 -> *2 $1 0 *1 $4 text",
                "SCAN 12345 -> -ERR invalid cursor: the server does not remember this scan; begin again with SCAN 0",
                "TTL text -> :-1",
                "TTL nothing -> :-2",
                "PTTL text -> :-1",
                "PERSIST text -> :0",
                "EXPIRE nothing 10 -> :0",
                "EXPIRE text 0 -> :1",
                "EXPIRE text 0; GET text -> $-1",
                "MULTI; INCR number; GET number; EXEC -> *2 :6 $1 6",
                "MULTI; INCR number; DISCARD; GET number -> $1 5",
                "MULTI; NOTHING; INCR number; EXEC"
                        + " -> -EXECABORT Transaction discarded because of previous errors.",
                "MULTI; INCR text; INCR number; EXEC -> *2 -ERR value is not an integer or out of range :6",
                "MULTI; EXEC -> *0",
                "MULTI; KEYS * -> -ERR KEYS cannot be part of a transaction here; send it before MULTI",
                "EXEC -> -ERR EXEC without MULTI",
                "WATCH text; SET text 1; MULTI; INCR number; EXEC -> *-1",
                "WATCH text; SET text 1; UNWATCH; MULTI; INCR number; EXEC -> *1 :6",
                "WATCH text; SET number 1; MULTI; INCR number; EXEC -> *1 :2",
                "GET -> -ERR wrong number of arguments for 'get' command",
                "Nothing a 'b c' -> -ERR unknown command 'Nothing', with args beginning with: 'a' 'b c' ",
                "HELLO 3; GET nothing -> _",
                "HELLO 3; CONFIG GET save -> %1 $4 save $0 ",
                "HELLO 4 -> -NOPROTO unsupported protocol version",
            })
    void answersAsRedisDoes(String example) throws IOException {
        assertLastReply(client, example);
    }

    @ParameterizedTest
    @ValueSource(strings = {"EVAL 'return 1' 0", "evalsha 0 0", "SCRIPT LOAD 'return 1'", "FCALL f 0"})
    void scriptFailsWithAnErrorThatLibrariesDoNotHide(String command) throws IOException {
        assertThat(client.ask(command)).startsWith("-NOAUTH ").contains("Lua scripts", "docs/program/redis.md");
        assertThat(client.ask("PING")).isEqualTo("+PONG");
    }

    private static void assertLastReply(RawClient connection, String example) throws IOException {
        String[] parts = example.split(" -> ", 2);

        String reply = "";
        for (String command : parts[0].split("; ", -1)) {
            reply = connection.ask(command);
        }

        assertThat(reply).isEqualTo(parts[1]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET text 1 EX 10; TTL text -> :10",
                "SETEX text 10 1; TTL text -> :10",
                "PSETEX text 10000 1; GET text -> $1 1",
                "EXPIRE text 10 -> :1",
                "EXPIRE text 10; GET text -> $5 hello",
                "PEXPIRE text 10000; TTL text -> :10",
                "EXPIRE text 10; SET text 1; TTL text -> :-1",
                "EXPIRE text 10; SET text 1 KEEPTTL; TTL text -> :10",
                "EXPIRE number 10; INCR number; TTL number -> :10",
                "EXPIRE text 10; PERSIST text -> :1",
                "EXPIRE text 10; PERSIST text; TTL text -> :-1",
                "GETEX text EX 10; TTL text -> :10",
                "EXPIREAT text 1; GET text -> $-1",
                "PEXPIREAT text -9223372036854770000; GET text -> $-1",
                "EXPIREAT text -9223372036854775; GET text -> $-1",
                "EXPIRE text 10; RENAME text new; TTL new -> :10",
                "EXPIRE number 10; RENAME text number; TTL number -> :-1",
                "EXPIRE text 10; COPY text new; TTL new -> :10",
                "EXPIRE text 10; SETRANGE text 0 j; TTL text -> :10",
                "EXPIRE number 10; INCRBYFLOAT number 1; TTL number -> :10",
                "EXPIRE text 10; MULTI; RENAME text new; APPEND new s; EXEC; TTL new -> :10",
                "EXPIRE text 10; MULTI; RENAME text new; PERSIST new; EXEC; TTL new -> :-1",
                "PEXPIRE text 1; EXISTS number -> :1",
                "MULTI; SET text 1 EX 10; PERSIST text; EXEC; TTL text -> :-1",
            })
    void entriesExpireAsInRedis(String example) throws IOException {
        fill(frozenClient);

        assertLastReply(frozenClient, example);
    }

    @Test
    void expireTimeReportsTheDeadline() throws IOException {
        long deadline = Instant.now().plusSeconds(3600).getEpochSecond();

        client.ask("EXPIREAT text " + deadline);

        assertThat(Long.parseLong(client.ask("EXPIRETIME text").substring(1))).isBetween(deadline, deadline + 20);
        assertThat(Long.parseLong(client.ask("PEXPIRETIME text").substring(1)) / 1000)
                .isBetween(deadline - 1, deadline + 20);
    }

    @Test
    void renameKeepsTheExactDeadline() throws IOException {
        client.ask("EXPIRE text 3600");
        String deadline = client.ask("PEXPIRETIME text");

        client.ask("RENAME text new");

        assertThat(client.ask("PEXPIRETIME new")).isEqualTo(deadline);
    }

    @Test
    void timeReportsSecondsAndMicroseconds() throws IOException {
        long before = Instant.now().getEpochSecond();

        String[] reply = client.ask("TIME").split(" ", -1);

        assertThat(Long.parseLong(reply[2])).isBetween(before, Instant.now().getEpochSecond());
        assertThat(Long.parseLong(reply[4])).isBetween(0L, 999_999L);
    }

    @Test
    void anEntryIsGoneWhenItsTimeIsOver() throws Exception {
        client.ask("SET text 1 PX 20");

        Eventually.isTrue(() -> client.ask("GET text").equals("$-1"));

        assertThat(client.ask("TTL text")).isEqualTo(":-2");
        assertThat(client.ask("EXPIRE text 10")).isEqualTo(":0");
        assertThat(client.ask("SET text 2 KEEPTTL")).isEqualTo("+OK");
        assertThat(client.ask("TTL text")).isEqualTo(":-1");
    }
}
