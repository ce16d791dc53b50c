package io.gossip.grpc;

import io.gossip.Gossiper;
import io.gossip.services.Services;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A node and a gRPC server on the loopback interface. The server answers each call with the id of the node. */
record BillingServer(Gossiper node, Services services, Server server, int port) implements AutoCloseable {
    private static final MethodDescriptor.Marshaller<String> TEXT = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(final String value) {
            return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(final InputStream stream) {
            try {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private static final MethodDescriptor<String, String> INVOICE = MethodDescriptor.<String, String>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("billing/invoice")
            .setRequestMarshaller(TEXT)
            .setResponseMarshaller(TEXT)
            .build();

    /** Starts a server on any free port, and offers it. */
    static BillingServer start(final String id, final Gossiper seed) throws IOException {
        final BillingServer billing = listen(id, seed, 0);
        billing.offer();
        return billing;
    }

    /** Starts a server that is not offered yet. */
    static BillingServer listen(final String id, final Gossiper seed, final int port) throws IOException {
        final Server server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(ServerServiceDefinition.builder("billing")
                        .addMethod(INVOICE, ServerCalls.asyncUnaryCall((request, response) -> {
                            response.onNext(id);
                            response.onCompleted();
                        }))
                        .build())
                .build()
                .start();
        final Gossiper node = Gossiper.node(id).bind("127.0.0.1:0").build();
        node.start(seed.address());
        return new BillingServer(node, Services.of(node), server, server.getPort());
    }

    static String ask(final ManagedChannel channel) {
        return ask(channel, CallOptions.DEFAULT);
    }

    static String ask(final ManagedChannel channel, final CallOptions options) {
        return ClientCalls.blockingUnaryCall(channel, INVOICE, options.withDeadlineAfter(10, TimeUnit.SECONDS), "7");
    }

    void offer() {
        services.offer("billing", port);
    }

    /** Stops the node without a graceful leave, so that its peers report a failure. The server keeps running. */
    void failNode() {
        node.stop(Duration.ZERO);
    }

    /** Closes all sockets without draining, as the end of a process does. */
    void kill() throws InterruptedException {
        failNode();
        server.shutdownNow().awaitTermination();
    }

    @Override
    public void close() {
        services.drain("billing").join();
        server.shutdown();
        try {
            server.awaitTermination(5, TimeUnit.SECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        node.close();
    }
}
