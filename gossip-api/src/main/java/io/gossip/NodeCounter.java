package io.gossip;

import io.gossip.spi.Arguments;
import io.gossip.spi.LabelledCounters;

/**
 * All that a node counts, its transport apart. The unit is in the label where it is not a number of events: bytes, or ns for
 * nanoseconds. Numbers and labels stay as they are from version to version; what is added gets a number of its own. The texts are
 * also those of docs/monitoring.md: first what is counted, then what to do when it rises.
 */
public enum NodeCounter implements LabelledCounters.Labelled {
    /** Packets and bytes passed to the transport on each lane. The byte counts include packet headers. */
    PACKETS_SENT(1, "packets sent, best effort"),
    /** The same on the reliable lane. */
    MESSAGES_SENT(2, "packets sent, reliable"),
    /** The same in bytes. */
    PACKET_BYTES_SENT(3, "bytes sent, best effort"),
    /** The same in bytes, on the reliable lane. */
    MESSAGE_BYTES_SENT(4, "bytes sent, reliable"),
    /**
     * Sends that the transport rejected because of back-pressure, an unreachable peer or a closed socket. The protocol retries, and
     * the transport's counters show the cause.
     */
    PACKET_SENDS_FAILED(5, "sends failed, best effort"),
    /** The same on the reliable lane. */
    MESSAGE_SENDS_FAILED(6, "sends failed, reliable"),
    /**
     * Sends delayed by the rate limit. This is normal during a burst or a join. If it rises constantly, raise {@code maxByteBudget} or
     * write less.
     */
    PACKETS_WITHHELD(7, "sends withheld by the byte budget, best effort"),
    /** The same on the reliable lane. */
    MESSAGES_WITHHELD(8, "sends withheld by the byte budget, reliable"),

    /** Received packets that were decoded completely. */
    PACKETS_ACCEPTED(11, "packets accepted"),
    /** Packets that another program sent to this port. They are dropped and do no harm. */
    PACKETS_TOO_SHORT(12, "packets shorter than a header"),
    /** The same, long enough for a header. */
    PACKETS_BAD_MAGIC(13, "packets of another protocol"),
    /** Packets from a release with an incompatible wire format. Upgrade the sender. */
    PACKETS_BAD_VERSION(14, "packets of another wire version"),
    /** Packets that are encrypted although this node has no keys, or that use a feature of a newer release. */
    PACKETS_BAD_FLAGS(15, "packets with an unknown header flag"),
    /** Packets with a wrong checksum, caused by faulty hardware or forgery. */
    PACKETS_BAD_CRC(16, "packets damaged on their way"),
    /** Packets from nodes with a different {@code clusterId} or {@code gossipVersion}. Correct the seeds of those nodes. */
    PACKETS_OTHER_CLUSTER(17, "packets of another cluster"),
    /** Packets that violate the wire format. Unless they are forged, this is a bug that you should report. */
    PACKETS_MALFORMED(18, "packets with a malformed message"),
    /** Decoded messages passed to the protocol. */
    MESSAGES_DISPATCHED(19, "messages dispatched"),
    /** Messages of a newer release that this node skipped. They do no harm. */
    MESSAGES_UNKNOWN_TEMPLATE(20, "messages skipped, unknown template"),
    /** The same, of another schema. */
    MESSAGES_FOREIGN_SCHEMA(21, "messages skipped, other schema"),
    /** The same, with a state, verdict or kind that is not known here. */
    MESSAGES_UNKNOWN_CODE(22, "messages skipped, unknown code"),
    /** Messages that violate the wire format. Their packet is counted as malformed too. */
    MESSAGES_MALFORMED(23, "messages malformed"),
    /** Stale packets that queued up while this process was paused for a long time or was not part of a cluster. */
    PACKETS_DISCARDED(24, "packets discarded unread"),
    /** Messages skipped because their type may occur only once in a packet. This indicates forgery. */
    MESSAGES_REPEATED(25, "messages passed over, repeated"),

