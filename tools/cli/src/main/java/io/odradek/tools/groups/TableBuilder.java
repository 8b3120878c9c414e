package io.odradek.tools.groups;

import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.cli.TablePrinter.Column;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Builds a table with one row per element. An empty {@link Optional} is printed as a dash. Pure. */
final class TableBuilder<T> {
    /** The minimum width of a name column. */
    static final int NAME = 15;

    private final Collection<T> rows;
    private final List<Column> columns = new ArrayList<>();

    TableBuilder(Collection<T> rows) {
        this.rows = rows;
    }

    TableBuilder<T> column(String header, int width, Function<T, ?> cell) {
        return columnIf(true, header, width, cell);
    }

    TableBuilder<T> columnIf(boolean shown, String header, int width, Function<T, ?> cell) {
        if (shown) {
            columns.add(new Column(
                    header,
                    width,
                    rows.stream().map(row -> text(cell.apply(row))).toList()));
        }
        return this;
    }

    /** Adds a last, unpadded column and returns the lines. */
    List<String> last(String header, Function<T, ?> cell) {
        return column(header, 0, cell).lines();
    }

    List<String> lines() {
        return TablePrinter.lines(columns, " ");
    }

    private static String text(Object cell) {
        return cell instanceof Optional<?> maybe ? maybe.map(Object::toString).orElse("-") : cell.toString();
    }
}
