package io.odradek.iceberg.row;

import io.odradek.config.table.PartitionTerm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.iceberg.PartitionField;
import org.apache.iceberg.Table;
import org.apache.iceberg.Transaction;
import org.apache.iceberg.UpdatePartitionSpec;
import org.apache.iceberg.exceptions.ValidationException;
import org.apache.iceberg.expressions.Expressions;
import org.apache.iceberg.expressions.Term;
import org.apache.iceberg.transforms.Transforms;

/**
 * Gives a table the partitioning that its topic asks for. A property holds what was last applied, so a change that someone
 * makes in an external catalog stays.
 */
public final class Partitioning {
    private static final String APPLIED = "odradek.partition.spec";

    private Partitioning() {}

    static boolean isApplied(Table table, List<PartitionTerm> terms) {
        return PartitionTerm.format(terms).equals(table.properties().getOrDefault(APPLIED, "()"));
    }

    /** The first column of the terms that the table lacks. Until a record brings it, the former partitioning stays. */
    public static Optional<String> missingColumn(Table table, List<PartitionTerm> terms) {
        return terms.stream()
                .map(PartitionTerm::column)
                .filter(column -> table.schema().caseInsensitiveFindField(column) == null)
                .findFirst();
    }

    static void apply(Table table, List<PartitionTerm> terms) {
        Transaction transaction = table.newTransaction();
        Table changing = transaction.table();
        try {
            UpdatePartitionSpec update = transaction.updateSpec();
            Map<String, Term> added = new LinkedHashMap<>();
            for (PartitionTerm term : terms) {
                String column = changing.schema()
                        .findColumnName(changing.schema()
                                .caseInsensitiveFindField(term.column())
                                .fieldId());
                added.put(name(term, column), term(term, column));
            }
            for (PartitionField field : changing.spec().fields()) {
                if (added.remove(field.name()) == null) {
                    update.removeField(field.name());
                }
            }
            added.forEach(update::addField);
            update.commit();
        } catch (ValidationException | IllegalArgumentException e) {
            throw invalid(terms, String.valueOf(e.getMessage()));
        }
        transaction.updateProperties().set(APPLIED, PartitionTerm.format(terms)).commit();
        transaction.commitTransaction();
    }

    private static IllegalArgumentException invalid(List<PartitionTerm> terms, String reason) {
        return new IllegalArgumentException("iceberg.partition.spec=%s does not fit the table: %s. Correct it."
                .formatted(PartitionTerm.format(terms), reason));
    }

    /** No column can get this name later, because a column's own name has no dot. */
    private static String name(PartitionTerm term, String column) {
        return term.isIdentity() ? column : column + "." + term.transform() + (term.width() == 0 ? "" : term.width());
    }

    private static Term term(PartitionTerm term, String column) {
        String transform = term.width() == 0 ? term.transform() : term.transform() + "[" + term.width() + "]";
        return term.isIdentity()
                ? Expressions.ref(column)
                : Expressions.transform(column, Transforms.fromString(transform));
    }
}
