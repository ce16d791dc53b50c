# Sourced by .ci/run. Installs the tools that are missing, and sets "default" to the home of a JDK that can build the project.
readonly OLDEST=25

# Prints the feature number, such as 25, of the JDK in directory $1; fails if there is none.
feature_of() {
    local home=$1 version=
    [[ -x $home/bin/javac ]] || return 1
    if [[ -r $home/release ]]; then
        version=$(sed -n 's/^JAVA_VERSION="\{0,1\}\([0-9][0-9._]*\).*/\1/p' "$home/release")
    fi
    if [[ -z $version ]]; then
        version=$("$home/bin/java" -version 2>&1 | sed -n 's/^.* version "\([0-9][0-9._]*\).*/\1/p')
    fi
    version=${version#1.}
    version=${version%%[!0-9]*}
    [[ -n $version ]] && printf '%s\n' "$version"
}

# Prints the home of the JDK that a plain build would use; fails if there is none.
default_home() {
    if [[ -n ${JAVA_HOME:-} && -x $JAVA_HOME/bin/javac ]]; then
        printf '%s\n' "$JAVA_HOME"
    elif command -v javac > /dev/null && command -v java > /dev/null; then
        java -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p'
    else
        return 1
    fi
}

# Prints the home of an installed JDK with feature number $1; fails if there is none.
installed_home() {
    local folder home
    for folder in ${default:+"$(dirname "$(cd -P "$default" && pwd)")"} /usr/lib/jvm; do
        for home in "$folder"/*/; do
            home=${home%/}
            if [[ $(feature_of "$home" || true) == "$1" ]]; then
                printf '%s\n' "$home"
                return
            fi
        done
    done
    return 1
}

install_oldest() {
    section "no JDK $OLDEST or later found: installing one"
    apt-get update
    DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "openjdk-$OLDEST-jdk-headless"
    hash -r
}

# What the tests with hosts of their own need; without it, or without root, they are skipped and say so.
install_network_tools() {
    if hash ip dnsmasq nft conntrack python3 2> /dev/null; then
        return
    fi
    if ((EUID != 0)) || ! command -v apt-get > /dev/null; then
        section "ip, dnsmasq, nft, conntrack or python3 is missing and cannot be installed from here: some network tests are skipped"
        return
    fi
    section "installing the network tools"
    apt-get update
    DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends iproute2 dnsmasq-base nftables conntrack python3
}

install_gnupg() {
    if ! command -v gpg > /dev/null && ((EUID == 0)) && command -v apt-get > /dev/null; then
        section "installing GnuPG"
        apt-get update
        DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends gpg gpg-agent
    fi
}

# The full run tests the live page in Chromium, and the TCP transport behind HAProxy. Its tests also download serf and Prometheus, which needs current package lists.
prepare_full_run() {
    if ((EUID == 0)) && command -v apt-get > /dev/null; then
        section "updating the package lists, and installing Chromium and HAProxy if they are missing"
        apt-get update
        command -v chromium > /dev/null || DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends chromium
        hash haproxy openssl 2> /dev/null || DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends haproxy openssl
    fi
}

default=$(default_home || true)
feature=$(feature_of "${default:-none}" || echo 0)
if ((feature < OLDEST)); then
    found=$(installed_home "$OLDEST" || true)
    if [[ -z $found ]]; then
        install_oldest
        found=$(installed_home "$OLDEST")
    fi
    default=$found
fi

install_network_tools
install_gnupg
! $full || prepare_full_run
