package kvstore.production.users;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kvstore.cluster.v1.UserSetting;
import kvstore.net.Claim;
import kvstore.production.certs.CertificateDirectories;

/**
 * A user record, stored in the cluster setting {@code user/NAME}.
 *
 * <p>Passwords are generated, with 130 random bits, so a plain SHA-256 hash is sufficient and logins are cheap.
 * User-chosen passwords would need a slow hash, and after a failover a thousand clients would wait minutes to log in.
 *
 * @param passwords the password hashes, newest last; two during a rotation
 */
public record User(Rights rights, List<ByteString> passwords) {
    static final String SETTING = "user/";

    /**
     * The prefix of the setting that marks a name whose user was removed. A certificate cannot be revoked, and has only
     * the name, so no certificate authenticates a later user of that name.
     */
    static final String REMOVED = "removed/";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@:-]{0,63}");
    private static final Set<String> RESERVED =
            Set.of(Claim.NODE.name(), Claim.ADMIN.name(), CertificateDirectories.AUTHORITY);

    /** A base-32 alphabet without easily confused characters: five bits per character. */
    private static final String LETTERS = "0123456789abcdefghjkmnpqrstvwxyz";

    private static final int PASSWORD_LETTERS = 26;
    private static final int LETTERS_TOGETHER = 4;

    public User {
        passwords = List.copyOf(passwords);
    }

    /**
     * Validates and returns a user name.
     *
     * @throws IllegalArgumentException if the name is reserved or malformed
     */
    public static String checkedName(String name) {
        if (RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
            throw new IllegalArgumentException(
                    "the names node, admin and authority are those of certificates; choose another one");
        }
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a user's name has up to 64 letters, digits, dots, dashes, underscores, colons and @,"
                            + " such as shop: name=" + name);
        }
        return name;
    }

    /** Returns advice for a certificate whose common name is not a user. */
    static String howToAdd(String name) {
        try {
            return "'kv users add " + checkedName(name) + "' adds one";
        } catch (IllegalArgumentException invalid) {
            return "issue a certificate with another common name, because " + invalid.getMessage();
        }
    }

    static String newPassword() {
        SecureRandom random = new SecureRandom();
        StringBuilder password = new StringBuilder();
        for (int i = 0; i < PASSWORD_LETTERS; i++) {
            password.append(i > 0 && i % LETTERS_TOGETHER == 0 ? "-" : "")
                    .append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return password.toString();
    }

    /** Returns whether a cluster's settings have any user. */
    public static boolean existsIn(Map<String, ByteString> settings) {
        return settings.keySet().stream().anyMatch(setting -> setting.startsWith(SETTING));
    }

    /** Returns all users in the settings, by name. */
    static SortedMap<String, User> allIn(Map<String, ByteString> settings) throws IOException {
        SortedMap<String, User> users = new TreeMap<>();
        for (Map.Entry<String, ByteString> setting : settings.entrySet()) {
            if (setting.getKey().startsWith(SETTING)) {
                String name = setting.getKey().substring(SETTING.length());
                users.put(name, parse(name, setting.getValue()));
            }
        }
        return users;
    }

    /** Returns the names that are marked as {@link #REMOVED}. */
    static Set<String> removedIn(Map<String, ByteString> settings) {
        return settings.keySet().stream()
                .filter(setting -> setting.startsWith(REMOVED))
                .map(setting -> setting.substring(REMOVED.length()))
                .collect(Collectors.toUnmodifiableSet());
    }

    static User parse(String name, ByteString value) throws IOException {
        UserSetting stored = UserSetting.parseFrom(value);
        return new User(
                new Rights(
                        name,
                        stored.getReadsList(),
                        stored.getWritesList(),
                        stored.getAdmin(),
                        stored.getEtcdReadsList(),
                        stored.getEtcdWritesList()),
                stored.getPasswordsList());
    }

    /** Serializes the user. The result is never empty, because a user has at least one password. */
    ByteString toSetting() {
        return UserSetting.newBuilder()
                .addAllPasswords(passwords)
                .addAllReads(rights.reads())
                .addAllWrites(rights.writes())
                .addAllEtcdReads(rights.etcdReads())
                .addAllEtcdWrites(rights.etcdWrites())
                .setAdmin(rights.isAdmin())
                .build()
                .toByteString();
    }

    /**
     * Returns whether the password is one of this user's. The comparison is not constant-time: timing can leak only the
     * hash, which does not reveal the password.
     */
    boolean has(Claim.Password password) {
        return passwords.contains(password.digest());
    }
}
