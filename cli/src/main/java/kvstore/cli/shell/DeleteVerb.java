package kvstore.cli.shell;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kvstore.StoreTransaction;
import kvstore.cli.command.Confirmation;
import kvstore.cli.explain.ExplainedOperation;
import kvstore.cli.store.PrefixDeletion;
import org.jspecify.annotations.Nullable;

/** {@code DELETE <key>} and {@code DELETE --prefix <prefix>}. */
final class DeleteVerb implements Verb {
    private static final String PREFIX = "--prefix";

    @Override
    public String name() {
        return "DELETE";
    }

    @Override
    public List<String> aliases() {
        return List.of("DEL");
    }

    @Override
    public String usage() {
        return "DELETE <key>";
    }

    @Override
    public String purpose() {
        return "deletes a key, or with --prefix all keys with a prefix";
    }

    @Override
    public List<String> details() {
        return List.of(
                "DELETE " + PREFIX
                        + " <prefix> cannot be undone, and asks for confirmation at a prompt. In a directory",
                "of the engine leveled it is atomic, but older releases can then no longer open the store. Other stores",
                "delete the keys in batches, or atomically inside a transaction.");
    }

    @Override
    public ExpectedTokens expected(List<String> before) {
        return before.isEmpty() || before.equals(List.of(PREFIX)) ? ExpectedTokens.KEY : ExpectedTokens.NOTHING;
    }

    @Override
    public @Nullable KeyOperation keyOperation(Arguments arguments) {
        return arguments.text().startsWith(PREFIX) || PrefixDeletion.looksLikePattern(arguments.onlyKey(this))
                ? null
                : new KeyOperation(KeyOperation.Kind.DELETE, arguments.onlyKey(this), null);
    }

    @Override
    public Then run(Arguments arguments, Session session) throws IOException {
        List<String> words = arguments.words();
        if (words.size() > 1 && words.get(0).equals(PREFIX)) {
            byte[] prefix = arguments.afterFirstWord().onlyKey(this);
            deletePrefix(new PrefixDeletion(prefix, session.hasRangeTombstones()), session);
            return Then.CONTINUE;
        }
        if (words.equals(List.of(PREFIX))) {
            throw new IllegalArgumentException(
                    "--prefix needs a value; to delete the key of that name, put it in quotes");
        }
        if (arguments.text().startsWith(PREFIX + "=")) {
            throw new IllegalArgumentException("nothing was deleted; write a space instead of = after " + PREFIX);
        }
        byte[] key = arguments.onlyKey(this);
        Optional<StoreTransaction> transaction = session.transaction().current();
        if (transaction.isPresent()) {
            transaction.get().delete(key);
            session.answers().buffered();
            return Then.CONTINUE;
        }
        Optional<String> hint = PrefixDeletion.insteadOfPattern(key, session.store(this));
        if (hint.isPresent()) {
            session.answers().say(hint.get());
            return Then.CONTINUE;
        }
        if (!session.isOn(Switch.EXPLAIN)) {
            session.store(this).delete(key);
            session.answers().say(session.answers().style().deleted());
            return Then.CONTINUE;
        }
        ExplainedOperation told = ExplainedOperation.delete(session.store(this), key);
        session.answers().say(session.answers().style().deleted());
        session.explain(told);
        return Then.CONTINUE;
    }

    private void deletePrefix(PrefixDeletion deletion, Session session) throws IOException {
        ShellOutput answers = session.answers();
        Optional<StoreTransaction> transaction = session.transaction().current();
        if (transaction.isPresent()) {
            transaction.get().deleteRange(deletion.range());
            answers.buffered();
            if (session.isTyped()) {
                answers.say(deletion.consequence() + ". After COMMIT, this cannot be undone.");
            }
            return;
        }
        if (!deletion.matchesAnyKey(session.store(this))) {
            answers.say(deletion.noMatch());
            return;
        }
        if (session.isTyped()) {
            answers.say(Confirmation.warning(deletion.consequence()));
            answers.flush();
            if (!session.source().confirm()) { // an error, so that :save does not record the line
                throw new IllegalArgumentException("the deletion was not confirmed, so nothing was changed");
            }
        }
        deletion.run(session.store(this));
        answers.say(answers.style().deleted());
    }
}
