package io.gossip.cli.report;

import java.nio.charset.Charset;

/** Checks text against the locale's charset, in which process arguments and environment variables are encoded. */
public final class NativeText {
    private NativeText() {}

    /** Returns the name of the locale's charset. */
    public static String charset() {
        return System.getProperty("native.encoding");
    }

    /** Returns whether that charset can encode the text. */
    public static boolean canHold(final String text) {
        return Charset.forName(charset()).newEncoder().canEncode(text);
    }
}
