package io.gossip.architecture;

import java.util.Collection;
import java.util.List;

/** Something public with a name, and what it has: a class with its members, or a command with its options. */
interface ApiPart {
    /** {@return its kind and name, and all that users take for complete} */
    ApiLine head();

    /** {@return all that users may use of it} */
    Collection<ApiLine> members();

    /** {@return the same without what other parts say already, or what is true of all of its kind} */
    Collection<ApiLine> ownMembers();

    /** {@return the lines, of the head or of members, that are marked as internal and therefore carry no promise} */
    default Collection<ApiLine> internals() {
        return List.of();
    }
}
