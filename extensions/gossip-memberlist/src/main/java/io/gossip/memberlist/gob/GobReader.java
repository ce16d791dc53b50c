package io.gossip.memberlist.gob;

import io.gossip.memberlist.wire.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads what Go's {@code encoding/gob} has written, without knowing its types before: structs and maps become maps, slices and arrays lists,
 * integers {@code Long}, and so on. It never throws; what is malformed, too deep or too much is null.
 */
final class GobReader {
    private static final int MAX_DEPTH = 32;

    /** Of all depths. Each may take a byte there and a hundred here. A value of a record takes four, so that 500,000 of them can be read. */
    private static final int MAX_VALUES = 1 << 21;

    /** Some 2,000 years before and after 1970: no clock is further off. */
    private static final long MAX_SECONDS = GobWriter.EPOCH_SECONDS;

    private static final int FIRST_USER_TYPE = 64;

    /** A type as it was defined, with what its kind needs. */
    private record Type(Kind kind, String name, List<String> fields, List<Integer> types) {}

    private enum Kind {
        ARRAY,
        SLICE,
        STRUCT,
        MAP,
        OPAQUE
    }

    private final byte[] bytes;
    private final Map<Integer, Type> types = new HashMap<>();
    private int position;
    private int valuesLeft = MAX_VALUES;
    private boolean whole = true;

    private GobReader(final Bytes source) {
        bytes = source.toArray();
    }

    /** @return the first value, or null */
    static Object readOrNull(final Bytes source) {
        final GobReader in = new GobReader(source);
        in.uint();
        final int type = in.typeId();
        // What is no struct has a zero in front of it.
        final boolean isStruct = in.types.containsKey(type) && in.types.get(type).kind == Kind.STRUCT;
        if (!isStruct) {
            in.uint();
        }
        final Object value = in.value(type, 0);
        return in.whole ? value : null;
    }

    private <T> T fail(final T instead) {
        whole = false;
        position = bytes.length;
        return instead;
    }

    private long uint() {
        if (position >= bytes.length) {
            return fail(0L);
        }
        final int first = bytes[position++];
        if (first >= 0) {
            return first;
        }
        final int length = -first;
        if (length > Long.BYTES || length > bytes.length - position) {
            return fail(0L);
        }
        long value = 0;
        for (int i = 0; i < length; i++) {
            value = (value << Byte.SIZE) | (bytes[position++] & 0xFF);
        }
        return value;
    }

    private long integer() {
        final long value = uint();
        return (value & 1) == 0 ? value >>> 1 : ~(value >>> 1);
    }

    private byte[] raw() {
        final long length = uint();
        if (length < 0 || length > bytes.length - position) {
            return fail(new byte[0]);
        }
        final byte[] raw = new byte[(int) length];
        System.arraycopy(bytes, position, raw, 0, raw.length);
        position += raw.length;
        return raw;
    }

    private String text() {
        return new String(raw(), StandardCharsets.UTF_8);
    }

    /** Takes in definitions, each of which is followed by the length of the rest, until a type is used. */
    private int typeId() {
        while (whole) {
            final long id = integer();
            if (id >= 0) {
                return (int) Math.min(id, Integer.MAX_VALUE);
            }
            define((int) Math.max(id, -Integer.MAX_VALUE));
            uint();
        }
        return 0;
    }

    private void define(final int negativeId) {
        final Kind kind = kindOrNull(uint());
        if (kind == null || -negativeId < FIRST_USER_TYPE || types.containsKey(-negativeId)) {
            fail(null);
            return;
        }
        final List<String> fields = new ArrayList<>();
        final List<Integer> used = new ArrayList<>();
        final String[] name = {""};
        fields(field -> {
            if (field == 0) {
                fields(part -> {
                    if (part == 0) {
                        name[0] = text();
                    } else {
                        integer();
                    }
                });
            } else if (kind == Kind.STRUCT) {
                defineFields(fields, used);
            } else {
                used.add((int) integer());
            }
        });
        if (uint() != 0 || !whole) {
            fail(null);
            return;
        }
        types.put(-negativeId, new Type(kind, name[0], fields, used));
    }

