# shellcheck shell=sh
# Lists files: mode, owner, length, path. A line "link PATH" follows if a link leads to the file.
# Arguments: paths that count only if they are files; then "--" and the places, which may be folders.
# /etc/kubernetes/tmp has the copies of etcd's data that kubeadm's upgrades leave. The drop-ins of
# this SDK belong to one run.
depth=0
for place in "$@"; do
  if [ "$place" = -- ]; then
    depth=100
  elif [ -e "$place" ]; then
    listed=$(find -L "$place" -maxdepth $depth -type f ! -path '/etc/kubernetes/tmp/*' \
      ! -path '/etc/systemd/system/*cluster-recovery*' -exec stat -L -c '%a %U:%G %s %n' {} +) || exit
    printf '%s\n' "$listed"
    printf '%s\n' "$listed" | while read -r _ _ _ file; do
      [ -z "$file" ] || [ "$(readlink -f -- "$file")" = "$file" ] || printf 'link %s\n' "$file"
    done
  fi
done
