package io.gossip.transport.aeron.driver;

import io.aeron.driver.CongestionControl;
import java.net.InetSocketAddress;

/**
 * Reports new data and gaps of one image. Congestion control is the extension point to which Aeron's driver passes an image's positions in
 * every duty cycle, so this class wraps the real one and leaves its decisions unchanged.
 */
final class ImageObserver implements CongestionControl {
    private final CongestionControl delegate;
    private final Waiter receiverOrNull;
    private final Runnable onGap;

    ImageObserver(final CongestionControl delegate, final Waiter receiverOrNull, final Runnable onGap) {
        this.delegate = delegate;
        this.receiverOrNull = receiverOrNull;
        this.onGap = onGap;
    }

    @Override
    public long onTrackRebuild(
            final long nowNs,
            final long newConsumptionPosition,
            final long lastSmPosition,
            final long hwmPosition,
            final long startingRebuildPosition,
            final long endingRebuildPosition,
            final boolean lossOccurred) {
        if (endingRebuildPosition > startingRebuildPosition && receiverOrNull != null) {
            receiverOrNull.signal();
        }
        if (hwmPosition > endingRebuildPosition) {
            onGap.run();
        }
        return delegate.onTrackRebuild(
                nowNs,
                newConsumptionPosition,
                lastSmPosition,
                hwmPosition,
                startingRebuildPosition,
                endingRebuildPosition,
                lossOccurred);
    }

    @Override
    public boolean shouldMeasureRtt(final long nowNs) {
        return delegate.shouldMeasureRtt(nowNs);
    }

    @Override
    public void onRttMeasurementSent(final long nowNs) {
        delegate.onRttMeasurementSent(nowNs);
    }

    @Override
    public void onRttMeasurement(final long nowNs, final long rttNs, final InetSocketAddress srcAddress) {
        delegate.onRttMeasurement(nowNs, rttNs, srcAddress);
    }

    @Override
    public int initialWindowLength() {
        return delegate.initialWindowLength();
    }

    @Override
    public int maxWindowLength() {
        return delegate.maxWindowLength();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
