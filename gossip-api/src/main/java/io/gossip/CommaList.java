package io.gossip;

import io.gossip.spi.file.TextFile;
import java.util.ArrayList;
import java.util.List;

/** The syntax of a list in a setting: items separated by commas. */
final class CommaList {
    private CommaList() {}

    /** {@return the items without surrounding white space; empty items are left out} */
    static List<String> split(final String text) {
        final List<String> items = new ArrayList<>();
        for (final String part : text.split(",", -1)) {
            final String item = TextFile.strip(part);
            if (!item.isEmpty()) {
                items.add(item);
            }
        }
        return items;
    }
}