    /**
     * Membership updates refused because the generation is implausible or the member table is full. If the cluster is smaller than
     * {@code maxOwners}, they may be forged.
     */
    CLAIMS_REFUSED(31, "claims of members refused"),
    /** Undeclared nodes refused because {@code maxUndeclaredOwners} was reached. Declare them if they belong to the cluster. */
    UNDECLARED_REFUSED(32, "undeclared members refused"),
    /**
     * Join requests to seeds, declared addresses and failed members. Many repeats mean that an address is dead: find it in
     * {@code JoinResult.retrying()} and remove it.
     */
    JOINS_SENT(33, "joins sent"),
    /** The same, but for the first to each address. */
    JOINS_REPEATED(34, "joins sent again"),
    /** Joins refused by a peer or by this node. Compare {@code clusterId}, {@code gossipVersion} and {@code maxOwners} on both nodes. */
    JOINS_DENIED(35, "joins refused by others"),
    /** The same, refused here. */
    JOINERS_REFUSED(36, "joiners refused"),
    /** Replies to unknown peers that were suppressed by a rate limit. This is harmless when many nodes start together. */
    STRANGERS_UNANSWERED(37, "strangers not answered"),
    /** Members that joined for the first time, came back, or restarted. */
    MEMBERS_JOINED(38, "members joined"),
    /** Members that left gracefully or were removed with {@code forget}. */
    MEMBERS_LEFT(39, "members left"),
    /** Members declared dead because they crashed, paused or became unreachable. */
    MEMBERS_FAILED(40, "members failed"),

    /** Probes that the failure detector started. */
    PROBES(41, "probes"),
    /**
     * Probes without a timely direct answer, which were repeated through other members. Packets are being lost, or
     * {@code probeTimeout} is too short for the {@code link} shown in {@code view()}.
     */
    PROBES_INDIRECT(42, "probes that needed help"),
    /** Indirect probes that other members could not complete either. The fault lies with the target or its link, not with this node. */
    NACKS(43, "probes that helpers failed at, too"),
    /** Probes without any direct or indirect answer. Each makes this node suspect the target. */
    PROBES_FAILED(44, "probes failed"),
    /**
     * Answers that arrived after the next probe had begun. {@code probeTimeout} and {@code probeInterval} are too short for the
     * slowest members.
     */
    ACKS_LATE(45, "answers to probes too late"),
    /** Pings that were retransmitted, and pings that were given up. Unanswered probes count as {@code probes failed} instead. */
    PINGS_REPEATED(46, "pings sent again"),
    /** The same, given up. */
    PINGS_UNANSWERED(47, "pings not answered"),

    /**
     * Suspicions of other members, and their outcomes. A refuted suspicion was a false positive: the member is slow, or the intervals
     * are too short for it.
     */
    SUSPICIONS(51, "suspicions begun"),
    /** The same, ended by the member itself: by a newer incarnation or a good-bye. */
    SUSPICIONS_REFUTED(52, "suspicions refuted"),
    /** The same, ended with the member dead. */
    SUSPICIONS_CONFIRMED(53, "suspicions confirmed"),
    /** The duration of suspicions. Values near the maximum mean that few other nodes can confirm them. */
    SUSPICION_MEDIAN(54, "suspicions, median, ns", Kind.GAUGE),
    /** The same of 99 %. */
    SUSPICION_P99(55, "suspicions, 99 %, ns", Kind.GAUGE),
    /** The same of the longest. */
    SUSPICION_LONGEST(56, "suspicions, longest, ns", Kind.GAUGE),
    /** Times that this node refuted a report that it is suspect or dead. It is slow or hard to reach: check {@code duty cycle stalls}. */
    REFUTATIONS(57, "suspicions of this node refuted"),
    /**
     * Times that this node took a new generation because the cluster knew a later one for its id. A conflict means that another
     * process uses the same id.
     */
    OUTBIDS(58, "lives outbid"),
    /** The same, in vain: another process has the id. */
    CONFLICTS(59, "identity conflicts"),

