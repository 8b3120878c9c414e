package io.odradek.tools.web.http;

/** A request that is not served: an HTTP status, and a sentence with cause and next step. */
public final class Refusal extends RuntimeException {
    private final int status;

    public Refusal(int status, String sentence) {
        super(sentence, null, false, false);
        this.status = status;
    }

    public static Refusal invalid(String sentence) {
        return new Refusal(400, sentence);
    }

    public static Refusal busy() {
        return new Refusal(503, "This console is busy with other requests: try again, or use another node's.");
    }

    public int status() {
        return status;
    }
}
