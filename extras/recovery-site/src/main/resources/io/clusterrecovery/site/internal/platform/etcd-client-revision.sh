# shellcheck shell=sh
# Prints the newest revision folder of the API server that has all three files. Arguments: the folder
# of static pods' resources, then the files' paths in a revision.
for folder in "$1"/kube-apiserver-pod-[0-9]*/; do
  if [ -s "$folder$2" ] && [ -s "$folder$3" ] && [ -s "$folder$4" ]; then echo "$folder"; fi
done | sort -V | tail -n 1