    /** Received parts of records that this node already had. Some redundancy is normal. */
    CHUNKS_KNOWN(61, "chunks with nothing new"),
    /**
     * Parts of records that were damaged, exceeded a store limit, or were ahead of their owner's version. Check that all nodes have
     * the same {@code StoreLimits} and that {@code maxMemory} is not exhausted.
     */
    CHUNKS_REFUSED(62, "chunks refused"),
    /** Parts of records whose owner is not a member on this node. This is harmless after members were removed. */
    CHUNKS_NOT_HELD(63, "chunks of nodes not held"),
    /**
     * Requests for records of which a peer has a newer version. Repeats mean packet loss, or that the peer has reached its rate limit.
     */
    PULLS(64, "records asked for"),
    /** The same, asked for again. */
    PULLS_REPEATED(65, "records asked for again"),
    /** Writes that this node learned of before it received them, because packets were lost or delayed. */
    LATE_PUBLISHES(66, "publishes late"),
    /**
     * The convergence lag: the time from learning of a newer version of a record until a newer version is readable here. If it grows,
     * check the withheld sends.
     */
    LAG_MEDIAN(67, "publishes late, median, ns", Kind.GAUGE),
    /** The same of 99 %. */
    LAG_P99(68, "publishes late, 99 %, ns", Kind.GAUGE),
    /** The same of the longest. */
    LAG_LONGEST(69, "publishes late, longest, ns", Kind.GAUGE),
    /** Values that the key's codec could not decode. Nodes probably use different codecs for the same key. */
    VALUES_UNDECODED(70, "values that did not decode"),
    /**
     * Anti-entropy comparisons in clusters of more than 100 nodes. Unsolved sketches are normal during bursts and joins, and when many
     * nodes write constantly.
     */
    SKETCHES_SOLVED(71, "sketches solved"),
    /** The same, in vain: more differs than a sketch has room for. */
    SKETCHES_UNSOLVED(72, "sketches not solved"),
    /**
     * Broadcasts that were retransmitted for lack of an acknowledgement, and those that were given up. Packets are being lost, or
     * members are paused or dead. Anti-entropy delivers the write later.
     */
    SHARES_REPEATED(73, "writes handed on again"),
    /** The same, given up. */
    SHARES_ABANDONED(74, "writes handed on in vain"),

    /**
     * Times that the protocol thread ran more than {@code probeTimeoutFloor} late, and by how much. Look for garbage collections, CPU
     * starvation, a frozen machine, or your own code on that thread.
     */
    STALLS(81, "duty cycle stalls"),
    /** The same, how late it was in all. */
    STALLED_NS(82, "duty cycle stalls, total, ns"),
    /** The same, the longest one. */
    STALL_LONGEST(83, "duty cycle stalls, longest, ns", Kind.GAUGE),
    /** Lifeguard's local health score, from 0 (healthy) to 8. If it is high, check {@code duty cycle stalls}. */
    LOCAL_HEALTH(84, "local health score", Kind.GAUGE),
    /** Iterations of the protocol loop that threw, because of a bug or a quorum provider that throws. The first exception is logged. */
    CYCLES_FAILED(85, "duty cycles failed"),

    /** Events that were replaced by a {@code Resync} because a listener was too slow. Speed it up or raise {@code listenerCapacity}. */
    LISTENER_EVENTS_DROPPED(91, "listener events dropped"),
    /** Exceptions thrown by listeners. The first of each listener is logged. */
    LISTENER_FAILURES(92, "listener failures"),
    /** Deliveries that the executor rejected. Each is retried until it is accepted or the executor is shut down. */
    LISTENERS_REJECTED(93, "listener executors that refused"),
    /**
     * Failures to open the transport at the start or when the failure domain became active. The port is in use, or the address does
     * not belong to this machine.
     */
    TRANSPORT_OPENS_FAILED(94, "transport opens failed"),
    /**
     * Writes to the {@code durableDirectory}, failed writes, and rewrites of whole files. After failures, check the free space and the
     * permissions.
     */
    JOURNAL_WRITES(95, "journal writes"),
    /** The same, which the disk did not take. */
    JOURNAL_FAILURES(96, "journal failures"),
    /** The same, making files anew. */
    JOURNAL_REWRITES(97, "journal rewrites"),

    /** Events that this node published. */
    EVENTS_PUBLISHED(130, "events published"),
    /** Events that local listeners received or missed. Events are missed when a listener is slow or this node was away for long. */
    EVENTS_HEARD(131, "events heard"),
    /** The same, which they missed. */
    EVENTS_MISSED(132, "events missed"),
    /**
     * One-way messages sent with {@code tell}, and those dropped because the member is unknown or a queue is full. A listener may be
     * slow.
     */
    MESSAGES_TOLD(133, "messages told"),
    /** The same, dropped by this node as their sender or receiver. */
    MESSAGES_DROPPED(134, "messages dropped"),
    /** Requests that this node sent, retransmitted, and gave up. Retransmissions mean packet loss or slow answers. */
    QUESTIONS_ASKED(135, "questions asked"),
    /** The same, asked again. */
    QUESTIONS_REPEATED(136, "questions asked again"),
    /** The same, which ended without an answer. */
    QUESTIONS_UNANSWERED(137, "questions without answer"),
    /** Requests that this node accepted or refused. It refuses a request if no handler is registered or too many are queued. */
    QUESTIONS_HEARD(138, "questions heard"),
    /** The same, refused. */
    QUESTIONS_REFUSED(139, "questions refused"),
    /** Messages relayed between two members that cannot reach each other directly. Some link works in one direction only. */
    MESSAGES_FORWARDED(140, "messages forwarded"),

