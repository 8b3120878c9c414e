package io.odradek.common.objectstore;

/** The syntax of an {@link ObjectStore}'s keys. It keeps a key that was read from the bucket inside the store. */
public final class ObjectKeys {
    private static final int MAX_PART_LENGTH = 200;

    private ObjectKeys() {}

    /** Returns whether {@code key} can name an object. */
    public static boolean isKey(String key) {
        return !key.isEmpty() && !key.endsWith("/") && isPrefix(key);
    }

    /** Returns whether {@code directory} is empty, or a key followed by {@code /}. */
    public static boolean isDirectory(String directory) {
        return directory.isEmpty() || (directory.endsWith("/") && isPrefix(directory));
    }

    /** Returns whether some key begins with {@code prefix}. */
    public static boolean isPrefix(String prefix) {
        int partLength = 0;
        for (int i = 0; i < prefix.length(); i++) {
            char c = prefix.charAt(i);
            if (partLength == 0 && (c == '/' || c == '.')) {
                return false;
            }
            if (c == '/') {
                partLength = 0;
            } else if (!isAllowed(c) || ++partLength > MAX_PART_LENGTH) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAllowed(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || "._-".indexOf(c) >= 0;
    }
}
