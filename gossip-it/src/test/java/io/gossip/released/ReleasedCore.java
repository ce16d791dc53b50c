package io.gossip.released;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The protocol and the store of a release, beside the present ones in one JVM; the API and the simulated network are shared. */
final class ReleasedCore extends URLClassLoader {
    private static final List<String> CORE =
            List.of("io.gossip.core.", "io.gossip.store.", ReleasedMember.class.getName());

    /** Prefixes of the classes that are not shared with the present build. */
    private final List<String> own;

    private ReleasedCore(final URL[] places, final List<String> own) {
        super(places, ReleasedCore.class.getClassLoader());
        this.own = own;
    }

    static ReleasedCore of(final ReleasedBuild build) throws IOException {
        return of(build, CORE);
    }

    /** Returns a loader for other classes of the release, given by the prefixes of their names. */
    static ReleasedCore of(final ReleasedBuild build, final List<String> own) throws IOException {
        final List<URL> places = new ArrayList<>();
        places.add(ReleasedMember.class.getProtectionDomain().getCodeSource().getLocation());
        for (final Path jar : build.jars()) {
            places.add(jar.toUri().toURL());
        }
        return new ReleasedCore(places.toArray(URL[]::new), own);
    }

    VirtualMember newMember() {
        try {
            return (VirtualMember) loadClass(ReleasedMember.class.getName())
                    .getDeclaredConstructor()
                    .newInstance();
        } catch (final ReflectiveOperationException e) {
            throw new LinkageError("cannot be made of the release's classes", e);
        }
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        if (own.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            final Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}
