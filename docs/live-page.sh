#!/usr/bin/env bash
# Takes the pictures of the live page: five agents, one of them killed a moment ago. Needs Chromium and curl; GOSSIP names another command than
# ./gossip, CHROMIUM another browser. With a folder as argument it takes more, to look at: wide and narrow, light and dark, 5 and 500 members.
set -euo pipefail

docs=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")" && pwd)
folder=$(mktemp -d)
started=()
finish() {
    kill -9 "${started[@]}" 2> /dev/null || true
    rm -rf "$folder"
}
trap finish EXIT
export XDG_RUNTIME_DIR=$folder

# Waits until what has just been started says $2 into file $1.
await() {
    started+=($!)
    disown
    until grep -q "$2" "$folder/$1"; do
        kill -0 $! || { cat "$folder/$1" >&2; exit 1; }
        sleep 0.1
    done
}
start() {
    "${GOSSIP:-$docs/../gossip}" agent --id "shop-$1" --cluster shop --expect 5 --http 0 "${@:2}" > "$folder/$1" 2>&1 &
    await "$1" 'control socket'
}
page_of() {
    grep -o 'http://[^ ,]*' "$folder/$1" | head -n 1
}

start 0 --set role=orders --set version=1.8
seed=$(grep -o '127.0.0.1:[0-9]*' "$folder/0" | head -n 1)
for i in 1 2 3 4; do
    start "$i" --join "$seed" --set role="$([[ $i -lt 3 ]] && echo orders || echo billing)" --set version="1.$((i % 2 + 7))"
done
page=$(page_of 0)
# The first round trips include class loading, and take a while to leave the averages.
sleep 90
kill -9 "${started[3]}"
sleep 2

# The page $1 as a file $2.
save() {
    curl -s "$1" | sed "s#<head>#<head><base href=\"$1\">#" > "$folder/$2"
}

# File, width, height, address, more options.
picture() {
    "${CHROMIUM:-chromium}" --headless --no-sandbox --disable-gpu --disable-web-security --user-data-dir="$folder/profile" --hide-scrollbars \
        --window-size="$2,$3" --virtual-time-budget=4000 --screenshot="$1" "${@:5}" "$4" > /dev/null 2>&1
}
picture "$docs/live-page.png" 1060 790 "$page"

[[ $# -gt 0 ]] || exit 0
mkdir -p "$1"
java -cp "${CLASSPATH:-$docs/../gossip-cli/target/gossip-run.jar}" "$docs/../extensions/gossip-http/src/test/java/io/gossip/http/MadeUpCluster.java" 0 500 \
    > "$folder/500" 2>&1 &
await 500 http:
dark=--blink-settings=preferredColorScheme=0
for members in 5 500; do
    [[ $members == 5 ]] || page=$(page_of 500)
    picture "$1/$members-wide.png" 1280 1600 "$page"
    picture "$1/$members-wide-dark.png" 1280 1600 "$page" $dark
    # No window is as narrow as a phone.
    save "$page" "$members.html"
    echo "<body style='margin: 0'><iframe src='$members.html' style='width: 390px; height: 2400px; border: 0'></iframe>" > "$folder/phone.html"
    picture "$1/$members-phone.png" 500 2400 "file://$folder/phone.html"
    picture "$1/$members-phone-dark.png" 500 2400 "file://$folder/phone.html" $dark
done
