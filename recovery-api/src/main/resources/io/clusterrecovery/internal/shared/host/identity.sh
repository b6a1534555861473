# shellcheck shell=sh
addresses=$(own_addresses) || exit
echo "machine $(cat /etc/machine-id 2>/dev/null)"
echo "addresses $addresses"
for name in "$@"; do
  echo "name $name $(addresses_of ahosts "$name" 3)"
done
