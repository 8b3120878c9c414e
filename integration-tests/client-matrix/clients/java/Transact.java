import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Runs the transactions that standard input describes. Compiled against 0.11.0.3, the first version with transactions.
 *
 * <p>Arguments: bootstrap servers, topic, transactional id, then "key=value" settings.
 */
final class Transact {
    private static final int ATTEMPTS = 5;

    private final Properties settings = new Properties();
    private final String topic;
    private KafkaProducer<String, String> producer;
    private boolean begun;
    private boolean failed;

    private Transact(String[] args) {
        topic = args[1];
        settings.put("bootstrap.servers", args[0]);
        settings.put("transactional.id", args[2]);
        settings.put("key.serializer", "org.apache.kafka.common.serialization.StringSerializer");
        settings.put("value.serializer", "org.apache.kafka.common.serialization.StringSerializer");
        for (int i = 3; i < args.length; i++) {
            settings.put(args[i].split("=", 2)[0], args[i].split("=", 2)[1]);
        }
    }

    public static void main(String[] args) throws Exception {
        Transact work = new Transact(args);
        work.start();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", 2);
            if (words[0].equals("commit") || words[0].equals("abort")) {
                System.out.println(work.end(words[0].equals("commit")) + " " + words[1]);
            } else {
                work.write(words[0], words[1]);
            }
        }
        work.producer.close();
    }

    private void start() {
        producer = new KafkaProducer<String, String>(settings);
        for (int attempt = 1; ; attempt++) {
            try {
                producer.initTransactions();
                return;
            } catch (TimeoutException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                System.err.println("again: " + e);
            }
        }
    }

    private void write(String key, String value) {
        try {
            if (!begun) {
                producer.beginTransaction();
                begun = true;
            }
            producer.send(new ProducerRecord<String, String>(topic, key, value));
        } catch (RuntimeException e) {
            System.err.println("write " + value + ": " + e);
            failed = true;
        }
    }

    /** Returns the transaction's outcome. */
    private String end(boolean wish) {
        boolean commit = wish && !failed;
        begun = false;
        failed = false;
        try {
            if (commit) {
                commit();
                return "committed";
            }
        } catch (RuntimeException e) {
            System.err.println("commit: " + e);
        }
        try {
            producer.abortTransaction();
            return "aborted";
        } catch (RuntimeException e) {
            System.err.println("abort: " + e);
        }
        // Another producer of the same id aborts the transaction that this one left open.
        producer.close();
        start();
        return commit ? "unknown" : "aborted";
    }

    private void commit() {
        for (int attempt = 1; ; attempt++) {
            try {
                producer.commitTransaction();
                return;
            } catch (TimeoutException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                System.err.println("again: " + e);
            }
        }
    }
}
