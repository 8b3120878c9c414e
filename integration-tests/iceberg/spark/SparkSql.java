import org.apache.spark.sql.SparkSession;

/** Runs each argument as a statement, and prints its rows as JSON after "row ". Spark takes its settings from system properties. */
public final class SparkSql {
    public static void main(String[] statements) {
        SparkSession spark = SparkSession.builder().master("local[1]").getOrCreate();
        for (String statement : statements) {
            spark.sql(statement).toJSON().collectAsList().forEach(row -> System.out.println("row " + row));
        }
        spark.stop();
    }
}
