package io.gossip.spi.file;

import io.gossip.spi.Arguments;

/** Detects likely mistakes in the value of a setting. */
public final class SettingWarnings {
    private static final String QUOTES =
            "\"'`\u00B4\u2018\u2019\u201A\u201B\u201C\u201D\u201E\u201F\u2039\u203A\u00AB\u00BB\uFF02\uFF07";

    private SettingWarnings() {}

    /** Returns a short warning with a remedy if the value is probably a mistake, otherwise null. */
    public static String warningOrNull(final String value) {
        if (hasComment(Arguments.notNull(value, "value"))) {
            return "the comment is part of the value: put it on a line of its own";
        }
        for (final String part : value.split(",", -1)) {
            final String bare = TextFile.strip(part);
            if (!bare.isEmpty() && (isQuote(bare.charAt(0)) || isQuote(bare.charAt(bare.length() - 1)))) {
                return "the quotes are part of the value: remove them";
            }
        }
        return null;
    }

    /** As {@link #warningOrNull}, for a comma-separated list of names. Spaces are suspicious only if the value has no comma. */
    public static String namesWarningOrNull(final String value) {
        final String warning = warningOrNull(value);
        final boolean isOne = value.indexOf(',') < 0;
        return warning == null && isOne && value.chars().anyMatch(c -> c == ';' || Character.isWhitespace(c))
                ? "the value is read as one name: separate names with commas"
                : warning;
    }

    /** As {@link #warningOrNull}, for a duration that is normally several seconds long. */
    public static String secondsWarningOrNull(final String value) {
        return Arguments.notNull(value, "value").matches("[1-9][0-9]?")
                ? "without a unit these are milliseconds: write " + value + "s for seconds"
                : warningOrNull(value);
    }

    private static boolean hasComment(final String value) {
        for (int i = 0; i < value.length(); i++) {
            final char c = value.charAt(i);
            final boolean isMark = c == '#' || c == ';' || value.startsWith("//", i);
            if (isMark && (i == 0 || TextFile.strip(value.substring(i - 1, i)).isEmpty())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isQuote(final char c) {
        return QUOTES.indexOf(c) >= 0;
    }
}
