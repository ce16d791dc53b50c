package io.gossip.spring;

import java.util.function.BooleanSupplier;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;

/**
 * Reports {@link ReadinessState#REFUSING_TRAFFIC} while this node's voter is starting. Spring Boot's default readiness probe reads only this
 * state, and a rolling restart must not stop the next voter before this one votes. Thread-safe.
 */
final class VoterAvailability extends ApplicationAvailabilityBean {
    private final BooleanSupplier isVoterStarting;

    VoterAvailability(final BooleanSupplier isVoterStarting) {
        this.isVoterStarting = isVoterStarting;
    }

    @Override
    public <S extends AvailabilityState> AvailabilityChangeEvent<S> getLastChangeEvent(final Class<S> type) {
        final AvailabilityChangeEvent<S> last = super.getLastChangeEvent(type);
        return last != null
                        && ReadinessState.ACCEPTING_TRAFFIC.equals(last.getState())
                        && isVoterStarting.getAsBoolean()
                ? new AvailabilityChangeEvent<>(this, type.cast(ReadinessState.REFUSING_TRAFFIC))
                : last;
    }
}
