package io.gossip.memberlist.swim;

/**
 * How a member has answered the wish to join.
 *
 * @param isAccepted whether this member is let in, as far as the answer shows
 * @param refusal why not, in words; empty where there was no answer
 */
public record JoinAnswer(boolean isAccepted, String refusal) {
    static final JoinAnswer ACCEPTED = new JoinAnswer(true, "");
    static final JoinAnswer SILENCE = new JoinAnswer(false, "");
}
