package io.gossip;

import io.gossip.spi.address.AddressText;
import io.gossip.spi.file.CommaList;
import io.gossip.spi.file.LimitText;
import io.gossip.spi.file.SettingSources;
import io.gossip.spi.file.SettingWarnings;
import io.gossip.spi.file.TextFile;
import io.gossip.spi.file.TimeText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;

/** A setting that can be given as a property or, in upper case, as an environment variable. */
enum ExternalSetting {
    /** {@code nodeId}. The default is the host name. */
    NODE_ID,
    /** {@code clusterId}. */
    CLUSTER_ID,
    /** {@code bind}. The default is {@code :7946}, which means all addresses. */
    BIND,
    /** {@code advertise}. The default is the local address on the route to the seeds. */
    ADVERTISE,
    /** {@code seeds}, as a comma-separated list. */
    SEEDS,
    /** {@code members}, as a comma-separated list. Without it the membership is OPEN. */
    MEMBERS,
    /** {@code memberDomains}. The variable and the system property apply even without {@code configured()}. */
    MEMBER_DOMAINS,
    /** {@code onlooker}: {@code true} or {@code false}. */
    ONLOOKER,
    /** {@code expectedMembers}. */
    EXPECTED_MEMBERS,
    /** {@code forgetFailedAfter}. The default is {@code 5m}. */
    FORGET_FAILED_AFTER,
    /** {@code awaitRecords}. */
    AWAIT_RECORDS,
    /** {@code leaveAtShutdown}. The default is {@code 2s}. */
    LEAVE_TIMEOUT,
    /** {@code keyFile}. */
    KEYS,
    /** {@code toleratedPause}. */
    TOLERATED_PAUSE,
    /** {@code http}. */
    HTTP,
    /** {@code voters}, as a comma-separated list. */
    VOTERS,
    /** {@code dutyTime}. */
    DUTY_TIME,
    /** {@code zone}. */
    ZONE,
    /** {@code requireKeys}: {@code true} or {@code false}. */
    REQUIRE_KEYS,
    /** {@code transport}: {@code udp}, {@code tcp}, {@code aeron}, or the name of your own. */
    TRANSPORT,
    /** {@code transportOption}: a comma-separated list of {@code name=value} pairs. */
    TRANSPORT_OPTIONS,
    /** {@code durableDirectory}. */
    DURABLE_DIRECTORY,
    /** {@code formerClusterId}. */
    FORMER_CLUSTER_ID,
    /** {@code idleStrategy}: {@code block}, {@code backoff}, {@code yield} or {@code spin}. */
    IDLE_STRATEGY,
    /** {@code limits}: {@code maxKeyLength}, as a size. */
    MAX_KEY_LENGTH,
    /** {@code limits}: {@code maxValueLength}, as a size such as {@code 1MiB}. */
    MAX_VALUE_LENGTH,
    /** {@code limits}: {@code maxKeysPerOwner}. */
    MAX_KEYS_PER_OWNER,
    /** {@code limits}: {@code maxOwners}. */
    MAX_OWNERS,
    /** {@code limits}: {@code maxUndeclaredOwners}. */
    MAX_UNDECLARED_OWNERS,
    /** {@code limits}: {@code maxVersionJump}. */
    MAX_VERSION_JUMP,
    /** {@code limits}: {@code maxMemory}, as a size such as {@code 2GiB}. */
    MAX_MEMORY,
    /** {@code byteBudget}, as a size. */
    BYTE_BUDGET,
    /** {@code maxByteBudget}, as a size. */
    MAX_BYTE_BUDGET,
    /** {@code writeLinger}. */
    WRITE_LINGER,
    /** {@code messageLimits}: {@code eventSlots}. */
    EVENT_SLOTS,
    /** {@code messageLimits}: {@code eventBytes}, as a size. */
    EVENT_BYTES,
    /** {@code messageLimits}: {@code keepEvents}, as a duration. */
    KEEP_EVENTS,
    /** {@code messageLimits}: {@code maxLength}, as a size. */
    MAX_LENGTH,
    /** {@code messageLimits}: {@code queueLength}. */
    QUEUE_LENGTH,
    /** {@code messageLimits}: {@code queueBytes}, as a size. */
    QUEUE_BYTES,
    /** {@code messageLimits}: {@code bytesPerSecond}, as a size. */
    BYTES_PER_SECOND;

    private final String property =
            SettingSources.PROPERTY_PREFIX + name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** Returns the property name, such as {@code gossip.node-id}. */
    String property() {
        return property;
    }

    /** Returns the name of the environment variable, such as {@code GOSSIP_NODE_ID}. */
    String variable() {
        return SettingSources.VARIABLE_PREFIX + name();
    }

