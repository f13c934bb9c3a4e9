package kvstore.production.users;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import kvstore.net.Claim;
import kvstore.production.settings.SettingsClient;

/** Manages the users of a cluster. Each change returns once all nodes that are not lagging have applied it. */
public final class Users {
    private final SettingsClient settings;

    public Users(SettingsClient settings) {
        this.settings = settings;
    }

    /** Returns all users, sorted by name. */
    public List<User> all() throws IOException {
        return List.copyOf(User.allIn(settings.all()).values());
    }

    /** Adds a user and returns the generated password, which cannot be retrieved later. */
    public String add(Rights rights) throws IOException {
        String name = User.checkedName(rights.name());
        String password = User.newPassword();
        settings.change(User.SETTING + name, before -> {
            if (!before.isEmpty()) {
                throw new IllegalArgumentException("there is a user " + name
                        + " already; 'kv users set' changes its rights, and 'kv users password' its password");
            }
            return new User(rights, List.of(Claim.Password.digestOf(password))).toSetting();
        });
        return password;
    }

    /** Replaces all rights of a user. */
    public void set(Rights rights) throws IOException {
        change(rights.name(), before -> new User(rights, before.passwords()).toSetting());
    }

    /** Generates and returns a second password. The previous one stays valid until {@link #dropOldPassword}. */
    public String addPassword(String name) throws IOException {
        String password = User.newPassword();
        change(name, before -> {
            if (before.passwords().size() > 1) {
                throw new IllegalArgumentException(
                        name + " already has two passwords; remove the older one first, with 'kv users password " + name
                                + " --drop-old'");
            }
            return new User(before.rights(), List.of(before.passwords().get(0), Claim.Password.digestOf(password)))
                    .toSetting();
        });
        return password;
    }

    public void dropOldPassword(String name) throws IOException {
        change(name, before -> {
            List<ByteString> all = before.passwords();
            return new User(before.rights(), all.subList(all.size() - 1, all.size())).toSetting();
        });
    }

    /** Returns whether a certificate can authenticate a user of this name. */
    public boolean acceptsCertificates(String name) throws IOException {
        return !settings.all().containsKey(User.REMOVED + name);
    }

    /** Removes a user. The name is marked first, so that an interrupted removal never leaves it free and unmarked. */
    public void remove(String name) throws IOException {
        if (settings.all().containsKey(User.SETTING + name)) {
            settings.change(User.REMOVED + name, before -> ByteString.copyFromUtf8("1"));
        }
        change(name, before -> ByteString.EMPTY);
    }

    private void change(String name, Function<User, ByteString> change) throws IOException {
        settings.change(User.SETTING + name, before -> {
            if (before.isEmpty()) {
                throw new IllegalArgumentException("there is no user '" + name + "'; 'kv users list' lists the users");
            }
            return change.apply(User.parse(name, before));
        });
    }
}
