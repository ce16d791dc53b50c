package io.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * The gossip-core of a later release whose schema is {@code gossip-next.xml}: the same sources, with the codecs of that
 * schema in place of the present ones. It is loaded beside the present one; the API, the store and the simulated network
 * are shared, so that nodes of both can be in one cluster.
 */
public final class NextBuild extends ClassLoader {
    private static final String CORE = "io.gossip.core.";
    private static final String CODECS = CORE + "wire.sbe";
    private static final Path SOURCES = Path.of("../..", "gossip-core", "src", "main", "java");
    private static final Path NEXT_CODECS =
            Path.of("target", "generated-test-sources", "sbe", "io", "gossip", "wire", "next");

    /** Compiled once a JVM. */
    private static final class Compiled {
        static final Map<String, ByteArrayOutputStream> CLASSES = compile();
    }

    private final Set<String> own;

    /** @param own classes outside of gossip-core that use it, and are to use that of the next build */
    public NextBuild(final Class<?>... own) {
        super(NextBuild.class.getClassLoader());
        this.own = Stream.of(own).map(Class::getName).collect(Collectors.toSet());
    }

    /**
     * Makes an object that uses the gossip-core of this build.
     *
     * @param shared how the caller sees it: neither it nor what its methods take and give is of gossip-core
     * @param type one of this build's own, with a public constructor without parameters
     * @return a new object of that type
     */
    public <T> T create(final Class<T> shared, final Class<? extends T> type) {
        try {
            return shared.cast(
                    loadClass(type.getName()).getDeclaredConstructor().newInstance());
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError("not to be made in the next build, type=" + type, e);
        }
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        final boolean isOwn = name.startsWith(CORE) || own.contains(name.replaceFirst("\\$.*", ""));
        synchronized (getClassLoadingLock(name)) {
            final Class<?> loaded = findLoadedClass(name);
            return !isOwn ? super.loadClass(name, resolve) : loaded == null ? findClass(name) : loaded;
        }
    }

    /** What no codec has a part in is as in the present build. */
    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException {
        final ByteArrayOutputStream compiled = Compiled.CLASSES.get(name);
        try (InputStream present = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (compiled == null && present == null) {
                throw new ClassNotFoundException(name);
            }
            final byte[] code = compiled == null ? present.readAllBytes() : compiled.toByteArray();
            return defineClass(name, code, 0, code.length);
        } catch (final IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Lengths of blocks are constants, which the compiler copies to where they are used. */
    private static Map<String, ByteArrayOutputStream> compile() {
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final Map<String, ByteArrayOutputStream> classes = new HashMap<>();
        final JavaFileManager files = new ToMemory(compiler.getStandardFileManager(null, null, null), classes);
        final List<JavaFileObject> sources = new ArrayList<>();
        for (final Path file : javaFilesIn(NEXT_CODECS)) {
            sources.add(
                    new Source(file, read(file).replace("package io.gossip.wire.next;", "package " + CODECS + ";")));
        }
        for (final Path file : javaFilesIn(SOURCES)) {
            final String text = read(file);
            if (text.contains(CODECS) || text.contains("package io.gossip.core.wire;")) {
                sources.add(new Source(file, text));
            }
        }
        final StringWriter errors = new StringWriter();
        final List<String> options =
                List.of("-proc:none", "-nowarn", "-classpath", System.getProperty("java.class.path"));
        assertTrue(compiler.getTask(errors, files, null, options, null, sources).call(), errors::toString);
        return classes;
    }

    private static List<Path> javaFilesIn(final Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(final Path file, final String text) {
            super(file.toUri(), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(final boolean ignoreEncodingErrors) {
            return text;
        }
    }

    private static final class ToMemory extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> classes;

        ToMemory(final JavaFileManager files, final Map<String, ByteArrayOutputStream> classes) {
            super(files);
            this.classes = classes;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                final Location location, final String name, final JavaFileObject.Kind kind, final FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:///" + name), kind) {
                @Override
                public OutputStream openOutputStream() {
                    final ByteArrayOutputStream out = new ByteArrayOutputStream();
                    classes.put(name, out);
                    return out;
                }
            };
        }
    }
}
