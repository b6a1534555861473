# shellcheck shell=sh
addresses=$(own_addresses) || exit
echo "machine $(cat /etc/machine-id 2>/dev/null)"
echo "addresses $addresses"
for name in "$@"; do
  echo "name $name $(timeout 3 getent ahosts "$name" | cut -d' ' -f1 | sort -u | tr '\n' ' ')"
done
