package io.gossip.cli.hook;

/** Receives the failures of hook commands, on any thread. */
@FunctionalInterface
public interface HookListener {
    /** Called with the trigger of a failed command and a description of the failure. */
    void onFailure(HookTrigger trigger, String fact);
}
