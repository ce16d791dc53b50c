package io.gossip.memberlist.swim;

/**
 * The result of joining through one seed.
 *
 * @param isAccepted whether the seed's response shows no reason for a refusal
 * @param refusal the reason for a refusal; empty if the seed accepted or did not respond
 */
public record JoinAnswer(boolean isAccepted, String refusal) {
    static final JoinAnswer ACCEPTED = new JoinAnswer(true, "");
    static final JoinAnswer SILENCE = new JoinAnswer(false, "");
}