    /** @return what a type is, by the step to the one field of its definition that is set */
    private static Kind kindOrNull(final long step) {
        return switch ((int) Math.min(step & Long.MAX_VALUE, Byte.MAX_VALUE)) {
            case 1 -> Kind.ARRAY;
            case 2 -> Kind.SLICE;
            case 3 -> Kind.STRUCT;
            case 4 -> Kind.MAP;
            case 5, 6, 7 -> Kind.OPAQUE;
            default -> null;
        };
    }

    private void defineFields(final List<String> fields, final List<Integer> used) {
        for (long left = uint(); left != 0 && isWhole(); left--) {
            final String[] name = {""};
            final int[] type = {0};
            fields(part -> {
                if (part == 0) {
                    name[0] = text();
                } else {
                    type[0] = (int) integer();
                }
            });
            fields.add(name[0]);
            used.add(type[0]);
        }
    }

    private boolean isWhole() {
        valuesLeft--;
        return valuesLeft >= 0 ? whole : fail(false);
    }

    /** Reads the fields of a struct. */
    private interface FieldReader {
        void read(int field);
    }

    private void fields(final FieldReader reader) {
        int field = -1;
        for (long step = uint(); step != 0 && isWhole(); step = uint()) {
            field = (int) Math.min(Short.MAX_VALUE, field + Math.min(step & Long.MAX_VALUE, Short.MAX_VALUE));
            reader.read(field);
        }
    }

    private Object value(final int type, final int depth) {
        if (depth > MAX_DEPTH || !isWhole()) {
            return fail(null);
        }
        return switch (type) {
            case GobWriter.BOOL -> uint() != 0;
            case GobWriter.INT -> integer();
            case GobWriter.UINT -> uint();
            case GobWriter.FLOAT -> real();
            case GobWriter.BYTES -> Bytes.of(raw());
            case GobWriter.STRING -> text();
            case GobWriter.COMPLEX -> List.of(real(), real());
            case GobWriter.INTERFACE -> any(depth);
            default -> defined(types.get(type), depth);
        };
    }

    private double real() {
        return Double.longBitsToDouble(Long.reverseBytes(uint()));
    }

    private Object any(final int depth) {
        if (text().isEmpty()) {
            return "";
        }
        final int type = typeId();
        uint();
        final Type defined = types.get(type);
        if (defined == null || defined.kind != Kind.STRUCT) {
            uint();
        }
        return value(type, depth + 1);
    }

    private Object defined(final Type type, final int depth) {
        if (type == null) {
            return fail(null);
        }
        return switch (type.kind) {
            case OPAQUE -> opaque(type);
            case STRUCT -> {
                final Map<Object, Object> struct = new LinkedHashMap<>();
                fields(field -> {
                    if (field >= type.fields.size()) {
                        fail(null);
                    } else {
                        struct.put(type.fields.get(field), value(type.types.get(field), depth + 1));
                    }
                });
                yield struct;
            }
            case MAP -> {
                final Map<Object, Object> map = new LinkedHashMap<>();
                for (long left = uint(); left != 0 && isWhole() && type.types.size() == 2; left--) {
                    map.put(value(type.types.get(0), depth + 1), value(type.types.get(1), depth + 1));
                }
                yield map;
            }
            case ARRAY, SLICE -> {
                final List<Object> list = new ArrayList<>();
                for (long left = uint(); left != 0 && isWhole() && !type.types.isEmpty(); left--) {
                    list.add(value(type.types.get(0), depth + 1));
                }
                yield list;
            }
        };
    }

    /** What a type has written itself is known for times only. */
    private Object opaque(final Type type) {
        final byte[] raw = raw();
        if (!type.name.equals("Time") || raw.length < GobWriter.TIME_LENGTH) {
            return Bytes.of(raw);
        }
        final ByteBuffer time = ByteBuffer.wrap(raw, 1, raw.length - 1);
        final long seconds = time.getLong() - GobWriter.EPOCH_SECONDS;
        final int nanoseconds = time.getInt();
        final boolean isInstant = Math.abs(seconds) <= MAX_SECONDS && nanoseconds >= 0 && nanoseconds < 1_000_000_000;
        return isInstant ? Instant.ofEpochSecond(seconds, nanoseconds) : fail(null);
    }
}
