# shellcheck shell=sh
du -s -B1 -- "$1/member/snap" 2>/dev/null | cut -f1
