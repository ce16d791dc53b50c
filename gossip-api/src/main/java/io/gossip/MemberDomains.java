package io.gossip;

import io.gossip.spi.Arguments;
import io.gossip.spi.NodeOperations;
import io.gossip.spi.file.SettingLog;
import io.gossip.spi.file.TextFile;
import java.util.Map;
import java.util.TreeMap;

/** Parses and checks the setting {@link GossiperBuilder#memberDomains}. */
final class MemberDomains {
    private MemberDomains() {}

    /** Returns the domain of each id. An id may contain an equals sign, so the last one of a pair is the separator. */
    static Map<NodeId, String> parse(final String... lists) {
        final Map<NodeId, String> domains = new TreeMap<>();
        for (final String list : Arguments.notNull(lists, "memberDomains")) {
            for (final String pair : MemberNames.split(Arguments.notNull(list, "memberDomains"))) {
                add(pair, domains);
            }
        }
        return domains;
    }

    private static void add(final String pair, final Map<NodeId, String> domains) {
        final int equals = pair.lastIndexOf('=');
        if (equals <= 0 || equals == pair.length() - 1) {
            throw malformed("must be id=domain pairs separated by commas, such as a[1-3]=east,b=west", pair);
        }
        final String domain = TextFile.strip(pair.substring(equals + 1));
        Checks.utf8OrEmpty(domain, NodeUpdate.MAX_DOMAIN_LENGTH, "memberDomains");
        for (final NodeId id : MemberNames.parse(pair.substring(0, equals))) {
            final String earlier = domains.put(id, domain);
            if (earlier != null && !earlier.equals(domain)) {
                throw malformed(id + " has two domains: remove one of them", pair);
            }
        }
        if (domains.size() > MemberNames.MAX_MEMBERS) {
            throw malformed("more than " + MemberNames.MAX_MEMBERS + " members", pair);
        }
    }

    private static InvalidValueException malformed(final String fact, final String pair) {
        return new InvalidValueException(fact + ", memberDomains='" + Checks.shown(pair) + "'");
    }

    /** Rejects a second domain for this node, with which its peers would count it wrongly, and warns of the first id that is no member. */
    static void check(final NodeConfig config, final NodeOperations operations) {
        final String own = operations.memberDomains().getOrDefault(config.nodeId(), config.clusterDomain());
        if (!config.clusterDomain().isEmpty() && !own.equals(config.clusterDomain())) {
            throw malformed(
                    "this node has two domains: correct one of them (environment: GOSSIP_MEMBER_DOMAINS), clusterDomain='"
                            + config.clusterDomain() + "'",
                    config.nodeId() + "=" + own);
        }
        for (final NodeId id : operations.memberDomains().keySet()) {
            if (!operations.members().isEmpty() && !operations.members().contains(id)) {
                SettingLog.warn("memberDomains", id.value(), "this id is not among the members: check its spelling");
                return;
            }
        }
    }
}
