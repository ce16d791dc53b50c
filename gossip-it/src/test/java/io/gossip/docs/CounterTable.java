package io.gossip.docs;

import io.gossip.spi.LabelledCounters.Labelled;
import java.util.ArrayList;
import java.util.List;

/** The constants of an enum of counters, with what their Javadoc says. One that begins with "The same" shares the row before. */
final class CounterTable {
    private CounterTable() {}

    /** @param prefix of each label */
    static <E extends Enum<E> & Labelled> Table make(final Class<E> type, final String prefix) {
        final Javadoc javadoc = new Javadoc(type.getName());
        final Table table = new Table("counter", "meaning, and what to do when it rises");
        final List<String> labels = new ArrayList<>();
        String meaning = "";
        for (final E counter : type.getEnumConstants()) {
            final String text = javadoc.text(counter.name());
            if (!text.startsWith("The same") && !labels.isEmpty()) {
                table.row(String.join(", ", labels), meaning);
                labels.clear();
            }
            meaning = labels.isEmpty() ? text : meaning;
            labels.add(Table.code(prefix + counter.label()));
        }
        return table.row(String.join(", ", labels), meaning);
    }
}
