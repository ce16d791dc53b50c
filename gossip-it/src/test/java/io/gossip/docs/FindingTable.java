package io.gossip.docs;

import io.gossip.core.finding.FindingCode;

/** What can be wrong with a node, the worst first. */
final class FindingTable {
    private FindingTable() {}

    static Table make() {
        final Table table = new Table("code", "meaning", "remedy");
        for (final FindingCode code : FindingCode.values()) {
            table.row(Table.code(code.text()), marked(code.meaning()), marked(code.remedy()));
        }
        return table;
    }

    /** The texts are for the log, too: names of settings and calls are marked here. */
    private static String marked(final String text) {
        return text.replaceAll("\\b[a-z]+[A-Z]\\w*(: true)?", "`$0`");
    }
}
