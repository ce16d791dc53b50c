package io.gossip;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Map;

/**
 * A value that Jackson serializes to JSON without configuration. With other libraries, serialize the result of {@link #toMap}. The fields
 * have the names and order of the record's components, and are stable across versions. An event starts with its kind, in the field {@code
 * event}.
 */
public interface PlainData {
    /**
     * Converts this value to strings, numbers, booleans, byte arrays, lists and maps. Ids become strings, times and durations use ISO
     * 8601, and absent values become null. Values of application types are not converted.
     *
     * @return a new map
     */
    @JsonValue
    default Map<String, Object> toMap() {
        return RecordMapper.ofRecord(this);
    }
}
