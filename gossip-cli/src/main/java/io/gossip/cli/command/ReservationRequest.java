package io.gossip.cli.command;

import io.gossip.NodeId;
import io.gossip.cli.control.ControlException;
import io.gossip.cli.query.AnswerRow;
import io.gossip.cli.query.ValueRow;
import io.gossip.cli.report.DurationText;
import io.gossip.core.monitoring.export.Json;
import io.gossip.spi.PlainText;
import io.gossip.spi.duty.DutyPart;
import io.gossip.spi.duty.DutyRecord;
import io.gossip.spi.duty.ReservationStatus;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Inspects or force-releases a reservation for {@code gossip duties}. It asks a voter to contact the majority, so the agent need not know the list
 * of voters.
 */
record ReservationRequest(AgentChoice choice, DutyPart name, boolean isRelease) {
    /** Longer than the voter's two rounds of requests. */
    private static final Duration TIMEOUT = Duration.ofSeconds(12);

    /** Sends the request and prints its result. */
    void run() {
        final List<ValueRow> records = choice.agent().get(DutyRecord.KEY.name());
        final ReservationStatus status = askAnyVoter(records);
        final Optional<NodeId> holder = records.stream()
                .filter(row -> DutyRecord.read(row.node(), row.value()).holds(name, status.token()))
                .map(ValueRow::node)
                .findFirst();
        choice.print(() -> json(status, holder), () -> text(status, holder));
    }

    private ReservationStatus askAnyVoter(final List<ValueRow> records) {
        for (final ValueRow row : records) {
            final DutyRecord record = DutyRecord.read(row.node(), row.value());
            if (row.status().countsAsUp()
                    && record.bound() > 0
                    && record.revision() >= ReservationStatus.FIRST_REVISION) {
                final AnswerRow answer = ask(row.node());
                // Repeating a release that has run could end the reservation of the next holder.
                if (answer.mayHaveRun()) {
                    return answer.value()
                            .flatMap(value -> ReservationStatus.read(new String(value, StandardCharsets.UTF_8)))
                            .orElseThrow(() -> new ControlException(
                                    "the request failed, voter=" + answer.node() + ": " + answer.fact()));
                }
            }
        }
        throw new ControlException("no voter that supports this request is up: start or upgrade the voters");
    }

    private AnswerRow ask(final NodeId voter) {
        final String topic = (isRelease ? ReservationStatus.RELEASE : ReservationStatus.INSPECT)
                .topic()
                .name();
        final List<AnswerRow> answers = new ArrayList<>();
        choice.agent().ask(topic, name.duty().getBytes(StandardCharsets.UTF_8), TIMEOUT, List.of(voter), next -> {
            next.ifPresent(answers::add);
            return true;
        });
        return answers.stream()
                .findFirst()
                .orElseThrow(() -> new ControlException("the agent returned no result, voter=" + voter));
    }

    private Json json(final ReservationStatus status, final Optional<NodeId> holder) {
        final Json json =
                Json.object().put("duty", name.duty()).put(isRelease ? "released" : "reserved", status.isActive());
        if (!status.isActive()) {
            return json;
        }
        final Json details = json.put("term", status.token()).put("remainingMs", status.remainingMs());
        return holder.isPresent() ? details.put("holder", holder.get().value()) : details.putNull("holder");
    }

    private String text(final ReservationStatus status, final Optional<NodeId> holder) {
        final String shown = PlainText.of(name.duty());
        if (!status.isActive()) {
            return shown + " is not reserved\n";
        }
        return shown + (isRelease ? " has been released; it was" : " is") + " reserved for another "
                + DurationText.roughly(Duration.ofMillis(status.remainingMs())) + ", holder="
                + PlainText.of(holder.map(NodeId::value).orElse("unknown")) + " token=" + status.token() + '\n';
    }
}
