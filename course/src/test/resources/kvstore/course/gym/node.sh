#!/bin/sh
# A node for the workload echo, and what else a program may do. The first argument says which.

answer() { # line
    printf '%s\n' "$1" | sed -E 's/"src":"([^"]*)","dest":"([^"]*)"/"src":"\2","dest":"\1"/
        s/"type":"([[:lower:]]*)"/"type":"\1_ok"/
        s/"msg_id"/"in_reply_to"/'
}

case $1 in
    dies)
        echo 'no configuration found' >&2
        exit 7
        ;;
    nonsense) printf 'Hello\033[2J\n' ;;
    long) head -c 2000000 /dev/zero | tr '\0' x ;;
    stays) # and so does what it has started
        trap '' TERM
        sleep 600 &
        echo $! >child
        ;;
esac
while read -r line; do
    case $1:$line in
        silent:* | deaf:*'"type":"echo"'*) ;;
        twice:*'"type":"echo"'*)
            answer "$line"
            answer "$line"
            ;;
        nobody:*'"type":"echo"'*) answer "$line" | sed 's/"dest":"[^"]*"/"dest":"somebody"/' ;;
        forwards:*'"dest":"n1"'*'"type":"echo"'*) printf '%s\n' "$line" | sed 's/"dest":"n1"/"dest":"n2"/' ;;
        pretends:*'"type":"echo"'*) answer "$line" | sed 's/"src":"n1"/"src":"c7"/' ;;
        refuses:*'"type":"echo"'*) answer "$line" | sed 's/"type":"echo_ok"/"type":"error","code":11/' ;;
        *) answer "$line" ;;
    esac
done
