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
 * Lets an operator forget members that are gone for good. Off unless the application gives access: whoever may call this can have two
 * halves of a cluster that do not see each other both believe in a majority.
 */
@Endpoint(id = "gossip", defaultAccess = Access.NONE)
final class GossipEndpoint {
    private final Map<String, Gossiper> nodes;

    /** @param nodes by the names of their beans */
    GossipEndpoint(final Map<String, Gossiper> nodes) {
        this.nodes = nodes;
    }

    /**
     * {@code DELETE /actuator/gossip/ID}, where the application has one node.
     *
     * @param member id of one that is DOWN
     * @return how the quorum stands without it, or with status 400 why that cannot be: Spring keeps the message of an exception to itself
     */
    @DeleteOperation
    WebEndpointResponse<Map<String, Object>> forget(@Selector final String member) {
        return nodes.size() == 1
                ? forget(nodes.values().iterator().next(), member)
                : refused("this application has several nodes, put one of them before the member, as in "
                        + nodes.keySet().iterator().next() + "/" + member + ", nodes=" + nodes.keySet());
    }

    /**
     * {@code DELETE /actuator/gossip/NODE/ID}.
     *
     * @param node name of the bean
     * @param member as above
     * @return as above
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
