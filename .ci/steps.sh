# Sourced by .ci/run. Runs its steps, in the foreground or the background, and reports their times.
readonly RESULTS=$PWD/target/ci
rm -rf "$RESULTS"
mkdir -p "$RESULTS"
work=$(mktemp -d /tmp/gossip-ci.XXXXXX)
chmod a+x "$work"
background=
trap finish EXIT

section() {
    printf '\n==== %d:%02d %s ====\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"
}

# step TITLE COMMAND...: runs a command without input, and records its times.
step() {
    local title="$1 (JDK $(feature_of "$JAVA_HOME"))" status=0
    local TIMEFORMAT="%0R %0U %0S $title"
    section "$title: ${*:2}"
    { time "${@:2}" < /dev/null 2>&1 || status=$?; } 2>> "$work/steps"
    ((status == 0)) || echo "FAILED: $title" >> "$work/failures"
    return $status
}

# Runs function $1 at the lowest priority. It gets a process group, so that all its processes can be ended together.
start_background() {
    set -m
    (
        sh -c 'renice -n 19 -p $PPID'
        "$1"
    ) > "$RESULTS/background.log" 2>&1 &
    background=$!
    set +m
}

await_background() {
    local status=0
    section "waiting for the steps in the background"
    wait "$background" || status=$?
    background=
    cat "$RESULTS/background.log"
    return $status
}

# slowest_classes HEADING FOLDER: lists the slowest test classes that this run has reported below the folder.
slowest_classes() {
    [[ -d $2 ]] || return 0
    printf '\n%6s  %s\n' 'wall s' "$1"
    find "$2" -path '*-reports/*.txt' ! -name '*-output.txt' -newer "$RESULTS/started" \
        -exec sed -n 's/^Tests run.*Time elapsed: \([0-9,]*\).* in \(.*\)/\1 \2/p' {} + |
        tr -d , | sort -rn | awk 'NR <= 20 { printf "%6d  %s\n", $1, $2 }'
}

report() {
    slowest_classes "class with real clocks" .
    slowest_classes "class in virtual time, including its waits for the CPU" "$work/virtual"
    slowest_classes "class on the laptop" "$work/laptop"
    printf '\n%6s %6s  %s\n' 'wall s' 'CPU s' step
    while read -r wall user system title; do
        printf '%6d %6d  %s\n' "$wall" $((user + system)) "$title"
    done < "$work/steps"
    printf '%6d %6s  %s\n' $SECONDS '' total
}

finish() {
    [[ -z $background ]] || kill -- "-$background" 2> /dev/null || true
    wait
    report | tee "$RESULTS/times.txt"
    if [[ -s $work/failures ]]; then
        cat "$work/failures"
        echo "The reports of the simulations and of the laptop are kept in $work."
    else
        rm -rf "$work"
    fi
}

touch "$RESULTS/started" "$work/steps" "$work/failures"
