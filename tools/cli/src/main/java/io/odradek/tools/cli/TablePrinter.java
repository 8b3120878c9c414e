package io.odradek.tools.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the tables of commands. A column is as wide as its widest cell, and at least its minimum width. Pure. */
public final class TablePrinter {

    /** @param width the minimum width; 0 for a last column without padding */
    public record Column(String header, int width, List<String> cells) {
        /** The header and the cells. */
        private List<String> padded() {
            int actual =
                    width == 0 ? 0 : cells.stream().mapToInt(String::length).reduce(width, Math::max);
            return Stream.concat(Stream.of(header), cells.stream())
                    .map(cell -> cell + " ".repeat(Math.max(0, actual - cell.length())))
                    .toList();
        }
    }

    private TablePrinter() {}

    /** Prints the headers and one line per row, with a tab after each cell. Each row must have one cell per header. */
    public static void print(PrintWriter out, List<String> headers, List<List<String>> rows) {
        List<Column> columns = IntStream.range(0, headers.size())
                .mapToObj(at -> new Column(
                        headers.get(at),
                        Math.max(1, headers.get(at).length()),
                        rows.stream().map(row -> row.get(at)).toList()))
                .toList();
        lines(columns, "\t").forEach(line -> out.println(line + "\t"));
    }

    /** The header and a line for each row. */
    public static List<String> lines(List<Column> columns, String separator) {
        List<List<String>> cells = columns.stream().map(Column::padded).toList();
        return IntStream.range(0, cells.getFirst().size())
                .mapToObj(row -> cells.stream().map(column -> column.get(row)).collect(Collectors.joining(separator)))
                .toList();
    }
}
