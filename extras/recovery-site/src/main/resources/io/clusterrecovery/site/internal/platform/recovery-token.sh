# shellcheck shell=sh
# Prints "token=PATH" for the recovery token of the API server's newest revision that has one.
# Argument: the folder of the revisions.
for file in "$1"kube-apiserver-pod-*/secrets/localhost-recovery-client-token/token; do
  [ ! -s "$file" ] || echo "token=$file"
done | sort -V | tail -n 1