    /** The status of this node, as its code in {@link NodeStatus}. */
    OWN_STATUS(101, "own status", Kind.GAUGE),
    /** The quorum as {@code view()} reports it. {@code quorum held} is 1 while the quorum holds, and 0 otherwise. */
    QUORUM_HELD(102, "quorum held", Kind.GAUGE),
    /** The same: how many nodes it is taken of. */
    QUORUM_MEMBERS(103, "quorum members", Kind.GAUGE),
    /** The same: how many of them must be up. */
    QUORUM_NEEDED(104, "quorum members needed", Kind.GAUGE),
    /** The same: how many of them are up. */
    QUORUM_UP(105, "quorum members up", Kind.GAUGE),

    /** Packets dropped because this node lacks their key. The sender has an old key file or is not part of the cluster. */
    PACKETS_UNKNOWN_KEY(111, "packets under an unknown key"),
    /** Encrypted packets that failed authentication because they were forged or damaged. This should stay 0. */
    PACKETS_WRONG_TAG(112, "packets with a wrong tag"),
    /** Unencrypted packets that were dropped. The sender has no key file or is not part of the cluster. */
    PACKETS_NOT_SEALED(113, "packets without envelope refused"),
    /**
     * Encrypted packets that were duplicates, far too old, or meant for another node. A fast rise means a replay attack or a network
     * that duplicates packets.
     */
    PACKETS_SEEN_BEFORE(114, "packets seen before"),
    /**
     * Packets held until their sender proves that they are not replayed, and those dropped meanwhile. A rise in a stable cluster
     * indicates a replay attack.
     */
    PACKETS_HELD(115, "packets held"),
    /** The same, dropped: too many, or too old. */
    PACKETS_HELD_DROPPED(116, "held packets dropped"),
    /**
     * Packets encrypted with an older key because the receiver is not known to have the newest. This should stop rising after a key
     * rotation.
     */
    SENT_UNDER_OLDER_KEY(117, "packets sent under an older key"),
    /** Times that the key file was unreadable or invalid. {@code health()} gives the reason. */
    KEY_FILES_REFUSED(118, "key files refused"),
    /** Packets from outside {@code allowedNetworks}. If the sender belongs to the cluster, add its network. */
    PACKETS_FROM_ELSEWHERE(119, "packets from other networks refused"),
    /** Nodes refused because the {@code joinerCheck} rejected them or threw. */
    JOINERS_VETOED(120, "joiners refused by the application"),
    /** The time since this node learned of the oldest write of a present member that it still lacks. It is 0 when all replicas are current. */
    LAG_CURRENT(141, "replica lag, ns", Kind.GAUGE),
    /** Pauses of this process during which a peer declared it DOWN. Shorten the pauses, or raise {@code toleratedPause} on all nodes. */
    DOWN_DURING_PAUSE(150, "declared down during a pause"),
    /** Requests and answers that waited because their path was congested or silent. Send less, or give the path more bandwidth. */
    WAITS_FOR_PATH(151, "messages that waited for the path"),
    /** Requests and answers that waited because a member had many requests open or was behind. Speed up its handlers. */
    WAITS_FOR_PEER(152, "messages that waited for the peer"),
    /** Requests and answers that waited for {@code bytesPerSecond}. By default that happens while a load rises, or through a relay. */
    WAITS_FOR_RATE(153, "messages that waited for the rate");

    private enum Kind {
        TOTAL,
        GAUGE
    }

    private final int id;
    private final String label;
    private final Kind kind;

    NodeCounter(final int id, final String label) {
        this(id, label, Kind.TOTAL);
    }

    NodeCounter(final int id, final String label, final Kind kind) {
        this.id = id;
        this.label = label;
        this.kind = kind;
    }

    /** {@return its number, from 1 to 999: the type id in a counters file} */
    public int id() {
        return id;
    }

    @Override
    public String label() {
        return label;
    }

    /** {@return whether it says how something is, and may fall; others only rise} */
    public boolean isGauge() {
        return kind == Kind.GAUGE;
    }

    /**
     * {@return the counter of that label, null when there is none}
     *
     * @throws InvalidValueException when the label is null
     */
    public static NodeCounter of(final String label) {
        Arguments.notNull(label, "label");
        for (final NodeCounter counter : values()) {
            if (counter.label.equals(label)) {
                return counter;
            }
        }
        return null;
    }
}
