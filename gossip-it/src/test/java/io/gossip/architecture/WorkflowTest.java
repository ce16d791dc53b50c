package io.gossip.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The workflow runs only on GitHub, so no other test notices an action whose runtime has been retired. */
class WorkflowTest {
    /** The first major version of each action whose {@code action.yml} names Node.js 24. */
    private static final Map<String, Integer> FIRST_ON_NODE_24 =
            Map.of("actions/checkout", 5, "actions/setup-java", 5, "actions/upload-artifact", 6);

    @Test
    void shouldUseOnlyActionsThatRunOnNode24() throws IOException {
        final Map<String, Integer> used = Pattern.compile("uses: (\\S+)@v(\\d+)")
                .matcher(Files.readString(GossipModule.root().resolve(".github/workflows/build.yml")))
                .results()
                .collect(Collectors.toMap(use -> use.group(1), use -> Integer.valueOf(use.group(2)), Math::min));
        assertEquals(FIRST_ON_NODE_24.keySet(), used.keySet());
        used.forEach((action, major) -> assertTrue(major >= FIRST_ON_NODE_24.get(action), action + "@v" + major));
    }
}
