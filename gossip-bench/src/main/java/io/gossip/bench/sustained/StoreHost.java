package io.gossip.bench.sustained;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** A child process with all nodes of one store. For each input line {@code RATE MILLIS}, it runs that load and prints the result as JSON. */
final class StoreHost {
    private StoreHost() {}

    /** Takes the name of a {@link StoreKind}, the number of nodes, and the number of writing threads per node. */
    public static void main(final String[] arguments) {
        final int nodes = Integer.parseInt(arguments[1]);
        final ObjectMapper json = new ObjectMapper();
        try (ReplicatedStore store = StoreKind.valueOf(arguments[0]).start(nodes);
                LoadGenerator load = new LoadGenerator(store, nodes, Integer.parseInt(arguments[2]))) {
            load.drain();
            final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                final String[] words = line.split(" ", -1);
                final LoadGenerator.Result result = load.run(Integer.parseInt(words[0]), Long.parseLong(words[1]));
                load.drain();
                System.out.println(json.writeValueAsString(result));
            }
        } catch (final Exception | LinkageError e) {
            System.getLogger(StoreHost.class.getName()).log(System.Logger.Level.ERROR, "the store failed", e);
            System.exit(1);
        }
        System.exit(0);
    }
}
