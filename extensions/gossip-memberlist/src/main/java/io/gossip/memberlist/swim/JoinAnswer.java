package io.gossip.memberlist.swim;

/**
 * The result of joining through one seed.
 *
 * @param isAccepted whether the seed's response shows no reason for a refusal
 * @param isFromSelf whether the seed is this member
 * @param refusal the reason for a refusal; empty if the seed accepted or did not respond
 */
public record JoinAnswer(boolean isAccepted, boolean isFromSelf, String refusal) {
    public static final JoinAnswer ACCEPTED = new JoinAnswer(true, false, "");
    public static final JoinAnswer SELF = new JoinAnswer(true, true, "");
    public static final JoinAnswer SILENCE = new JoinAnswer(false, false, "");
}