    /** Parses the value and passes it to the corresponding method of the builder. */
    void apply(final String value, final GossiperBuilder builder) {
        switch (this) {
            case NODE_ID -> builder.nodeId(value);
            case CLUSTER_ID -> builder.clusterId(value);
            case BIND -> builder.bind(value);
            case ADVERTISE -> builder.advertise(value);
            case SEEDS -> builder.seeds(CommaList.split(value).toArray(new String[0]));
            case MEMBERS -> builder.members(MemberNames.split(value).toArray(new String[0]));
            case MEMBER_DOMAINS -> builder.memberDomains(value);
            case ONLOOKER -> builder.onlooker(truth(value));
            case EXPECTED_MEMBERS -> builder.expectedMembers(number(value));
            case FORGET_FAILED_AFTER -> builder.forgetFailedAfter(TimeText.parse(value));
            case AWAIT_RECORDS -> builder.awaitRecords(TimeText.parse(value));
            case LEAVE_TIMEOUT -> builder.leaveAtShutdown(TimeText.parse(value));
            case KEYS -> builder.keyFile(path(value));
            case WRITE_LINGER -> builder.writeLinger(TimeText.parse(value));
            case TOLERATED_PAUSE -> builder.toleratedPause(TimeText.parse(value));
            case HTTP -> builder.http(value);
            case VOTERS -> builder.voters(MemberNames.split(value).toArray(new String[0]));
            case DUTY_TIME -> builder.dutyTime(TimeText.parse(value));
            case ZONE -> builder.zone(value);
            case REQUIRE_KEYS -> builder.requireKeys(truth(value));
            case TRANSPORT -> builder.transport(value);
            case TRANSPORT_OPTIONS -> setTransportOptions(value, builder);
            case FORMER_CLUSTER_ID -> builder.formerClusterId(value);
            case DURABLE_DIRECTORY -> builder.durableDirectory(path(value));
            case IDLE_STRATEGY -> builder.idleStrategy(value);
            case MAX_KEY_LENGTH,
                    MAX_VALUE_LENGTH,
                    MAX_KEYS_PER_OWNER,
                    MAX_OWNERS,
                    MAX_UNDECLARED_OWNERS,
                    MAX_VERSION_JUMP,
                    MAX_MEMORY -> builder.limits(LimitText.with(builder.limits(), property, value));
            case BYTE_BUDGET -> builder.byteBudget(LimitText.size(value));
            case MAX_BYTE_BUDGET -> builder.maxByteBudget(LimitText.size(value));
            case EVENT_SLOTS, EVENT_BYTES, KEEP_EVENTS, MAX_LENGTH, QUEUE_LENGTH, QUEUE_BYTES, BYTES_PER_SECOND ->
                builder.messageLimits(LimitText.with(builder.messageLimits(), property, value));
        }
    }

    /** {@return a warning with a remedy if the value is probably a mistake, otherwise null} */
    String warningOrNull(final String value) {
        final String ofSyntax = switch (this) {
            case MEMBERS, MEMBER_DOMAINS, VOTERS -> SettingWarnings.namesWarningOrNull(value);
            case FORGET_FAILED_AFTER, AWAIT_RECORDS, LEAVE_TIMEOUT, TOLERATED_PAUSE, DUTY_TIME, KEEP_EVENTS ->
                SettingWarnings.secondsWarningOrNull(value);
            default -> SettingWarnings.warningOrNull(value);
        };
        if (ofSyntax != null) {
            return ofSyntax;
        }
        return switch (this) {
            case NODE_ID, CLUSTER_ID, FORMER_CLUSTER_ID, ZONE -> SettingWarnings.idWarningOrNull(value);
            case MEMBERS, VOTERS -> SettingWarnings.idWarningOrNull(String.join(",", MemberNames.split(value)));
            case BIND, ADVERTISE, SEEDS -> AddressText.warningOrNull(value);
            default -> SettingWarnings.placeholderWarningOrNull(value);
        };
    }

    private static void setTransportOptions(final String value, final GossiperBuilder builder) {
        for (final String option : CommaList.split(value)) {
            final int equals = option.indexOf('=');
            if (equals <= 0) {
                throw new InvalidValueException("must be name=value pairs, separated by commas");
            }
            builder.transportOption(
                    TextFile.strip(option.substring(0, equals)), TextFile.strip(option.substring(equals + 1)));
        }
    }

    private static Path path(final String value) {
        try {
            return Path.of(value);
        } catch (final InvalidPathException e) {
            // The exception's message contains the value, which may be a key. Its reason does not.
            throw new InvalidValueException("must be the path of a file (" + e.getReason()
                    + "); non-ASCII characters need a UTF-8 locale, such as LANG=C.UTF-8");
        }
    }

    private static boolean truth(final String value) {
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw new InvalidValueException("must be true or false");
        }
        return value.equalsIgnoreCase("true");
    }

    private static int number(final String value) {
        try {
            return Integer.parseInt(value);
        } catch (final NumberFormatException e) {
            throw new InvalidValueException("must be a whole number", e);
        }
    }
}
