package io.gossip.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A node on the TCP transport must not advise opening UDP. Only the remedies of {@code FindingCode} are adapted to the transport. */
class UdpInMessagesTest {
    private static final Pattern OF_ANY_TRANSPORT =
            Pattern.compile("io\\.gossip\\.(?!transport\\.(udp|aeron)\\.|memberlist\\.|bench\\.|sim\\.).*");
    private static final Pattern MESSAGE_WITH_UDP = Pattern.compile("\"[^\"\n]*( UDP\\b|\\bUDP )[^\"\n]*\"");

    @Test
    void shouldNameUdpOnlyInTheRemediesThatAreAdapted() throws IOException {
        final List<String> naming = new ArrayList<>();
        for (final Map.Entry<String, Path> source :
                SourceFiles.in("src/main/java").entrySet()) {
            if (OF_ANY_TRANSPORT.matcher(source.getKey()).matches()
                    && MESSAGE_WITH_UDP
                            .matcher(Files.readString(source.getValue()))
                            .find()) {
                naming.add(source.getKey());
            }
        }
        assertEquals(List.of("io.gossip.core.finding.FindingCode"), naming);
    }
}
