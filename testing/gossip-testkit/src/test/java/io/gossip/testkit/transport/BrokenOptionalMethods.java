package io.gossip.testkit.transport;

import io.gossip.NodeAddress;
import io.gossip.spi.SignHandler;
import io.gossip.spi.Transport;
import io.gossip.spi.TransportLayer;
import java.util.Set;

/** Transports with a mistake in one optional method. */
final class BrokenOptionalMethods {
    private BrokenOptionalMethods() {}

    static class ThrowingWatch extends BrokenTransports.Broken {
        @Override
        Transport spoil(final Transport transport) {
            return new TransportLayer(transport) {
                @Override
                public void watch(final Set<NodeAddress> destinations) {
                    throw new UnsupportedOperationException();
                }
            };
        }
    }

    static class ThrowingKnock extends BrokenTransports.Broken {
        @Override
        Transport spoil(final Transport transport) {
            return new TransportLayer(transport) {
                @Override
                public void knock(final NodeAddress destination) {
                    throw new UnsupportedOperationException();
                }
            };
        }
    }

    static class ThrowingPollSigns extends BrokenTransports.Broken {
        @Override
        Transport spoil(final Transport transport) {
            return new TransportLayer(transport) {
                @Override
                public void pollSigns(final SignHandler handler) {
                    throw new UnsupportedOperationException();
                }
            };
        }
    }

    static class ThrowingReconnect extends BrokenTransports.Broken {
        @Override
        Transport spoil(final Transport transport) {
            return new TransportLayer(transport) {
                @Override
                public void reconnect(final NodeAddress destination) {
                    throw new UnsupportedOperationException();
                }
            };
        }
    }

    static class ThrowingFlush extends BrokenTransports.Broken {
        @Override
        Transport spoil(final Transport transport) {
            return new TransportLayer(transport) {
                @Override
                public void flush() {
                    throw new UnsupportedOperationException();
                }
            };
        }
    }

    static class KnockingTwice extends BrokenTransports.Broken {
        @Override
        Transport spoil(final Transport transport) {
            return new TransportLayer(transport) {
                @Override
                public void knock(final NodeAddress destination) {
                    super.knock(destination);
                    super.knock(destination);
                }
            };
        }
    }

    static class WatchingForever extends BrokenTransports.Broken {
        @Override
        Transport spoil(final Transport transport) {
            return new TransportLayer(transport) {
                @Override
                public void watch(final Set<NodeAddress> destinations) {
                    if (!destinations.isEmpty()) {
                        super.watch(destinations);
                    }
                }
            };
        }
    }

    static class AcceptingRefusals extends BrokenTransports.Broken {
        @Override
        Transport spoil(final Transport transport) {
            return new TransportLayer(transport) {
                @Override
                public void pollSigns(final SignHandler handler) {
                    super.pollSigns(new SignHandler() {
                        @Override
                        public void onRefused(final NodeAddress address) {
                            handler.onAccepted(address);
                        }
                    });
                }
            };
        }
    }

    static class EndingTwice extends BrokenTransports.Broken {
        @Override
        Transport spoil(final Transport transport) {
            return new TransportLayer(transport) {
                @Override
                public void pollSigns(final SignHandler handler) {
                    super.pollSigns(new SignHandler() {
                        @Override
                        public void onAccepted(final NodeAddress address) {
                            handler.onAccepted(address);
                        }

                        @Override
                        public void onEnded(final NodeAddress address) {
                            handler.onEnded(address);
                            handler.onEnded(address);
                        }
                    });
                }
            };
        }
    }

    /** Was written before the contract could test the optional methods. */
    static class NotOptedIn extends TransportContract {
        private final ThrowingPollSigns broken = new ThrowingPollSigns();

        @Override
        protected Transport open() {
            return broken.open();
        }

        @Override
        protected Transport openAgain(final NodeAddress address) {
            return broken.openAgain(address);
        }
    }
}
