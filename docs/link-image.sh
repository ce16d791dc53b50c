#!/usr/bin/env bash
# Links an application module, the library and its UDP or TCP transport into a runtime image.
#
#   link-image.sh JARS MODULES OUTPUT
#
# JARS is a directory with the application's jar and all its dependencies; it is not changed. MODULES is a comma-separated list of the
# application's module and of optional ones, such as io.gossip.http. The JDK is the one in JAVA_HOME, or else on the PATH.
set -euo pipefail

if (($# != 3)) || [[ ! -d $1 ]]; then
    echo "usage: link-image.sh JARS MODULES OUTPUT, where JARS is a directory" >&2
    exit 2
fi
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/jars"
cp "$1"/*.jar "$work/jars"

# Adds a descriptor that exports every package. Arguments: the artifact id, the module's name, and further directives.
add_descriptor() {
    local jars=("$work/jars/$1"-[0-9]*.jar) source=$work/$2
    [[ -f ${jars[0]} ]] || { echo "link-image.sh: the jar of $1 is missing" >&2; exit 1; }
    mkdir "$source"
    {
        echo "open module $2 { $3"
        "${bin}jar" --list --file "${jars[0]}" | sed -n '/^META-INF/d; /package-info/d; s|\(.*\)/[^/]*\.class.*|exports \1;|p' | tr / . | sort -u
        echo "}"
    } > "$source/module-info.java"
    "${bin}javac" -nowarn --module-path "$work/jars" --patch-module "$2=${jars[0]}" -d "$source" "$source/module-info.java"
    "${bin}jar" --update --file "${jars[0]}" -C "$source" module-info.class
}

add_descriptor agrona org.agrona "requires jdk.unsupported;"
# The library does not require this one, but the application may.
if compgen -G "$work/jars/HdrHistogram-*.jar" > /dev/null; then
    add_descriptor HdrHistogram HdrHistogram ""
fi
add_descriptor chronicle-core chronicle.core "requires java.logging; requires java.management; requires java.naming;
    requires jdk.unsupported; requires org.slf4j;
    uses net.openhft.chronicle.core.ChronicleInitRunnable; uses net.openhft.chronicle.core.cleaner.spi.ByteBufferCleanerService;"
add_descriptor chronicle-bytes chronicle.bytes "requires transitive chronicle.core; requires jdk.unsupported; requires org.slf4j;"

modules=$2,jdk.net
for transport in udp tcp; do
    if compgen -G "$work/jars/gossip-transport-$transport*.jar" > /dev/null; then
        modules+=,io.gossip.transport.$transport
    fi
done
[[ $modules == *io.gossip.transport.* ]] || { echo "link-image.sh: the jar of the UDP or TCP transport is missing" >&2; exit 1; }
"${bin}jlink" --module-path "$work/jars" --add-modules "$modules" --output "$3"
