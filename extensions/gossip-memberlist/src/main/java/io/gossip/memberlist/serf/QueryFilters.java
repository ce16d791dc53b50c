package io.gossip.memberlist.serf;

import io.gossip.memberlist.wire.Bytes;
import io.gossip.memberlist.wire.MsgPackReader;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Evaluates the filters of a serf query, all of which must match. Type 0 is a list of names, and type 1 a tag with a regular
 * expression.
 */
final class QueryFilters {
    private static final int NAMES = 0;
    private static final int TAG = 1;

    /** Limits the character reads of one match, because an untrusted expression can backtrack exponentially. */
    private static final int MAX_STEPS = 100_000;

    private QueryFilters() {}

    static boolean match(final List<Bytes> filters, final String name, final Map<String, String> tags) {
        for (final Bytes filter : filters) {
            if (filter.isEmpty() || !matches(filter, name, tags)) {
                return false;
            }
        }
        return true;
    }

    private static boolean matches(final Bytes filter, final String name, final Map<String, String> tags) {
        final MsgPackReader in = new MsgPackReader(filter, 1);
        if (filter.byteAt(0) == NAMES) {
            boolean named = false;
            for (long left = in.readList(); left > 0 && in.isValid(); left--) {
                named |= in.readText().equals(name);
            }
            return named && in.isValid();
        }
        String tag = "";
        String expression = "";
        for (long left = in.readMap(); left > 0 && in.isValid(); left--) {
            switch (in.readText()) {
                case "Tag" -> tag = in.readText();
                case "Expr" -> expression = in.readText();
                default -> in.skip();
            }
        }
        return filter.byteAt(0) == TAG && in.isValid() && finds(expression, tags.getOrDefault(tag, ""));
    }

    private static boolean finds(final String expression, final String value) {
        try {
            return Pattern.compile(GoRegex.toJava(expression))
                    .matcher(new Steps(value))
                    .find();
        } catch (final PatternSyntaxException | TooManySteps | StackOverflowError e) {
            return false;
        }
    }

    /** Text that throws after too many character reads. */
    private static final class Steps implements CharSequence {
        private final String text;
        private int count;

        private Steps(final String text) {
            this.text = text;
        }

        @Override
        public char charAt(final int index) {
            count++;
            if (count > MAX_STEPS) {
                throw new TooManySteps();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(final int start, final int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private static final class TooManySteps extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private TooManySteps() {
            super("too many steps", null, false, false);
        }
    }
}
