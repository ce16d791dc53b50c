package io.gossip.cli.simulation;

import io.gossip.core.monitoring.export.Json;
import io.gossip.sim.experiment.ExperimentResult;
import io.gossip.sim.experiment.ExperimentSettings;
import io.gossip.sim.experiment.Spread;
import io.gossip.sim.experiment.Verdicts;
import java.util.List;

/** Results for programs. The same for the same settings, on every machine. */
final class JsonReport {
    private JsonReport() {}

    static Json of(final SimulationSettings settings, final List<PointResult> results) {
        return Json.object()
                .put("command", settings.command())
                .put("converged", results.stream().allMatch(PointResult::isConverged))
                .put("points", results.stream().map(JsonReport::point).toList());
    }

    private static Json point(final PointResult result) {
        final ExperimentSettings settings = result.point.settings();
        final Json measures = Json.object();
        result.measures.forEach((measure, values) -> measures.put(measure.key, distribution(measure, values)));
        return Json.object()
                .put("scenario", settings.scenario().name())
                .put("nodes", settings.nodes())
                .put("affected", settings.affected())
                .put("regions", result.point.layout().regions())
                .put("loss", settings.link().loss())
                .put("preset", result.point.preset().toString())
                .put("immediateSends", settings.immediateSends())
                .put("durationMs", settings.duration().toMillis())
                .put("tickMs", settings.intervals().tick().toMillis())
                .put("converged", result.isConverged())
                .put("faults", result.sum(Verdicts::faults))
                .put("falsePositives", result.sum(Verdicts::falsePositives))
                .put("falsePositivesAtHealthy", result.sum(Verdicts::falsePositivesAtHealthy))
                .put("suspicionsAtHealthy", result.sum(Verdicts::suspicionsAtHealthy))
                .put("measures", measures)
                .put("runs", result.runs.stream().map(JsonReport::run).toList());
    }

    private static Json distribution(final Measure measure, final Distribution values) {
        return Json.object()
                .put("unit", measure.unit)
                .put("count", values.count())
                .put("mean", values.mean())
                .put("p50", values.at(50))
                .put("p90", values.at(90))
                .put("p99", values.at(99))
                .put("max", values.max());
    }

    private static Json run(final ExperimentResult run) {
        return Json.object()
                .put("seed", run.seed())
                .put("traceHash", String.format("%016x", run.traceHash()))
                .put("converged", run.isConverged())
                .put("joinedMs", run.joined().toMillis())
                .put("agreedMs", run.agreed().toMillis())
                .put("falsePositives", run.verdicts().falsePositives())
                .put("falsePositivesAtHealthy", run.verdicts().falsePositivesAtHealthy())
                .put("packets", run.outgoings().packets())
                .put("bytes", run.outgoings().bytes())
                .put("stepMs", run.outgoings().step().toMillis())
                .putWholes("bytesOverTime", run.outgoings().bytesOverTime())
                .put("writes", run.spreads().stream().map(JsonReport::spread).toList());
    }

    private static Json spread(final Spread spread) {
        return Json.object()
                .put("writers", spread.writes())
                .put("complete", spread.isComplete())
                .put("tookMs", spread.took().toMillis())
                .put("bytesPerNode", spread.bytesPerNode())
                .put("copies", spread.copies());
    }
}
