package io.gossip.memberlist.serf;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the character classes of a Go regular expression, which Java would read as nested sets. */
final class GoRegex {
    private static final Pattern POSIX_CLASS = Pattern.compile("\\[:(\\^?)([a-z]+):]");

    private GoRegex() {}

    /** Returns the expression in Java's syntax, without validating it. */
    static String toJava(final String expression) {
        final StringBuilder out = new StringBuilder();
        final Matcher posix = POSIX_CLASS.matcher(expression);
        boolean isInClass = false;
        int firstInClass = 0;
        int at = 0;
        while (at < expression.length()) {
            final char c = expression.charAt(at);
            if (c == '\\') {
                final int end = endOfEscape(expression, at);
                out.append(expression, at, end);
                at = end;
            } else if (!isInClass) {
                out.append(c);
                at++;
                isInClass = c == '[';
                firstInClass = expression.startsWith("^", at) ? at + 1 : at;
            } else if (posix.region(at, expression.length()).lookingAt()) {
                out.append(javaClass(posix.group(2), !posix.group(1).isEmpty()));
                at = posix.end();
            } else {
                // Go has neither nested sets nor intersections, and a leading bracket does not close the class.
                out.append(c == '[' || c == '&' ? "\\" : "").append(c);
                isInClass = c != ']' || at == firstInClass;
                at++;
            }
        }
        return out.toString();
    }

    private static int endOfEscape(final String expression, final int at) {
        final int last = expression.startsWith("\\Q", at) ? expression.indexOf("\\E", at) : at;
        return last < 0 ? expression.length() : Math.min(last + 2, expression.length());
    }

    private static String javaClass(final String name, final boolean isNegated) {
        final String property = isNegated ? "\\P{" : "\\p{";
        return switch (name) {
            case "word" -> isNegated ? "\\W" : "\\w";
            case "ascii" -> property + "ASCII}";
            case "xdigit" -> property + "XDigit}";
            default -> property + Character.toUpperCase(name.charAt(0)) + name.substring(1) + "}";
        };
    }
}
