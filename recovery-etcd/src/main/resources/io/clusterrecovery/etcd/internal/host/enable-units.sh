# shellcheck shell=sh
# Lets those of the given units start at each boot that run now, and are not enabled for good.
for unit; do
  case $(systemctl is-active -- "$unit"):$(systemctl is-enabled -- "$unit" 2> /dev/null) in
    activ*:disabled | activ*:enabled-runtime | activ*:linked) systemctl enable --quiet -- "$unit" || exit ;;
  esac
done
