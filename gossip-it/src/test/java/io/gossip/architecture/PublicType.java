package io.gossip.architecture;

import io.gossip.core.finding.FindingCode;
import io.gossip.spi.LabelledCounters;
import io.gossip.spi.annotation.Internal;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What programs may use of a public class, in lines. */
final class PublicType implements ApiPart {
    /** Begins the line of a supertype. */
    static final String IS_A = "is a ";

    private static final Set<String> EXPORTED = Stream.of(GossipModule.values())
            .flatMap(module -> module.exports().stream())
            .collect(Collectors.toSet());

    private final Class<?> type;
    private final boolean isExtensible;

    PublicType(final Class<?> type) {
        this.type = type;
        final boolean isClosed = Modifier.isFinal(type.getModifiers()) || type.isSealed() || type.isEnum();
        isExtensible = !isClosed
                && (type.isInterface()
                        || Stream.of(type.getDeclaredConstructors()).anyMatch(PublicType::isVisible));
    }

    /** {@return whether programs may name it: a public class of an exported package, or of the JDK} */
    static boolean isPublic(final Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && (type.getEnclosingClass() == null || isPublic(type.getEnclosingClass()))
                && (isOfJdk(type) || isExported(type.getPackageName()));
    }

    static boolean isExported(final String packageName) {
        return EXPORTED.contains(packageName);
    }

    private static boolean isVisible(final Member member) {
        return (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0;
    }

    /** With all that a {@code switch} or a pattern in a program takes for complete. */
    @Override
    public ApiLine head() {
        final String name = ApiText.of(type) + ApiText.of(type.getTypeParameters());
        if (type.isRecord()) {
            return line(0, "record " + name + "(" + ApiText.list(type.getRecordComponents(), ApiText::of) + ")");
        }
        if (type.isEnum()) {
            final String constants = ApiText.list(type.getEnumConstants(), constant -> ((Enum<?>) constant).name());
            return line(0, "enum " + name + (mayGrow() ? "" : ": " + constants));
        }
        if (type.isSealed()) {
            return line(0, "sealed " + name + ": " + ApiText.list(type.getPermittedSubclasses(), ApiText::of));
        }
        return type.isInterface()
                ? line(0, "interface " + name)
                : line(type.getModifiers() | (isExtensible ? 0 : Modifier.FINAL), "class " + name);
    }

    /** Counters, and what can be found wrong: no program knows all of these, so they may become more. */
    private boolean mayGrow() {
        return type.isEnum()
                && (LabelledCounters.Labelled.class.isAssignableFrom(type) || type.equals(FindingCode.class));
    }

    /** Supertypes, fields, constructors and methods, inherited or not. */
    @Override
    public Collection<ApiLine> members() {
        return members(member -> true);
    }

    @Override
    public Collection<ApiLine> ownMembers() {
        return members(member -> !member.isSynthetic()
                && (member.getDeclaringClass() == type
                        || !isPublic(member.getDeclaringClass())
                        || isLeftToUsers(member))
                && !(member instanceof Method method && isGiven(method))
                && !(member instanceof Constructor<?> constructor && isGiven(constructor)));
    }

    @Override
    public Collection<ApiLine> internals() {
        if (isInternal(type)) {
            return Stream.concat(Stream.of(head()), members().stream()).toList();
        }
        return Stream.concat(
                        supertypes().stream().filter(PublicType::isInternal).map(PublicType::line),
                        visibleMembers().stream()
                                .filter(member -> ((AnnotatedElement) member).isAnnotationPresent(Internal.class))
                                .map(this::line))
                .toList();
    }

    private static boolean isInternal(final Class<?> type) {
        return type != null && (type.isAnnotationPresent(Internal.class) || isInternal(type.getEnclosingClass()));
    }

    /** What the JDK declares and users have to write. */
    private boolean isLeftToUsers(final Member member) {
        return isExtensible && isOfJdk(member.getDeclaringClass()) && Modifier.isAbstract(member.getModifiers());
    }

    private boolean isGiven(final Method method) {
        final boolean isOfEnum = type.isEnum() && List.of("values", "valueOf").contains(method.getName());
        final boolean isOfRecord =
                type.isRecord() && components().anyMatch(component -> method.equals(component.getAccessor()));
        return isOfEnum
                || isOfRecord
                || Stream.of(Object.class.getMethods())
                        .anyMatch(given -> given.getName().equals(method.getName())
                                && Arrays.equals(given.getParameterTypes(), method.getParameterTypes()));
    }

    private boolean isGiven(final Constructor<?> constructor) {
        return type.isRecord()
                && Arrays.equals(
                        constructor.getParameterTypes(),
                        components().map(RecordComponent::getType).toArray());
    }

    private Stream<RecordComponent> components() {
        return Stream.of(type.getRecordComponents());
    }

    private static boolean isOfJdk(final Class<?> type) {
        return type.getName().startsWith("java.");
    }

    private Collection<ApiLine> members(final Predicate<Member> isWanted) {
        final Map<String, ApiLine> byName = new TreeMap<>();
        for (final Class<?> supertype : supertypes()) {
            byName.put("0" + ApiText.of(supertype), line(supertype));
        }
        for (final Member member : visibleMembers()) {
            if (isWanted.test(member)) {
                final ApiLine line = line(member);
                final int order = member instanceof Field ? 1 : member instanceof Constructor ? 2 : 3;
                byName.put(order + member.getName() + " " + line, line);
            }
        }
        return byName.values();
    }

    /** Whether a method may be overridden, or must be, matters to those who extend the class. */
    private int limitsOf(final Member member) {
        return isExtensible || member instanceof Field ? member.getModifiers() : 0;
    }

    private ApiLine line(final Member member) {
        return line(limitsOf(member), ApiText.of(member));
    }

    private static ApiLine line(final Class<?> supertype) {
        return line(0, IS_A + ApiText.of(supertype));
    }

    private static ApiLine line(final int modifiers, final String text) {
        final int limits = modifiers & (Modifier.PROTECTED | Modifier.ABSTRACT | Modifier.FINAL);
        return ApiLine.parse(Modifier.toString(limits) + " " + text);
    }

    /** {@return all there are, but for those that every class of its kind has, and those of the JDK's own} */
    private Set<Class<?>> supertypes() {
        final Set<Class<?>> found = new LinkedHashSet<>();
        addSupertypes(type, found);
        found.removeIf(supertype -> !isPublic(supertype));
        found.removeAll(List.of(Object.class, Record.class, Enum.class));
        return found;
    }

    private static void addSupertypes(final Class<?> of, final Set<Class<?>> found) {
        if (isOfJdk(of)) {
            return;
        }
        final List<Class<?>> direct = new ArrayList<>(List.of(of.getInterfaces()));
        if (of.getSuperclass() != null) {
            direct.add(of.getSuperclass());
        }
        for (final Class<?> supertype : direct) {
            found.add(supertype);
            addSupertypes(supertype, found);
        }
    }

    private Set<Member> visibleMembers() {
        final Set<Member> members = new LinkedHashSet<>(List.of(type.getFields()));
        members.addAll(List.of(type.getConstructors()));
        members.addAll(List.of(type.getMethods()));
        if (isExtensible) {
            members.addAll(List.of(type.getDeclaredConstructors()));
            for (Class<?> from = type; from != null; from = from.getSuperclass()) {
                members.addAll(List.of(from.getDeclaredFields()));
                members.addAll(List.of(from.getDeclaredMethods()));
            }
            members.removeIf(member -> !isVisible(member));
        }
        members.removeIf(member -> member instanceof Field field && field.isEnumConstant() && !mayGrow());
        return members;
    }
}
