# shellcheck shell=sh
# Runs OpenShift's own backup script, and prints the two files that it has made.
# Arguments: a new folder, and those of the script. The files are not encrypted, so a timer removes
# them also if the SDK is killed.
set -eu
folder=$1
shift
umask 077
rm -rf -- "$folder"
mkdir -p -- "$folder"
systemd-run --quiet --collect --on-active=1h rm -rf -- "$folder"
/usr/local/bin/cluster-backup.sh "$@" "$folder" >&2
ls -d "$folder"/snapshot_*.db "$folder"/static_kuberesources_*.tar.gz
