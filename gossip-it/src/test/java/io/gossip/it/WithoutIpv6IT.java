package io.gossip.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.it.process.FinishedProcess;
import io.gossip.it.process.JavaInstallation;
import io.gossip.it.process.UserClassPath;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many containers have no IPv6. The JDK then throws unchecked exceptions for IPv6 addresses. */
@Tag("long")
@Tag("platform")
class WithoutIpv6IT {
    @Test
    void shouldRefuseABindAndLoseAPacketWhenTheAddressIsIpv6() {
        final List<String> java =
                new ArrayList<>(List.of(JavaInstallation.current().launcher(), "-Djava.net.preferIPv4Stack=true"));
        java.addAll(JavaInstallation.SHORT_LIVED);
        java.addAll(TransportUnderTest.AERON.jvmFlags());
        java.addAll(List.of(
                "-cp",
                UserClassPath.pod() + File.pathSeparator + UserClassPath.memberlist(),
                WithoutIpv6Process.class.getName()));
        final FinishedProcess finished = FinishedProcess.run(new ProcessBuilder(java));
        assertEquals(
                List.of(
                        "udp bind: TransportException",
                        "udp seed: InvalidValueException",
                        "aeron bind: TransportException",
                        "aeron seed: InvalidValueException",
                        "http bind: GossipException",
                        "memberlist bind: TransportException",
                        "memberlist send: ok"),
                finished.output().lines().toList(),
                finished::toString);
        assertFalse(finished.errors().contains("UnsupportedAddressType"), finished::toString);
    }
}
