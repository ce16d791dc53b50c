package io.gossip;

import io.gossip.spi.Arguments;

/**
 * A query type: a name with the codecs of its requests and responses. Instances with the same name are equal. Immutable; create one for
 * each query type and reuse it.
 *
 * @param <Q> the request type
 * @param <A> the response type
 */
public final class Question<Q, A> {
    private final Topic<Q> topic;
    private final ValueCodec<A> answers;

    private Question(final Topic<Q> topic, final ValueCodec<A> answers) {
        this.topic = topic;
        this.answers = answers;
    }

    /**
     * {@return a query type}
     *
     * @param topic the name and the request codec
     * @param answers the response codec
     * @param <Q> the request type
     * @param <A> the response type
     * @throws InvalidValueException if an argument is null
     */
    public static <Q, A> Question<Q, A> of(final Topic<Q> topic, final ValueCodec<A> answers) {
        return new Question<>(Arguments.notNull(topic, "topic"), Arguments.notNull(answers, "answers"));
    }

    /**
     * {@return a query type}
     *
     * @param name the name
     * @param questions the request codec
     * @param answers the response codec
     * @param <Q> the request type
     * @param <A> the response type
     * @throws InvalidValueException if an argument is null or the name is not a valid {@linkplain Topic topic} name
     */
    public static <Q, A> Question<Q, A> of(
            final String name, final ValueCodec<Q> questions, final ValueCodec<A> answers) {
        return of(Topic.of(name, questions), answers);
    }

    /**
     * {@return a query type whose requests and responses are strings}
     *
     * @param name the name
     * @throws InvalidValueException if it is not a valid {@linkplain Topic topic} name
     */
    public static Question<String, String> utf8(final String name) {
        return of(Topic.utf8(name), PlainCodecs.UTF_8);
    }

    /** {@return the name and the request codec} */
    public Topic<Q> topic() {
        return topic;
    }

    /** {@return the response codec} */
    public ValueCodec<A> answers() {
        return answers;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Question<?, ?> that && topic.equals(that.topic);
    }

    @Override
    public int hashCode() {
        return topic.hashCode();
    }

    @Override
    public String toString() {
        return topic.name();
    }
}
