package io.gossip.spi.file;

import io.gossip.spi.Arguments;
import java.util.ArrayList;
import java.util.List;

/** The syntax of a list in a setting: items separated by commas. */
public final class CommaList {
    private CommaList() {}

    /** {@return the items without surrounding white space; empty items are left out} */
    public static List<String> split(final String text) {
        final List<String> items = new ArrayList<>();
        for (final String part : Arguments.notNull(text, "text").split(",", -1)) {
            final String item = TextFile.strip(part);
            if (!item.isEmpty()) {
                items.add(item);
            }
        }
        return items;
    }
}
