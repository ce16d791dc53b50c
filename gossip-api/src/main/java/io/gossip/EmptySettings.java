package io.gossip;

import io.gossip.NodeHealth.Problem;
import io.gossip.spi.PlainText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks external settings that are present but empty, which is the usual result of a missing secret or template value. An
 * empty value counts as unset. Where that costs encryption, isolation or durability, the node starts and reports a problem.
 */
final class EmptySettings {
    static final String EMPTY_SETTING = "empty-setting";

    /** The source of each empty value, for example {@code environment variable GOSSIP_KEYS}. */
    private final Map<ExternalSetting, String> origins = new EnumMap<>(ExternalSetting.class);

    void add(final ExternalSetting setting, final String origin) {
        origins.put(setting, origin);
    }

    boolean contains(final ExternalSetting setting) {
        return origins.containsKey(setting);
    }

    void addAll(final EmptySettings others) {
        origins.putAll(others.origins);
    }

    /** {@return a problem for each empty setting that neither another source nor the program has supplied} */
    List<Problem> problems(final GossiperConfiguration configuration, final boolean hasKeys) {
        final List<Problem> problems = new ArrayList<>();
        if (!hasKeys) {
            report(
                    ExternalSetting.KEYS,
                    "traffic is neither encrypted nor authenticated",
                    "name a key file, and set gossip.require-keys=true to refuse to start without one",
                    problems);
        }
        if (configuration.node().clusterId().equals("default")) {
            report(
                    ExternalSetting.CLUSTER_ID,
                    "this node joins the cluster 'default'",
                    "set it to the name of the cluster, or remove the setting",
                    problems);
        }
        if (configuration.durableDirectory().isEmpty()) {
            report(
                    ExternalSetting.DURABLE_DIRECTORY,
                    "this node loses its values when it restarts",
                    "name a directory, or remove the setting",
                    problems);
        }
        return problems;
    }

    private void report(
            final ExternalSetting setting,
            final String consequence,
            final String remedy,
            final List<Problem> problems) {
        final String origin = origins.get(setting);
        if (origin != null) {
            final String fact = setting.property() + " is empty (" + PlainText.of(origin) + "), so " + consequence;
            problems.add(new Problem(EMPTY_SETTING, fact, remedy));
        }
    }
}
