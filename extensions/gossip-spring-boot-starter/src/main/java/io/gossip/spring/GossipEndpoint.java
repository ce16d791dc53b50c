package io.gossip.spring;

import io.gossip.Gossiper;
import io.gossip.InvalidValueException;
import io.gossip.LifecycleException;
import io.gossip.NodeId;
import io.gossip.QuorumStatus;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * An Actuator endpoint that removes permanently failed members. It is disabled by default, because misuse during a partition can give both
 * sides a quorum.
 */
@Endpoint(id = "gossip", defaultAccess = Access.NONE)
final class GossipEndpoint {
    private final Map<String, Gossiper> nodes;

    /** @param nodes the nodes by bean name */
    GossipEndpoint(final Map<String, Gossiper> nodes) {
        this.nodes = nodes;
    }

    /**
     * Handles {@code DELETE /actuator/gossip/ID} in an application with one node.
     *
     * @param member the id of a member that is DOWN
     * @return the resulting quorum, or status 400 with the reason; Spring would hide the message of an exception
     */
    @DeleteOperation
    WebEndpointResponse<Map<String, Object>> forget(@Selector final String member) {
        return nodes.size() == 1
                ? forget(nodes.values().iterator().next(), member)
                : refused("this application has several nodes, put a node's bean name before the member, as in "
                        + nodes.keySet().iterator().next() + "/" + member + ", nodes=" + nodes.keySet());
    }

    /**
     * Handles {@code DELETE /actuator/gossip/NODE/ID}.
     *
     * @param node the bean name of the node
     * @param member the id of a member that is DOWN
     * @return the resulting quorum, or status 400 with the reason
     */
    @DeleteOperation
    WebEndpointResponse<Map<String, Object>> forgetAt(@Selector final String node, @Selector final String member) {
        return nodes.containsKey(node)
                ? forget(nodes.get(node), member)
                : refused("this application has no such node, node=" + node + " nodes=" + nodes.keySet());
    }

    private static WebEndpointResponse<Map<String, Object>> forget(final Gossiper node, final String member) {
        try {
            return node.forget(NodeId.of(member))
                    ? new WebEndpointResponse<>(shown(node.view().quorum()))
                    : refused("there is no such member, nodeId=" + member);
        } catch (final InvalidValueException | LifecycleException e) {
            return refused(e.getMessage());
        }
    }

    private static WebEndpointResponse<Map<String, Object>> refused(final String reason) {
        return new WebEndpointResponse<>(Map.of("refused", reason), WebEndpointResponse.STATUS_BAD_REQUEST);
    }

    private static Map<String, Object> shown(final QuorumStatus quorum) {
        final Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("inQuorum", quorum.inQuorum());
        shown.put("members", quorum.members());
        shown.put("needed", quorum.needed());
        shown.put("up", quorum.up());
        return shown;
    }
}
