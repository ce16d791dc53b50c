package io.gossip.testkit.transport;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.testkit.laws.LawRun;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A test of the contract that cannot fail says nothing: each is run, as inherited, against a transport with a mistake. */
@Tag("long")
class BrokenTransportsTest {
    static List<Arguments> mistakes() {
        return List.of(
                Arguments.of(BrokenTransports.CuttingOff.class, "shouldRefuseWhatIsTooLong"),
                Arguments.of(BrokenTransports.Undying.class, "shouldCloseFromTheCallback"),
                Arguments.of(BrokenTransports.Pushing.class, "shouldHandOverNoMoreThanAskedFor"),
                Arguments.of(BrokenTransports.WithoutOffset.class, "shouldSendWhatTheRangeSays"),
                Arguments.of(
                        BrokenTransports.Bottomless.class, "shouldPushBackWhenThePeerDoesNotReadAndGoOnWhenItDoes"),
                Arguments.of(BrokenTransports.Hopeful.class, "shouldRefusePortZero"),
                Arguments.of(BrokenTransports.Wasteful.class, "shouldAllocateNothingInSteadyState"),
                Arguments.of(BrokenTransports.Forgetful.class, "shouldKeepOrderAndBytesOfReliableMessages"),
                Arguments.of(BrokenTransports.Littering.class, "shouldLeaveNoThreadAndNoFileBehind"),
                Arguments.of(BrokenTransports.Reticent.class, "shouldCountWhatItDid"),
                Arguments.of(
                        BrokenOptionalMethods.ThrowingWatch.class,
                        "shouldNotThrowFromOptionalMethodsBeforeOrAfterClose"),
                Arguments.of(
                        BrokenOptionalMethods.ThrowingKnock.class,
                        "shouldNotThrowFromOptionalMethodsBeforeOrAfterClose"),
                Arguments.of(
                        BrokenOptionalMethods.ThrowingPollSigns.class,
                        "shouldNotThrowFromOptionalMethodsBeforeOrAfterClose"),
                Arguments.of(
                        BrokenOptionalMethods.ThrowingReconnect.class, "shouldDeliverTheNextMessageAfterAReconnect"),
                Arguments.of(BrokenOptionalMethods.ThrowingFlush.class, "shouldDeliverFlushedMessagesOnceAndInOrder"),
                Arguments.of(BrokenOptionalMethods.KnockingTwice.class, "shouldReportAKnockAtALivePeerAtMostOnce"),
                Arguments.of(
                        BrokenOptionalMethods.WatchingForever.class,
                        "shouldNotReportTheEndOfAPeerThatIsNoLongerWatched"),
                Arguments.of(
                        BrokenOptionalMethods.AcceptingRefusals.class, "shouldNotReportAKnockAtAClosedPeerAsAccepted"),
                Arguments.of(
                        BrokenOptionalMethods.EndingTwice.class,
                        "shouldReportTheEndOfAWatchedPeerOnceIfItReportedTheConnection"),
                Arguments.of(BrokenProviders.Careless.class, "shouldHaveANameInLowerCase"),
                Arguments.of(BrokenProviders.Careless.class, "shouldBeRegisteredAsAService"),
                Arguments.of(BrokenProviders.Careless.class, "shouldRefuseAnUnknownOptionAndNameIt"),
                Arguments.of(BrokenProviders.Careless.class, "shouldAdvertiseTheGivenAddressOrRefuseIt"),
                Arguments.of(BrokenProviders.Careless.class, "shouldAdvertiseTheBoundPortInPlaceOfPortZeroOrRefuseIt"),
                Arguments.of(BrokenProviders.Careless.class, "shouldRefuseAnAddressInUse"),
                Arguments.of(BrokenProviders.Careless.class, "shouldOpenWhatItHasPrepared"),
                Arguments.of(BrokenProviders.Silent.class, "shouldAdvertiseTheGivenAddressOrRefuseIt"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void shouldFailWhenTheTransportHasTheMistake(final Class<?> contract, final String test) {
        final LawRun run = LawRun.ofMethod(contract, test);
        assertFalse(run.failed().isEmpty(), () -> "noticed nothing, passed=" + run.passed());
    }

    @Test
    void shouldNotTestTheOptionalMethodsUnlessTheSubclassAsksForIt() {
        final LawRun run = LawRun.ofMethod(
                BrokenOptionalMethods.NotOptedIn.class, "shouldNotThrowFromOptionalMethodsBeforeOrAfterClose");
        assertTrue(run.failed().isEmpty(), () -> "failed=" + run.failed());
    }
}
