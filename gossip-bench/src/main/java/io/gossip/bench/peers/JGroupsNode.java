package io.gossip.bench.peers;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.blocks.MessageDispatcher;
import org.jgroups.blocks.RequestHandler;
import org.jgroups.blocks.RequestOptions;

/** A JGroups channel with the stack {@code udp.xml}. It finds the others by IP multicast, so its seed is the cluster's name. */
final class JGroupsNode implements PeerNode {
    private final JChannel channel;
    private final MessageDispatcher dispatcher;
    private final Listener listener;
    private final Map<String, Address> addresses = new HashMap<>();

    JGroupsNode(final String name, final String seed, final Listener listener) throws Exception {
        this.listener = listener;
        channel = new JChannel("udp.xml").name(name);
        final Inbox inbox = new Inbox(listener);
        dispatcher = new MessageDispatcher(channel, inbox).setReceiver(inbox);
        channel.connect(
                seed.equals(NO_SEED) ? "peers-" + ProcessHandle.current().pid() : seed);
    }

    @Override
    public String seed() {
        return channel.clusterName();
    }

    @Override
    public void broadcast(final String text) throws Exception {
        dispatcher.castMessage(null, new ObjectMessage(null, text), RequestOptions.ASYNC());
    }

    @Override
    public void request(final String target, final String text) throws Exception {
        final Address address = addresses.computeIfAbsent(target, this::addressOf);
        final CompletionStage<String> response =
                dispatcher.sendMessageWithFuture(new ObjectMessage(address, text), RequestOptions.SYNC());
        response.thenAccept(echo -> listener.onEvent(Event.RECEIVED, echo));
    }

    private Address addressOf(final String name) {
        return channel.getView().getMembers().stream()
                .filter(member -> member.toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static final class Inbox implements Receiver, RequestHandler {
        private final Listener listener;
        private final Set<String> members = new HashSet<>();

        Inbox(final Listener listener) {
            this.listener = listener;
        }

        @Override
        public Object handle(final Message message) {
            final String text = message.getObject();
            if (message.getDest() == null) {
                listener.onEvent(Event.RECEIVED, text);
            }
            return text;
        }

        /** JGroups delivers views one at a time. */
        @Override
        public void viewAccepted(final View view) {
            final Set<String> now =
                    view.getMembers().stream().map(Object::toString).collect(Collectors.toSet());
            members.stream().filter(name -> !now.contains(name)).forEach(name -> listener.onEvent(Event.FAILED, name));
            now.stream().filter(members::add).forEach(name -> listener.onEvent(Event.JOINED, name));
            members.retainAll(now);
        }
    }
}
