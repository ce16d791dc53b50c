package io.gossip.bench.report;

import java.io.Console;
import java.util.ArrayList;
import java.util.List;

/** Shows the Markdown of a report as plain text if the output is a terminal. Files and pipes get the Markdown. */
public final class Terminal {
    static final int WIDTH = 120;

    private Terminal() {}

    /** {@return whether the standard streams of this process are a terminal} */
    @SuppressWarnings("SystemConsoleNull") // without a terminal there is no console
    public static boolean isAttached() {
        final Console console = System.console();
        return console != null && console.isTerminal();
    }

    /** {@return the text to print on the standard output} */
    public static String display(final String markdown) {
        return isAttached() ? toPlainText(markdown) : markdown;
    }

    /** Aligns the tables, wraps the paragraphs, and removes the markup. Blocks of code keep their lines. */
    static String toPlainText(final String markdown) {
        final List<String> lines = new ArrayList<>();
        final List<String> table = new ArrayList<>();
        boolean isCode = false;
        for (final String line : markdown.split("\n", -1)) {
            if (!isCode && line.startsWith("|")) {
                table.add(withoutMarkup(line));
                continue;
            }
            lines.addAll(TextTable.align(table, WIDTH));
            table.clear();
            if (line.startsWith("```")) {
                isCode = !isCode;
            } else if (isCode) {
                lines.add(line);
            } else {
                lines.addAll(TextTable.wrap(withoutMarkup(line).replaceFirst("^#+ ", ""), WIDTH));
            }
        }
        lines.addAll(TextTable.align(table, WIDTH));
        return String.join("\n", lines);
    }

    private static String withoutMarkup(final String line) {
        return line.replace("**", "").replace("`", "");
    }
}
