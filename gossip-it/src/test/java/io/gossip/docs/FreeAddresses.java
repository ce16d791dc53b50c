package io.gossip.docs;

import io.gossip.jqwik.FreePorts;
import java.util.HashMap;
import java.util.Map;

/** Stand for the addresses of a page: ports of this machine that are free, the same port for the same address. */
final class FreeAddresses {
    private final Map<String, String> addresses = new HashMap<>();

    String of(final String address) {
        return addresses.computeIfAbsent(address, any -> "127.0.0.1:" + FreePorts.next());
    }
}
