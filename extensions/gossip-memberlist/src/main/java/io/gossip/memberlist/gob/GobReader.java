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
 * Decodes Go's {@code encoding/gob} without a schema. Structs and maps become maps, slices and arrays become lists, and integers
 * become {@code Long}. It never throws, and returns null for input that is malformed, too deep or too large.
 */
final class GobReader {
    private static final int MAX_DEPTH = 32;

    /** Bounds memory, because one input byte can become a hundred on the heap. A store value counts four times, so 500,000 fit. */
    private static final int MAX_VALUES = 1 << 21;

    /** Accepts timestamps within about 2,000 years of 1970. */
    private static final long MAX_SECONDS = GobWriter.EPOCH_SECONDS;

    private static final int FIRST_USER_TYPE = 64;

    /** A type definition from the stream. */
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
    private boolean valid = true;

    private GobReader(final Bytes source) {
        bytes = source.toArray();
    }

    /** Returns the first value of the stream, or null. */
    static Object readOrNull(final Bytes source) {
        final GobReader in = new GobReader(source);
        in.uint();
        final int type = in.typeId();
        // A top-level value that is not a struct is preceded by a zero.
        final boolean isStruct = in.types.containsKey(type) && in.types.get(type).kind == Kind.STRUCT;
        if (!isStruct) {
            in.uint();
        }
        final Object value = in.value(type, 0);
        return in.valid ? value : null;
    }

    private <T> T fail(final T instead) {
        valid = false;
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

    /** Reads type definitions and message lengths up to the next value, and returns the value's type id. */
    private int typeId() {
        while (valid) {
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
        if (uint() != 0 || !valid) {
            fail(null);
            return;
        }
        types.put(-negativeId, new Type(kind, name[0], fields, used));
    }

    /** Returns the kind of a type from the field delta of its definition, or null if it is unknown. */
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
        for (long left = uint(); left != 0 && isValid(); left--) {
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

    private boolean isValid() {
        valuesLeft--;
        return valuesLeft >= 0 ? valid : fail(false);
    }

    /** Reads the fields of a struct. */
    private interface FieldReader {
        void read(int field);
    }

    private void fields(final FieldReader reader) {
        int field = -1;
        for (long step = uint(); step != 0 && isValid(); step = uint()) {
            field = (int) Math.min(Short.MAX_VALUE, field + Math.min(step & Long.MAX_VALUE, Short.MAX_VALUE));
            reader.read(field);
        }
    }

    private Object value(final int type, final int depth) {
        if (depth > MAX_DEPTH || !isValid()) {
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
                for (long left = uint(); left != 0 && isValid() && type.types.size() == 2; left--) {
                    map.put(value(type.types.get(0), depth + 1), value(type.types.get(1), depth + 1));
                }
                yield map;
            }
            case ARRAY, SLICE -> {
                final List<Object> list = new ArrayList<>();
                for (long left = uint(); left != 0 && isValid() && !type.types.isEmpty(); left--) {
                    list.add(value(type.types.get(0), depth + 1));
                }
                yield list;
            }
        };
    }

    /** Decodes a type with a custom encoding. Only {@code Time} is interpreted. */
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
