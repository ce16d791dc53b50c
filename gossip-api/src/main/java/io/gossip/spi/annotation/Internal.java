package io.gossip.spi.annotation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type or member that is public only because another package of this project uses it. It may change or disappear in any release. On
 * a type, the mark covers all members and nested types.
 *
 * <p>The Javadoc of a marked element must have the tag {@code @hidden}. Error Prone does not know that tag, so suppress its warning
 * {@code InvalidBlockTag}. A released element must not be marked.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface Internal {}
