<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  What a later release might speak: gossip.xml at version 6, with a field appended to every block, those in groups
  included, and a template that is not known today. For tests only.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.gossip.wire.next"
                   id="4721"
                   version="7"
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

    <sbe:message name="Ping" id="1" description="Asks the target for an Ack, and summarizes the state of the sender">
        <field name="sequence" id="1" type="uint32" description="returned in the Ack. If its upper three bits are 011, the Ack must be the only message of its packet"/>
        <field name="target" id="2" type="uint64" description="keyed hash of the id that must reply; 0 means any node at this address"/>
        <field name="generation" id="3" type="generation" description="generation of the sender"/>
        <field name="refutation" id="4" type="uint32" description="refutation number of the sender"/>
        <field name="ownVersion" id="5" type="u63" description="version of the sender's own record"/>
        <field name="rootHash" id="6" type="uint64" description="hash of the sender's whole state. Nodes with equal root hashes have nothing to exchange"/>
        <field name="status" id="7" type="uint8" description="the sender's own view of its status; for display only"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
    </sbe:message>

    <sbe:message name="Ack" id="2" description="Answers a Ping, and summarizes the state of the sender">
        <field name="sequence" id="1" type="uint32" description="sequence number of the Ping"/>
        <field name="refutation" id="2" type="uint32" description="this field and the following ones are as in a Ping"/>
        <field name="generation" id="3" type="generation"/>
        <field name="ownVersion" id="4" type="u63"/>
        <field name="rootHash" id="5" type="uint64"/>
        <field name="status" id="6" type="uint8"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
    </sbe:message>

    <sbe:message name="PingRequest" id="3" description="Asks the receiver to ping another member for the sender (an indirect probe)">
        <field name="sequence" id="1" type="uint32" description="returned in the Ack or Nack"/>
        <field name="budgetUs" id="2" type="uint32" description="microseconds within which the reply must arrive"/>
        <field name="target" id="3" type="uint64" description="keyed hash of the id to probe"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
    </sbe:message>

    <sbe:message name="Nack" id="4" description="Reports that the target of a PingRequest did not reply. Ahead of an Ack, it reports that the sender regards the receiver's generation as DOWN">
        <field name="sequence" id="1" type="uint32" description="sequence number of the PingRequest or Ping"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
    </sbe:message>

    <sbe:message name="Member" id="5" description="A membership update: the sender's view of one member">
        <field name="state" id="1" type="uint8" description="member state. Gone means that the member is dead or has left, and that its data was dropped"/>
        <field name="flags" id="2" type="uint8" description="hearsay: the update comes from an exchange of member tables, so it confirms no suspicion"/>
        <field name="port" id="3" type="uint16" description="1 to 65,535"/>
        <field name="refutation" id="4" type="uint32" description="refutation number of the member"/>
        <field name="generation" id="5" type="generation" description="generation of the member"/>
        <field name="accuser" id="6" type="uint64" description="keyed hash of the first node that could not reach the member, or of the node that announces its leave with forget; 0 if it is alive or has left by itself"/>
        <field name="ageMs" id="9" type="uint32" sinceVersion="4" description="milliseconds for which the member has been dead or left, at least; 0 if that is unknown. It stops at 2^32 - 2"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <data name="nodeId" id="7" type="shortData" description="id of the member, 1 to 255 bytes without control characters"/>
        <data name="host" id="8" type="shortData" description="name or IP address, 1 to 253 bytes without blanks, brackets, slashes or control characters. The receiver drops an IPv6 zone after %"/>
    </sbe:message>

    <sbe:message name="Join" id="6" description="Asks to join the cluster">
        <field name="attempt" id="1" type="uint32" description="returned in the JoinReply"/>
        <field name="refutation" id="2" type="uint32" description="refutation number of the joiner"/>
        <field name="generation" id="3" type="generation" description="generation of the joiner"/>
        <field name="ownVersion" id="4" type="u63" description="version of the joiner's own record"/>
        <field name="port" id="5" type="uint16" description="advertised port of the joiner, 1 to 65,535"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <data name="nodeId" id="6" type="shortData" description="id of the joiner, as in Member"/>
        <data name="host" id="7" type="shortData" description="advertised host of the joiner, as in Member"/>
        <data name="clusterId" id="8" type="shortData" description="at most 255 bytes"/>
        <data name="gossipVersion" id="9" type="shortData" description="at most 255 bytes"/>
    </sbe:message>

    <sbe:message name="JoinReply" id="7" description="Accepts or refuses a Join">
        <field name="attempt" id="1" type="uint32" description="attempt number of the Join"/>
        <field name="verdict" id="2" type="uint8" description="outbid: the joiner must take a generation above the one that follows. Not reached: its advertised address does not reply"/>
        <field name="generation" id="3" type="generation" description="highest known generation of the joiner, or 0"/>
        <field name="ownVersion" id="4" type="u63" description="highest known version in that generation"/>
        <field name="refutation" id="5" type="uint32" description="highest known refutation number in that generation"/>
        <field name="seenPort" id="6" type="uint16" sinceVersion="1" description="source port of the Join, or 0"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <data name="seenHost" id="7" type="shortData" sinceVersion="1" description="source host of the Join"/>
    </sbe:message>

    <sbe:message name="Sync" id="8" description="On the reliable lane, ends the sender's member table, which precedes it as Member messages in this packet and earlier ones. In a datagram, it only requests the receiver's table">
        <field name="flags" id="1" type="uint8" description="reply: the receiver is asked to send its own table"/>
        <field name="membersHash" id="2" type="uint64" description="members hash of the sender"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
    </sbe:message>

    <sbe:message name="Digest" id="9" description="Lists the sender's version of each owner's record">
        <field name="kind" id="1" type="uint8" description="offer: lists all owners of the range, to be compared in both directions. Pull: requests what the sender lacks of the listed owners"/>
        <field name="rangeFrom" id="2" type="uint32" description="first owner prefix covered, inclusive"/>
        <field name="rangeTo" id="3" type="uint32" description="last owner prefix covered, inclusive"/>
        <field name="ownersHash" id="4" type="uint64"/>
        <field name="membersHash" id="5" type="uint64"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <group name="rows" id="6" dimensionType="groupSizeEncoding" description="the short form, used for most owners, in ascending order of prefix">
            <field name="ownerPrefix" id="1" type="uint32" description="upper half of the keyed hash of the owner's id"/>
            <field name="generationTag" id="2" type="uint32" description="tag of the generation; 0 if nothing is known of the owner"/>
            <field name="versionLow" id="3" type="uint32" description="lower half of the version"/>
            <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        </group>
        <group name="entries" id="7" dimensionType="groupSizeEncoding" description="the exact form, for an owner that has an open stage, shares its prefix, or is pulled">
            <field name="owner" id="1" type="uint64" description="keyed hash of the owner's id"/>
            <field name="generation" id="2" type="generation"/>
            <field name="frontier" id="3" type="u63" description="highest version held, or that of the stage if one is open"/>
            <field name="floor" id="4" type="u63" description="highest purge floor that a chunk may have without being a reset"/>
            <field name="flags" id="5" type="uint8" description="complete: requests the whole delta in one chunk. Staged: a stage is open"/>
            <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        </group>
    </sbe:message>

    <sbe:message name="Chunk" id="10" description="Carries a range of one owner's writes">
        <field name="owner" id="1" type="uint64" description="keyed hash of the owner's id, never 0"/>
        <field name="flags" id="2" type="uint8" description="reset: replaces the receiver's copy. Rumor: is complete, and was sent without a request"/>
        <field name="generation" id="3" type="generation" description="generation of the owner"/>
        <field name="fromVersion" id="4" type="u63" description="start of the range, exclusive"/>
        <field name="toVersion" id="5" type="u63" description="end of the range, inclusive. The chunk holds every write of the range that is still current"/>
        <field name="targetVersion" id="6" type="u63" description="the sender's version of the record"/>
        <field name="purgeFloor" id="7" type="u63" description="tombstones up to this version are dropped"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <group name="entries" id="8" dimensionType="groupSizeEncoding" description="in ascending order of version">
            <field name="entryVersion" id="1" type="u63" description="version of the write"/>
            <field name="kind" id="2" type="uint8" description="a tombstone has no value. A purge has no key, and a u64 as its value. Other kinds are forwarded unchanged"/>
            <field name="extra" id="99" type="uint32" sinceVersion="7"/>
            <data name="key" id="3" type="shortData" description="at most 255 bytes"/>
            <data name="value" id="4" type="longData"/>
        </group>
    </sbe:message>

    <sbe:message name="RumorIds" id="11" description="Announces writes that the receiver can request">
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <group name="ids" id="1" dimensionType="groupSizeEncoding">
            <field name="owner" id="1" type="uint64" description="keyed hash of the owner's id"/>
            <field name="generationTag" id="2" type="uint32" description="as in a row of a digest"/>
            <field name="versionLow" id="3" type="uint32" description="lower half of the version"/>
            <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        </group>
    </sbe:message>

    <sbe:message name="Sketch" id="12" description="Sums the digest rows of all owners in a range into a few cells">
        <field name="rangeFrom" id="1" type="uint32" description="first owner prefix covered, inclusive"/>
        <field name="rangeTo" id="2" type="uint32" description="last owner prefix covered, inclusive"/>
        <field name="membersHash" id="3" type="uint64"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <group name="cells" id="4" dimensionType="groupSizeEncoding" description="in order. The first cells of a longer sketch form a shorter sketch">
            <field name="ownerPrefix" id="1" type="uint32" description="xor over all rows in the cell, like the next three fields"/>
            <field name="generationTag" id="2" type="uint32"/>
            <field name="versionLow" id="3" type="uint32"/>
            <field name="checksum" id="4" type="uint64"/>
            <field name="rowCount" id="5" type="uint16" description="number of rows in the cell, modulo 2^16"/>
            <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        </group>
    </sbe:message>

    <sbe:message name="Share" id="13" sinceVersion="1" description="A broadcast: asks the receiver to forward the next Chunk or RumorIds of the packet to a range of members">
        <field name="rangeFrom" id="1" type="uint64" description="first keyed hash of an id covered, inclusive"/>
        <field name="rangeTo" id="2" type="uint64" description="last keyed hash covered, inclusive"/>
        <field name="token" id="3" type="uint32" description="returned in the Taken. It is odd if the receiver is outside the range, because no member of the range has acknowledged the broadcast"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
    </sbe:message>

    <sbe:message name="Taken" id="14" sinceVersion="1" description="Acknowledges broadcasts: the sender has the writes or has requested them, and forwards them">
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <group name="tokens" id="1" dimensionType="groupSizeEncoding">
            <field name="token" id="1" type="uint32" description="token of the Share or ZoneShare"/>
            <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        </group>
    </sbe:message>

    <sbe:message name="Letter" id="15" sinceVersion="1" description="An application message, request or reply for one member. Other members relay it unchanged">
        <field name="kind" id="1" type="uint8"/>
        <field name="reason" id="2" type="uint8" description="why a request has no answer; the value gives details. In a receipt, 1 if the letter came directly, and 2 if it was relayed. In a request or an answer, 1 is a rate warning"/>
        <field name="number" id="3" type="u63" description="rises with each message and request of the source, over all its generations. A reply repeats it. Schema version 1 has 0 in one-way messages"/>
        <field name="source" id="4" type="uint64" description="keyed hash of the id of its author"/>
        <field name="target" id="5" type="uint64" description="keyed hash of the id of its recipient"/>
        <field name="life" id="6" type="uint32" description="generation tag of the recipient; 0 in replies, in the kinds from leaving on, and in the one-way messages of schema version 1"/>
        <field name="leftMs" id="7" type="uint32" description="milliseconds for which the requester will still wait. In a response, 1 asks for a receipt. In the receipt of a request, 1 is a rate warning"/>
        <field name="spreadUs" id="8" type="uint32" description="microseconds over which the replies are to be spread"/>
        <field name="session" id="11" type="uint32" sinceVersion="5" description="random for each process of the requester; 0 if unknown. A reply repeats it"/>
        <field name="answeredOffset" id="12" type="uint32" sinceVersion="5" description="the requester has the response to the request whose number is lower by this much; 0 for none"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <data name="topic" id="9" type="shortData" description="at most 64 bytes; empty in replies"/>
        <data name="value" id="10" type="longData" description="for the kind held: u63 counter, u64 nonce and u63 version of the source's record"/>
    </sbe:message>

    <sbe:message name="Part" id="16" sinceVersion="1" description="A fragment of a packet that is too long for a datagram: a single large write, or any delta, letter or member table for a member that the reliable lane does not reach">
        <field name="number" id="1" type="uint32" description="identifies the fragmented packet"/>
        <field name="index" id="2" type="uint16" description="position of the fragment, from 0 and below count"/>
        <field name="count" id="3" type="uint16" description="number of fragments, at most 128"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <data name="bytes" id="4" type="longData" description="at most 1,100 bytes"/>
    </sbe:message>

    <sbe:message name="ZoneShare" id="17" sinceVersion="2" description="A broadcast like Share, for a range of [ring positions](#hashes)">
        <field name="rangeFrom" id="1" type="uint64" description="first position covered, inclusive"/>
        <field name="rangeTo" id="2" type="uint64" description="last position covered, inclusive"/>
        <field name="token" id="3" type="uint32" description="as in a Share"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
    </sbe:message>

    <sbe:message name="Declaration" id="18" sinceVersion="3" description="The sender's failure domain, and a summary of the declared members of which it needs a majority">
        <field name="flags" id="1" type="uint8" description="reply: the receiver is asked to send its own Declaration"/>
        <field name="refutation" id="2" type="uint32" description="refutation number of the sender, which it raises when its domain changes"/>
        <field name="generation" id="3" type="generation" description="generation of the sender"/>
        <field name="size" id="4" type="uint32" description="number of those members, below 2^31; 0 if there is nothing to compare, as in OPEN membership"/>
        <field name="sum" id="5" type="uint64" description="sum of the keyed hashes of their ids, modulo 2^64"/>
        <field name="sumOfSquares" id="6" type="uint64" description="the same for the squares of the hashes"/>
        <field name="sumOfCubes" id="7" type="uint64" description="the same for their cubes"/>
        <field name="extra" id="99" type="uint32" sinceVersion="7"/>
        <data name="domain" id="8" type="shortData" description="failure domain of the sender, at most 255 bytes without control characters"/>
    </sbe:message>

    <sbe:message name="Novelty" id="99" sinceVersion="7" description="Nobody of an earlier version knows what this is.">
        <field name="number" id="1" type="uint64"/>
        <data name="text" id="2" type="shortData"/>
    </sbe:message>
</sbe:messageSchema>
