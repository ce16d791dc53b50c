package io.gossip.cli.command;

import io.gossip.InvalidValueException;
import io.gossip.NodeId;
import io.gossip.cli.query.ValueRow;
import io.gossip.cli.report.DurationText;
import io.gossip.cli.report.Table;
import io.gossip.core.monitoring.export.Json;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.DutyTable;
import io.gossip.spi.duty.DutyTable.Row;
import io.gossip.spi.duty.DutyTable.Share;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Lists the holders of leases from the members' records, and inspects or releases reservations. */
@Command(
        name = "duties",
        description = "List the holder of each duty and lock, and when it began by the holder's clock.")
final class DutiesCommand implements Callable<Integer> {
    @Mixin
    private AgentChoice choice;

    @Option(
            names = "--reservation",
            paramLabel = "NAME",
            description =
                    "Show the reservation of this lock instead. Include the application's prefix, as in shop/nightly.")
    private String inspected;

    @Option(
            names = "--force-release",
            paramLabel = "NAME",
            description = "End the reservation of this lock. A job that is still running is not stopped.")
    private String released;

    @Override
    public Integer call() {
        if (inspected != null && released != null) {
            throw new ParameterException(choice.command(), "give either --reservation or --force-release");
        }
        if (inspected == null && released == null) {
            printHolders();
        } else {
            new ReservationRequest(choice, lockName(released == null ? inspected : released), released != null).run();
        }
        return 0;
    }

    private DutyPart lockName(final String name) {
        try {
            return new DutyPart(name, 0);
        } catch (final InvalidValueException e) {
            throw new ParameterException(choice.command(), e.getMessage(), e);
        }
    }

    private void printHolders() {
        final Map<NodeId, DutyRecord> up = new TreeMap<>();
        for (final ValueRow row : choice.agent().get(DutyRecord.KEY.name())) {
            if (row.status().countsAsUp()) {
                up.put(row.node(), DutyRecord.read(row.node(), row.value()));
            }
        }
        choice.print(
                () -> Json.object()
                        .put(
                                "duties",
                                DutyTable.of(up).stream()
                                        .map(DutiesCommand::json)
                                        .toList()),
                () -> text(DutyTable.shares(up), Instant.now()));
    }

    private static Json json(final Row row) {
        final Json json = Json.object()
                .put("duty", row.part().duty())
                .put("part", row.part().number());
        return row.holder().isEmpty()
                ? json.putNull("holder")
                : json.put("holder", row.holder().get().value())
                        .put("term", row.term())
                        .put("since", Instant.ofEpochMilli(row.sinceMs()).toString());
    }

    static String text(final List<Share> shares, final Instant now) {
        if (shares.isEmpty()) {
            return "no duties\n";
        }
        final Table table = new Table("DUTY", "PARTS", "HOLDER", "FOR");
        for (final Share share : shares) {
            table.row(
                    share.duty(),
                    share.partsText().isEmpty() ? "-" : share.partsText(),
                    share.holder().map(NodeId::value).orElse("none"),
                    share.holder().isEmpty()
                            ? "-"
                            : DurationText.roughly(Duration.between(Instant.ofEpochMilli(share.sinceMs()), now)));
        }
        return table.toString();
    }
}
