package io.gossip.memberlist.gob;

import java.util.LinkedHashMap;
import java.util.Map;

/** The gob type definitions of the Go library, with the type ids that it uses. */
final class GoTypes {
    static final int META = 65;
    static final int TIME = 66;
    static final int RECORD = 67;
    static final int VALUES = 68;
    static final int RECORDS = 69;

    private GoTypes() {}

    static GobWriter defineMeta() {
        final Map<String, Integer> fields = new LinkedHashMap<>();
        fields.put("ClusterId", GobWriter.STRING);
        fields.put("GossipVersion", GobWriter.STRING);
        fields.put("Id", GobWriter.STRING);
        fields.put("GenNumber", GobWriter.UINT);
        fields.put("LastUpdateTs", TIME);
        return new GobWriter().defineStruct(META, "NodeMetaInfo", fields).defineOpaque(TIME, "Time");
    }

    static GobWriter defineRecords() {
        final Map<String, Integer> fields = new LinkedHashMap<>();
        fields.put("Id", GobWriter.STRING);
        fields.put("GenNumber", GobWriter.UINT);
        fields.put("LastUpdateTs", TIME);
        fields.put("WaitForGenUpdateTs", TIME);
        fields.put("Status", GobWriter.UINT);
        fields.put("Value", VALUES);
        fields.put("QuorumMember", GobWriter.BOOL);
        fields.put("ClusterDomain", GobWriter.STRING);
        fields.put("Addr", GobWriter.STRING);
        return new GobWriter()
                .defineMap(RECORDS, "NodeInfoMap", GobWriter.STRING, RECORD)
                .defineStruct(RECORD, "", fields)
                .defineOpaque(TIME, "Time")
                .defineMap(VALUES, "StoreMap", GobWriter.STRING, GobWriter.INTERFACE);
    }
}
