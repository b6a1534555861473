# shellcheck shell=sh
umask 077 && mkdir -p "$(dirname "$1")" && cat > "$1.part" && sync "$1.part" && mv -T "$1.part" "$1"
