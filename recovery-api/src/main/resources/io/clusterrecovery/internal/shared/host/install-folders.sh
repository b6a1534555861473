# shellcheck shell=sh
# Makes folders, or corrects those that exist. Arguments: path, mode and owner of each, parents first.
set -eu
umask 022
while [ $# -gt 0 ]; do
  mkdir -p -- "$1"
  # A folder that is right already may be on a read-only file system.
  if [ "$(stat -L -c '%a %U:%G' -- "$1")" != "$2 $3" ]; then
    # A new kubeadm master need not have the users of the old one.
    case $3 in
      *[!0-9:]*)
        ! getent passwd "${3%:*}" > /dev/null || chown -- "${3%:*}" "$1"
        ! getent group "${3#*:}" > /dev/null || chown -- ":${3#*:}" "$1"
        ;;
      *) chown -- "$3" "$1" ;;
    esac
    chmod -- "$2" "$1"
  fi
  shift 3
done
