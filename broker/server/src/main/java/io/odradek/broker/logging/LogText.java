package io.odradek.broker.logging;

/** Makes arbitrary text safe for one log line. */
final class LogText {
    private LogText() {}

    /**
     * Escapes everything that could end the line or change how a terminal shows it, and cuts the text after about
     * {@code charsMax} characters. Escaping is idempotent.
     */
    static String oneLine(String text, int charsMax) {
        if (text.length() <= charsMax && isSafe(text)) {
            return text;
        }
        StringBuilder line = new StringBuilder();
        int next = 0;
        while (next < text.length() && line.length() < charsMax) {
            int c = text.codePointAt(next);
            next += Character.charCount(c);
            switch (c) {
                case '\n' -> line.append("\\n");
                case '\r' -> line.append("\\r");
                default -> {
                    if (isUnsafe(c)) {
                        line.append("\\u%04x".formatted(c));
                    } else {
                        line.appendCodePoint(c);
                    }
                }
            }
        }
        return next < text.length() ? line + "..." : line.toString();
    }

    private static boolean isSafe(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < ' ' || c > '~') && isUnsafe(c)) {
                return false;
            }
        }
        return true;
    }

    /** Format characters include those that reverse the text's direction. */
    private static boolean isUnsafe(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL -> c != '\t';
            case Character.FORMAT, Character.SURROGATE, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}
