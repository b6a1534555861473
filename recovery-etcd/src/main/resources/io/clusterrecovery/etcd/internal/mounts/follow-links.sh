# shellcheck shell=sh
number=0
for rest; do
  at='' links=0
  while [ -n "$rest" ]; do
    name=${rest%%/*}
    case $rest in */*) rest=${rest#*/} ;; *) rest= ;; esac
    case $name in
      '' | .) continue ;;
      ..) at=${at%/*}; continue ;;
    esac
    at=$at/$name
    echo "via $number $at"
    [ -L "$at" ] && [ $links -lt 40 ] || continue
    links=$((links + 1)) to=$(readlink -- "$at")
    case $to in /*) at= ;; *) at=${at%/*} ;; esac
    rest=$to/$rest
  done
  echo "end $number ${at:-/}"
  number=$((number + 1))
done
