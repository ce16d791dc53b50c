# Sourced by .ci/run. Runs its steps, in the foreground or the background, and reports their times.
readonly RESULTS=$PWD/target/ci
rm -rf "$RESULTS"
mkdir -p "$RESULTS"
work=$(mktemp -d /tmp/gossip-ci.XXXXXX)
chmod a+x "$work"
background=()
trap finish EXIT

section() {
    printf '\n==== %d:%02d %s ====\n' $((SECONDS / 60)) $((SECONDS % 60)) "$*"
}

# step TITLE COMMAND...: runs a command without input, and records its times.
step() {
    local title=$1 status=0
    local TIMEFORMAT="%0R %0U %0S $title"
    section "$title: ${*:2}"
    # Without the subshell, the CPU time would include that of a background job that ends meanwhile.
    (time "${@:2}" < /dev/null 2>&1) 2>> "$work/steps" || status=$?
    ((status == 0)) || echo "FAILED: $title" >> "$work/failures"
    return $status
}

# in_background NAME COMMAND...: starts a command at the lowest priority, in a process group so that all its processes can be ended.
in_background() {
    set -m
    (
        sh -c 'renice -n 19 -p $PPID'
        "${@:2}"
    ) > "$RESULTS/$1.log" 2>&1 &
    background[$!]=$1
    set +m
}

# Prints the output of each background job when it has ended, and fails with the first that has failed.
await_background() {
    local job status=0
    for job in "${!background[@]}"; do
        section "waiting for ${background[job]}"
        wait "$job" || status=$?
        cat "$RESULTS/${background[job]}.log"
        unset "background[job]"
        ((status == 0)) || return $status
    done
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
    local job
    for job in "${!background[@]}"; do
        kill -- "-$job" 2> /dev/null || true
    done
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
