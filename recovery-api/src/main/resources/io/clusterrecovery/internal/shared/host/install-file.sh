# shellcheck shell=sh
# Writes standard input to a file, by one rename. Another file in its place is kept in a folder.
# Arguments: the path, its mode, its owner, that folder.
set -eu
path=$1 mode=$2 owner=$3 kept=$4
folder=$(dirname "$path")
(umask 022 && mkdir -p "$folder")
# The system may provide the same file in a read-only /usr.
if [ -f "$path" ] && [ ! -w "$folder" ]; then
  [ "$(sha256sum)" != "$(sha256sum < "$path")" ] || exit 0
  echo "$folder is read-only, and has another $(basename "$path") than the backup" >&2
  exit 1
fi
umask 077
part=$folder/.$(basename "$path").part
cat > "$part"
if [ -e "$path" ] && [ "$(sha256sum < "$path")" != "$(sha256sum < "$part")" ] && [ ! -e "$kept$path" ]; then
  mkdir -p "$kept$folder"
  cp -p -- "$path" "$kept$path"
fi
chown -- "$owner" "$part"
chmod -- "$mode" "$part"
sync "$part"
case $path in
  # The kubelet rotates only a certificate behind a link (client-go, certificate_store.go).
  */kubelet-*-current.pem)
    mv -T -- "$part" "${path%-current.pem}-restored.pem"
    ln -sfT -- "${path%-current.pem}-restored.pem" "$path"
    ;;
  *) mv -T -- "$part" "$path" ;;
esac
