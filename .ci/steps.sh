# Sourced by .ci/run and .ci/full. Runs their steps, continues after a failed one, and summarizes all failures in the last lines.

logs=$(mktemp -d)
trap 'kill $(jobs -p) 2> /dev/null || true; wait; rm -rf "$logs"' EXIT
declare -A background=()
failed=()
times=

# These lines fail a step even if Maven exits with 0, as it does after a skipped test or with -Dmaven.test.failure.ignore.
problems='SKIPPED: |<<< (FAILURE|ERROR)!|^\[ERROR\] .*(There was a timeout|There was an error in the fork|The forked VM terminated)'

# step NAME COMMAND...
step() {
    local name=$1 began=$SECONDS status=0
    shift
    "$@" 2>&1 | tee "$logs/$name" || status=$?
    record "$name" $status $began
}

# start NAME COMMAND...: runs a step in the background, on the processor time that the other steps leave idle.
start() {
    nice -n 19 "${@:2}" > "$logs/$1" 2>&1 &
    background[$1]=$!
}

# await NAME: waits for a background step. Only the wait counts as its time.
await() {
    local began=$SECONDS status=0
    wait "${background[$1]}" || { status=$?; cat "$logs/$1"; }
    record "$1" $status $began
}

record() {
    times+="${times:+, }$1 $((SECONDS - $3)) s"
    if [ "$2" -ne 0 ] || grep -aqE "$problems" "$logs/$1"; then
        failed+=("$1")
    fi
}

# finish COMMAND: prints the summary and exits. COMMAND repeats the run.
finish() {
    grep -rahoE 'FORBIDDEN: .*' "$logs" | sort | uniq -c || true # tests that this machine forbids; see Privileges.java
    if [ ${#failed[@]} -eq 0 ]; then
        echo "Passed in $SECONDS s ($times): $1"
        exit 0
    fi
    local name details="$problems"'|^ +again: |^\[(ERROR|WARNING)\] .*\.java:\[|^\[ERROR\] Failed to execute goal'
    for name in "${failed[@]}"; do
        printf '\nFailures in %s:\n' "$name"
        { grep -aE "$details" "$logs/$name" || tail -n 15 "$logs/$name"; } | awk '
            /Tests run:/ || seen[$0]++ { next }
            ++lines <= 40 { print "  " substr($0, 1, 500) }
            END { if (lines > 40) print "  and " lines - 40 " more lines; see above" }'
    done
    echo "FAILED in $SECONDS s ($times): ${failed[*]}. To repeat: $1"
    exit 1
}
