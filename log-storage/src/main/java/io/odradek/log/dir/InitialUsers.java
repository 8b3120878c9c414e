package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The initial SCRAM credentials from {@code kafka-storage.sh format --add-scram}. They are stored in the file
 * {@code initial-users} of the metadata log directory, one per line, as
 * {@code mechanism:iterations:salt:stored-key:server-key:name} with binary fields in Base64; lines that begin with
 * {@code #} are comments. The controller that bootstraps the metadata log imports them; after that the file is ignored.
 */
public record InitialUsers(List<User> users) {

    public static final String FILE_NAME = "initial-users";
    public static final InitialUsers NONE = new InitialUsers(List.of());

    private static final String BYTES = "([A-Za-z0-9+/]+=*)";
    private static final Pattern LINE =
            Pattern.compile("(SCRAM-SHA-256|SCRAM-SHA-512):(\\d{1,9}):" + BYTES + ":" + BYTES + ":" + BYTES + ":(.+)");

    /** One user's SCRAM credential (RFC 5802). It does not contain the password. */
    public record User(String mechanism, int iterations, String salt, String storedKey, String serverKey, String name) {
        private String line() {
            return String.join(":", mechanism, Integer.toString(iterations), salt, storedKey, serverKey, name);
        }

        /** Omits the secrets, so that they never reach a log. */
        @Override
        public String toString() {
            return "User[" + mechanism + " " + name + "]";
        }
    }

    public InitialUsers {
        users = List.copyOf(users);
    }

    private static Path fileIn(Path metadataLogDirectory) {
        return metadataLogDirectory.resolve(FILE_NAME);
    }

    /**
     * Reads the users of {@code metadataLogDirectory}; none if the file does not exist.
     *
     * @throws IOException if the file is unreadable or a line is malformed; the message names the file and the
     *     line
     */
    public static InitialUsers read(Disk disk, Path metadataLogDirectory) throws IOException {
        Path file = fileIn(metadataLogDirectory);
        if (!disk.exists(file)) {
            return NONE;
        }
        List<User> users = new ArrayList<>();
        int number = 0;
        for (String line : SmallFile.read(disk, file).split("\n", -1)) {
            number++;
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            Matcher parts = LINE.matcher(line.strip());
            if (!parts.matches()) {
                throw new IOException("%s, line %d: expected mechanism:iterations:salt:stored-key:server-key:name"
                        .formatted(file, number));
            }
            users.add(new User(
                    parts.group(1),
                    Integer.parseInt(parts.group(2)),
                    parts.group(3),
                    parts.group(4),
                    parts.group(5),
                    parts.group(6)));
        }
        return new InitialUsers(users);
    }

    /** Writes the file into {@code metadataLogDirectory}, which must exist, or deletes it if there are no users. */
    public void write(Disk disk, Path metadataLogDirectory) throws IOException {
        Path file = fileIn(metadataLogDirectory);
        if (users.isEmpty()) {
            disk.delete(file);
            return;
        }
        SmallFile.replace(
                disk,
                file,
                "# The first users: mechanism:iterations:salt:stored-key:server-key:name\n"
                        + users.stream().map(user -> user.line() + "\n").collect(Collectors.joining()));
    }
}
