package io.gossip.spi.duty;

import io.gossip.InvalidValueException;
import io.gossip.spi.Arguments;
import io.gossip.spi.PlainText;

/**
 * Identifies a shard of a duty, or a lock: the unit that one member leases at a time. Ordered by duty, then number. Immutable.
 *
 * @param duty the name of the duty or lock, 1 to {@value #MAX_LENGTH} characters without control characters
 * @param number 0 to {@value #MAX_PARTS} - 1; 0 for a lock and for a duty with one shard
 */
public record DutyPart(String duty, int number) implements Comparable<DutyPart> {
    /** The maximum number of shards of a duty. */
    public static final int MAX_PARTS = 10_000;

    /** The maximum length of a name, in characters. */
    public static final int MAX_LENGTH = 200;

    /** @throws InvalidValueException when the name is null, empty, over-long, has control characters or an unpaired surrogate, or the number out of range */
    public DutyPart {
        if (Arguments.notNull(duty, "duty").isEmpty()
                || duty.length() > MAX_LENGTH
                || hasCharacterOfType(duty, Character.CONTROL)) {
            throw new InvalidValueException("must have 1 to " + MAX_LENGTH
                    + " characters and no control characters, duty='" + PlainText.of(duty) + "'");
        }
        if (hasCharacterOfType(duty, Character.SURROGATE)) {
            throw new InvalidValueException(
                    "the name contains an unpaired surrogate and cannot be sent as UTF-8: do not cut a name inside a"
                            + " character, duty='" + PlainText.of(duty) + "'");
        }
        Arguments.inRange(number, 0, MAX_PARTS - 1, "part");
    }

    /** A surrogate counts only if it is unpaired. Allocates nothing, because each shard of each record is validated. */
    private static boolean hasCharacterOfType(final String name, final int type) {
        for (int i = 0; i < name.length(); i += Character.charCount(name.codePointAt(i))) {
            if (Character.getType(name.codePointAt(i)) == type) {
                return true;
            }
        }
        return false;
    }

    @Override
    public int compareTo(final DutyPart other) {
        final int byName = duty.compareTo(other.duty);
        return byName == 0 ? Integer.compare(number, other.number) : byName;
    }

    @Override
    public String toString() {
        return duty + '/' + number;
    }
}
