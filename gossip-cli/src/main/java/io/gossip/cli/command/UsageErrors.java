package io.gossip.cli.command;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Describes a usage error, and suggests the closest command or option. */
final class UsageErrors {
    /** A suggestion may differ by one edit per this many letters. */
    private static final int LETTERS_PER_EDIT = 3;

    private UsageErrors() {}

    /** Returns the message, without a final full stop. */
    static String of(final ParameterException e) {
        if (!(e instanceof final UnmatchedArgumentException unmatched)) {
            return e.getMessage();
        }
        final CommandLine command = e.getCommandLine();
        final String typed = unmatched.getUnmatched().get(0);
        final Map<String, CommandLine> commands = command.getSubcommands();
        final Collection<String> options = command.getCommandSpec().optionsMap().keySet();
        if (unmatched.isUnknownOption()) {
            final String option = typed.replaceFirst("=.*", "");
            final boolean isOfACommand = commands.values().stream()
                    .anyMatch(sub -> sub.getCommandSpec().optionsMap().containsKey(option));
            return "no such option, option='" + option + "'"
                    + (isOfACommand ? ": options go after the command" : suggestion(option, options));
        }
        if (commands.isEmpty()) {
            return "unexpected argument, argument='" + typed + "'";
        }
        final List<String> names = new ArrayList<>(commands.keySet());
        names.addAll(options);
        return "no such command, command='" + typed + "'" + suggestion(typed, names);
    }

    private static String suggestion(final String typed, final Collection<String> names) {
        final String word = bare(typed);
        String best = "";
        int least = Integer.MAX_VALUE;
        for (final String name : names) {
            final String other = bare(name);
            final int edits = edits(word, other);
            if (edits < least && edits * LETTERS_PER_EDIT <= Math.max(word.length(), other.length())) {
                least = edits;
                best = name;
            }
        }
        return best.isEmpty() ? "" : ", did you mean " + best + "?";
    }

    private static String bare(final String name) {
        return name.replaceFirst("^-+", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the edit distance, counting a missing or extra suffix as one edit. */
    private static int edits(final String typed, final String name) {
        final boolean isPrefix = !typed.isEmpty() && name.startsWith(typed);
        final boolean hasSuffix = name.length() >= LETTERS_PER_EDIT && typed.startsWith(name);
        return isPrefix || hasSuffix ? Math.min(1, Math.abs(typed.length() - name.length())) : distance(typed, name);
    }

    /**
     * Counts deletions, insertions, substitutions and transpositions of adjacent letters (Damerau, <i>A Technique for Computer
     * Detection and Correction of Spelling Errors</i>, 1964).
     */
    private static int distance(final String a, final String b) {
        final int[][] steps = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    steps[i][j] = i + j;
                    continue;
                }
                final int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                steps[i][j] = Math.min(steps[i - 1][j - 1] + change, 1 + Math.min(steps[i - 1][j], steps[i][j - 1]));
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    steps[i][j] = Math.min(steps[i][j], steps[i - 2][j - 2] + 1);
                }
            }
        }
        return steps[a.length()][b.length()];
    }
}
