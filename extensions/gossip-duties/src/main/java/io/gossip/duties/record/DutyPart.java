package io.gossip.duties.record;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;
import java.util.Comparator;

/**
 * One part of a duty: what one member has at a time. Ordered by duty, then number. Immutable.
 *
 * @param duty its name, 1 to {@value #MAX_LENGTH} characters without control characters
 * @param number 0 to {@value #MAX_PARTS} - 1; 0 of a duty that is not divided
 */
public record DutyPart(String duty, int number) implements Comparable<DutyPart> {
    /** Parts that a duty may have. */
    public static final int MAX_PARTS = 10_000;

    /** Characters of a name. */
    public static final int MAX_LENGTH = 200;

    private static final Comparator<DutyPart> ORDER =
            Comparator.comparing(DutyPart::duty).thenComparingInt(DutyPart::number);

    /** @throws InvalidValueException when the name is null, empty, over-long, has control characters or an unpaired surrogate, or the number out of range */
    public DutyPart {
        if (Arguments.notNull(duty, "duty").isEmpty()
                || duty.length() > MAX_LENGTH
                || duty.chars().anyMatch(Character::isISOControl)) {
            throw new InvalidValueException("must have 1 to " + MAX_LENGTH
                    + " characters and no control characters, duty='" + PlainText.of(duty) + "'");
        }
        if (hasUnpairedSurrogate(duty)) {
            throw new InvalidValueException(
                    "has half of a surrogate pair and cannot be sent as UTF-8: do not cut a name inside a"
                            + " character, duty='" + PlainText.of(duty) + "'");
        }
        Arguments.inRange(number, 0, MAX_PARTS - 1, "part");
    }

    private static boolean hasUnpairedSurrogate(final String name) {
        return name.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE);
    }

    @Override
    public int compareTo(final DutyPart other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return duty + '/' + number;
    }
}
