package io.odradek.tools.cli;

import java.io.PrintWriter;
import java.util.List;

/** Prints a table whose columns are padded to their widest cell and followed by a tab. */
public final class TablePrinter {

    private TablePrinter() {}

    /** Prints the headers and one line per row. Each row must have one cell per header. */
    public static void print(PrintWriter out, List<String> headers, List<List<String>> rows) {
        int[] widths = headers.stream().mapToInt(String::length).toArray();
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        out.println(line(headers, widths));
        rows.forEach(row -> out.println(line(row, widths)));
    }

    private static String line(List<String> cells, int[] widths) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            String cell = cells.get(i);
            line.append(cell).append(" ".repeat(widths[i] - cell.length())).append('\t');
        }
        return line.toString();
    }
}
