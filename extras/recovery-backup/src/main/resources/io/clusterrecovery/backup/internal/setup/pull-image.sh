# shellcheck shell=sh
# Makes sure that containerd has an image. Argument: the image.
ctr --namespace k8s.io images list --quiet | grep -qxF -- "$1" && exit
if command -v crictl > /dev/null; then crictl pull "$1"; else ctr --namespace k8s.io images pull "$1" > /dev/null; fi
