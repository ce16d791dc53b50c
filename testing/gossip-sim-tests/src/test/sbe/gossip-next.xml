<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  What a later release might speak: gossip.xml at version 3, with a field appended to every block, those in groups
  included, and a template that is not known today. For tests only.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.gossip.wire.next"
                   id="4721"
                   version="3"
                   semanticVersion="0.4"
                   description="gossip packet contents"
                   byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Identifies a message and the length of its root block">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="groupSizeEncoding" description="Dimensions of a repeating group">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16"/>
        </composite>
        <composite name="shortData" description="Up to 255 bytes: ids, hosts, keys; in one byte SBE would keep 255 for null">
            <type name="length" primitiveType="uint16" maxValue="255"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>
        <composite name="longData" description="Values">
            <type name="length" primitiveType="uint32" maxValue="16777216"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>
        <type name="u63" primitiveType="uint64" maxValue="9223372036854775807" description="The highest bit is 0"/>
        <composite name="generation" description="One start of a node">
            <type name="counter" primitiveType="uint64" maxValue="9223372036854775807"/>
            <type name="nonce" primitiveType="uint64"/>
        </composite>
    </types>

    <sbe:message name="Ping" id="1" description="Are you alive? This is what I hold">
        <field name="sequence" id="1" type="uint32" description="comes back in the ack. If its upper three bits are 011, the ack must come alone"/>
        <field name="target" id="2" type="uint64" description="keyed hash of the id that must answer; 0: any node at this address"/>
        <field name="generation" id="3" type="generation" description="of the sender"/>
        <field name="refutation" id="4" type="uint32" description="of the sender"/>
        <field name="ownVersion" id="5" type="u63" description="of the sender's own record"/>
        <field name="rootHash" id="6" type="uint64" description="of all that the sender holds. If both are equal, there is nothing to exchange"/>
        <field name="status" id="7" type="uint8" description="of the sender, as it sees itself; for display only"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
    </sbe:message>

    <sbe:message name="Ack" id="2" description="I am; this is what I hold">
        <field name="sequence" id="1" type="uint32" description="of the ping"/>
        <field name="refutation" id="2" type="uint32" description="this and the rest as in a ping"/>
        <field name="generation" id="3" type="generation"/>
        <field name="ownVersion" id="4" type="u63"/>
        <field name="rootHash" id="5" type="uint64"/>
        <field name="status" id="6" type="uint8"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
    </sbe:message>

    <sbe:message name="PingRequest" id="3" description="Ping this member for me">
        <field name="sequence" id="1" type="uint32" description="comes back in the ack or nack"/>
        <field name="budgetUs" id="2" type="uint32" description="microseconds within which the answer must come"/>
        <field name="target" id="3" type="uint64" description="keyed hash of the id to probe"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
    </sbe:message>

    <sbe:message name="Nack" id="4" description="The member that you asked about did not answer me. Before an ack: I hold your generation for DOWN">
        <field name="sequence" id="1" type="uint32" description="of the ping request, or of the ping"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
    </sbe:message>

    <sbe:message name="Member" id="5" description="What I hold of a member">
        <field name="state" id="1" type="uint8" description="gone: dead or left, and its data dropped"/>
        <field name="flags" id="2" type="uint8" description="hearsay: from an exchange of tables, so it confirms no suspicion"/>
        <field name="port" id="3" type="uint16" description="1 to 65,535"/>
        <field name="refutation" id="4" type="uint32" description="of the member"/>
        <field name="generation" id="5" type="generation" description="of the member"/>
        <field name="accuser" id="6" type="uint64" description="keyed hash of the first node that could not reach it; 0 if alive"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <data name="nodeId" id="7" type="shortData" description="of the member, 1 to 255 bytes without control characters"/>
        <data name="host" id="8" type="shortData" description="name or literal, 1 to 253 bytes without blanks, brackets, slashes or control characters. Drop a zone behind %"/>
    </sbe:message>

    <sbe:message name="Join" id="6" description="Let me in">
        <field name="attempt" id="1" type="uint32" description="comes back in the reply"/>
        <field name="refutation" id="2" type="uint32" description="of the joiner"/>
        <field name="generation" id="3" type="generation" description="of the joiner"/>
        <field name="ownVersion" id="4" type="u63" description="of the joiner's own record"/>
        <field name="port" id="5" type="uint16" description="where the joiner is reached, 1 to 65,535"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <data name="nodeId" id="6" type="shortData" description="of the joiner, as in Member"/>
        <data name="host" id="7" type="shortData" description="where the joiner is reached, as in Member"/>
        <data name="clusterId" id="8" type="shortData" description="at most 255 bytes"/>
        <data name="gossipVersion" id="9" type="shortData" description="at most 255 bytes"/>
    </sbe:message>

    <sbe:message name="JoinReply" id="7" description="You are a member, or why not">
        <field name="attempt" id="1" type="uint32" description="of the join"/>
        <field name="verdict" id="2" type="uint8" description="outbid: take a generation above the one that follows. Not reached: nobody answers at your address"/>
        <field name="generation" id="3" type="generation" description="highest one known of the joiner, or 0"/>
        <field name="ownVersion" id="4" type="u63" description="highest one known in that generation"/>
        <field name="refutation" id="5" type="uint32" description="highest one known in that generation"/>
        <field name="seenPort" id="6" type="uint16" sinceVersion="1" description="where the join came from, or 0"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <data name="seenHost" id="7" type="shortData" sinceVersion="1" description="likewise"/>
    </sbe:message>

    <sbe:message name="Sync" id="8" description="My member table follows">
        <field name="flags" id="1" type="uint8" description="reply: send me your table, too"/>
        <field name="membersHash" id="2" type="uint64" description="of the table that follows, as Member messages in this packet and the next ones. Beside an ack to an unknown node none follows"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
    </sbe:message>

    <sbe:message name="Digest" id="9" description="How far I have come with these owners">
        <field name="kind" id="1" type="uint8" description="offer: all owners of the range, compare both ways. Pull: send what I lack of these"/>
        <field name="rangeFrom" id="2" type="uint32" description="first owner prefix covered, inclusive"/>
        <field name="rangeTo" id="3" type="uint32" description="last one, inclusive"/>
        <field name="ownersHash" id="4" type="uint64"/>
        <field name="membersHash" id="5" type="uint64"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <group name="rows" id="6" dimensionType="groupSizeEncoding" description="one for most owners, by rising prefix">
            <field name="ownerPrefix" id="1" type="uint32" description="upper half of the keyed hash of the owner's id"/>
            <field name="generationTag" id="2" type="uint32" description="0: nothing is known of the owner"/>
            <field name="versionLow" id="3" type="uint32" description="lower half of the version"/>
            <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        </group>
        <group name="entries" id="7" dimensionType="groupSizeEncoding" description="one for an owner with an open stage or a shared prefix, or that is pulled">
            <field name="owner" id="1" type="uint64" description="keyed hash of its id"/>
            <field name="generation" id="2" type="generation"/>
            <field name="frontier" id="3" type="u63" description="largest version held, that of the stage when one is open"/>
            <field name="floor" id="4" type="u63" description="largest purge floor that a chunk may have without being a reset"/>
            <field name="flags" id="5" type="uint8" description="complete: send all in one chunk. Staged: a stage is open"/>
            <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        </group>
    </sbe:message>

    <sbe:message name="Chunk" id="10" description="Writes of one owner">
        <field name="owner" id="1" type="uint64" description="keyed hash of its id, never 0"/>
        <field name="flags" id="2" type="uint8" description="reset: replaces what you hold. Rumor: sent unasked, complete"/>
        <field name="generation" id="3" type="generation" description="of the owner"/>
        <field name="fromVersion" id="4" type="u63" description="exclusive"/>
        <field name="toVersion" id="5" type="u63" description="inclusive; all writes between that still count are here"/>
        <field name="targetVersion" id="6" type="u63" description="of the state it was cut from"/>
        <field name="purgeFloor" id="7" type="u63" description="tombstones up to this version are dropped"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <group name="entries" id="8" dimensionType="groupSizeEncoding" description="by rising version">
            <field name="entryVersion" id="1" type="u63" description="number of the write"/>
            <field name="kind" id="2" type="uint8" description="a tombstone has no value; a purge has no key, and a u64 as value. Pass others on as they are"/>
            <field name="extra" id="99" type="uint32" sinceVersion="3"/>
            <data name="key" id="3" type="shortData" description="at most 255 bytes"/>
            <data name="value" id="4" type="longData"/>
        </group>
    </sbe:message>

    <sbe:message name="RumorIds" id="11" description="Writes that you can ask for">
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <group name="ids" id="1" dimensionType="groupSizeEncoding">
            <field name="owner" id="1" type="uint64" description="keyed hash of its id"/>
            <field name="generationTag" id="2" type="uint32" description="as in a row of a digest"/>
            <field name="versionLow" id="3" type="uint32" description="lower half of the version"/>
            <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        </group>
    </sbe:message>

    <sbe:message name="Sketch" id="12" description="How far I have come with all owners, added up">
        <field name="rangeFrom" id="1" type="uint32" description="first owner prefix covered, inclusive"/>
        <field name="rangeTo" id="2" type="uint32" description="last one, inclusive"/>
        <field name="membersHash" id="3" type="uint64"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <group name="cells" id="4" dimensionType="groupSizeEncoding" description="in order. The first cells of a longer sketch are a shorter one">
            <field name="ownerPrefix" id="1" type="uint32" description="of all rows in the cell by xor, like the next three"/>
            <field name="generationTag" id="2" type="uint32"/>
            <field name="versionLow" id="3" type="uint32"/>
            <field name="checksum" id="4" type="uint64"/>
            <field name="rowCount" id="5" type="uint16" description="modulo 2^16"/>
            <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        </group>
    </sbe:message>

    <sbe:message name="Share" id="13" sinceVersion="1" description="Pass on the Chunk or RumorIds right behind this, in a range of members">
        <field name="rangeFrom" id="1" type="uint64" description="first keyed hash of an id covered, inclusive"/>
        <field name="rangeTo" id="2" type="uint64" description="last one, inclusive"/>
        <field name="token" id="3" type="uint32" description="random; odd if nobody in the range has answered"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
    </sbe:message>

    <sbe:message name="Taken" id="14" sinceVersion="1" description="I have these writes, or have asked for them, and pass them on">
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <group name="tokens" id="1" dimensionType="groupSizeEncoding">
            <field name="token" id="1" type="uint32" description="of the share"/>
            <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        </group>
    </sbe:message>

    <sbe:message name="Letter" id="15" sinceVersion="1" description="An application sends, asks or answers one member. Others pass it on as it is">
        <field name="kind" id="1" type="uint8"/>
        <field name="reason" id="2" type="uint8" description="why there is no answer; the value explains it"/>
        <field name="number" id="3" type="u63" description="rises with each letter of the source, over all its generations; 0 from the first releases"/>
        <field name="source" id="4" type="uint64" description="keyed hash of the id that wrote it"/>
        <field name="target" id="5" type="uint64" description="keyed hash of the id that it is for"/>
        <field name="life" id="6" type="uint32" description="short hash of the generation that is meant; 0 in replies, and from the first releases"/>
        <field name="leftMs" id="7" type="uint32" description="milliseconds that the asker still waits"/>
        <field name="spreadUs" id="8" type="uint32" description="microseconds over which answers are to be spread"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <data name="topic" id="9" type="shortData" description="empty in replies"/>
        <data name="value" id="10" type="longData" description="of kind held: u63 counter, u64 nonce and u63 version of the source's record"/>
    </sbe:message>

    <sbe:message name="Part" id="16" sinceVersion="1" description="A fragment of a packet that is too long for a datagram: a single large write, or any delta for a member that the reliable lane does not reach">
        <field name="number" id="1" type="uint32" description="of the packet that was cut"/>
        <field name="index" id="2" type="uint16" description="of the piece, from 0"/>
        <field name="count" id="3" type="uint16" description="of all pieces, 128 at most"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
        <data name="bytes" id="4" type="longData" description="1,100 at most"/>
    </sbe:message>

    <sbe:message name="ZoneShare" id="17" sinceVersion="2" description="As a Share, in a range of [places](#hashes)">
        <field name="rangeFrom" id="1" type="uint64" description="first place covered, inclusive"/>
        <field name="rangeTo" id="2" type="uint64" description="last one, inclusive"/>
        <field name="token" id="3" type="uint32" description="as in a Share"/>
        <field name="extra" id="99" type="uint32" sinceVersion="3"/>
    </sbe:message>

    <sbe:message name="Novelty" id="99" sinceVersion="3" description="Nobody of an earlier version knows what this is.">
        <field name="number" id="1" type="uint64"/>
        <data name="text" id="2" type="shortData"/>
    </sbe:message>
</sbe:messageSchema>
