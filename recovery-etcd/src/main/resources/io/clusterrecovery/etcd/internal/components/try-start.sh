# shellcheck shell=sh
# Tries for StartTrial what a start of etcd needs, and starts nothing. Arguments: the unit, the id of the
# running process, the program, the user, its group and its further groups; each may be empty. Then paths.
# Standard input may hold secrets, and has these lines:
#   flag WORD         of the command line
#   variable WORD     a variable of etcd, written as a flag
#   environment LINE  another variable
export LC_ALL=C
unit=$1 pid=$2 program=$3 user=${4:-0} group=$5 groups=$6
shift 6
IFS='
'
set -f
cd / || exit
input=$(cat)
given() { printf '%s\n' "$input" | sed -n "s/^$1 //p"; }

if [ -n "$unit" ]; then
  shown=$(systemctl show "$unit" --property=Group,SupplementaryGroups,DynamicUser,AmbientCapabilities,ExecStartPre,ExecStartEx \
    --property=RootDirectory,RootImage,StateDirectory,LogsDirectory,Requires,Requisite,BindsTo,ReadWritePaths,ReadOnlyPaths,InaccessiblePaths) || exit
  property() { printf '%s\n' "$shown" | sed -n "s/^$1=//p" | tr ' ' '\n'; }
  group=$(property Group) groups=$(property SupplementaryGroups)
  printf '%s\n' "$shown" | grep -qE '^(ExecStartPre=.|Root(Directory|Image)=.|DynamicUser=yes|Ambient.*dac|ExecStartEx=.*flags=[a-z -]*(privileged|no-setuid))' &&
    echo prepared=yes
  [ -z "$(property StateDirectory)$(property LogsDirectory)" ] || echo folders=yes
  for helper in $(printf '%s\n' "$shown" | sed -n 's|^ExecStartPre={ path=\(/[^;]*\) ;.*ignore_errors=no.*|\1|p'); do
    changed=$(stat -L -c %Z -- "$helper" 2> /dev/null)
    [ -x "$helper" ] || changed=missing
    echo "helper=$changed $helper"
  done
  conditions=$(systemctl cat "$unit" 2> /dev/null | sed -n -E 's/^(Condition|Assert)(Path(Exists|Is[A-Za-z]*)|File[A-Za-z]*|DirectoryNotEmpty)=([^%]*)$/\4/p')
  for path in $conditions $(property ReadWritePaths) $(property ReadOnlyPaths) $(property InaccessiblePaths); do
    case $path in /*) [ -e "$path" ] || echo "missing=$path" ;; esac
  done
  for needed in $(property Requires) $(property Requisite) $(property BindsTo); do
    case $needed in
      *.service) systemctl show "$needed" --property=LoadState,ActiveState | sed -n -E "s/^.*=(not-found|masked|bad-setting|error|failed)$/needed=$needed is \1/p" ;;
    esac
  done
fi

number_of() {
  case $2 in
    *[!0-9]*) getent "$1" "$2" | cut -d : -f 3 ;;
    *) echo "$2" ;;
  esac
}
uid=$(number_of passwd "$user")
[ -n "$uid" ] || echo "unknown=user $user"
# A unit's user also has the groups of the host's database (systemd.exec(5)); a pod's has not.
own=0
[ -z "$unit" ] || own=$(id -G "$user" 2> /dev/null | tr ' ' '\n')
gids=
for name in $group $own $groups; do
  gid=$(number_of group "$name")
  if [ -n "$gid" ]; then gids=$gids${gids:+,}$gid; else echo "unknown=group $name"; fi
done
if [ -n "$pid" ] && [ -n "$uid" ] && running=$(sed -n 's/^Uid:.\([0-9]*\).*/\1/p' "/proc/$pid/status" 2> /dev/null); then
  [ "$running" = "$uid" ] || echo other_user=yes
fi

as_user() {
  if [ "$uid" = 0 ]; then "$@"; else setpriv --reuid="$uid" --regid="${gids%%,*}" --groups="$gids" "$@"; fi
}
as_user true 2> /dev/null || { echo as_root=yes && uid=0; }

i=0
for path in "$@"; do
  describe_path "$i" "$path"
  stat -L -c "changed$i=%Z" -- "$path" 2> /dev/null
  [ ! -L "$path" ] || { stat -c "changed$i=%Z" -- "$path" && echo "link$i=yes"; }
  # A volume leaves out the host's folders above it.
  [ -n "$unit" ] || { cd "${path%/*}/" 2> /dev/null && path=./${path##*/}; }
  # shellcheck disable=SC2016 # the inner shell expands these
  as_user sh -c 'for right in r w x; do test "-$right" "$2" || echo "denied$1=$right"; done' sh "$i" "$path" || exit
  i=$((i + 1))
done

if [ -n "$pid" ] && running=$(tr '\000' '\n' 2> /dev/null < "/proc/$pid/environ") && [ -n "$running" ]; then
  for line in $(given environment); do
    case $IFS$running$IFS in
      *"$IFS$line$IFS"*) ;;
      *) echo "differs=${line%%=*}" ;;
    esac
  done
fi

# etcd parses its flags, and ends at --version before it reads anything else (server/etcdmain/config.go).
# Prints its complaint.
try_flags() {
  said=$("$program" --version "$@" --version 2>&1 < /dev/null) && return
  printf '%s\n' "$said" | grep -aE -m 1 '^flag (provided|needs)|^invalid |^bad flag|is not a valid flag' || echo untried
}

version_of() { "$1" --version 2> /dev/null | sed -n 's/^etcd Version: //p'; }

# A script is not tried, because it may start etcd whatever its arguments are.
if [ -f "$program" ] && [ "$(head -c 2 -- "$program" | tr -d '\000')" != '#!' ]; then
  version=$(version_of "$program")
  echo "version=$version"
  # shellcheck disable=SC3013 # dash and bash have -ef
  if [ -e "/proc/$pid/exe" ] && [ ! "$program" -ef "/proc/$pid/exe" ] && ! cmp -s "$program" "/proc/$pid/exe"; then
    echo "replaced=$(version_of "/proc/$pid/exe")"
  fi
  # shellcheck disable=SC2046 # one word a line
  if [ -n "$version" ] && [ -n "$(try_flags $(given variable) $(given flag))" ]; then
    try_flags $(given flag) | sed 's/^/rejected_flag=/'
    # etcd ignores a variable that it does not know (pkg/flags/flag.go).
    for word in $(given variable); do
      case $(try_flags "$word") in invalid*) echo "rejected_variable=${word%%=*}" ;; esac
    done
  fi
fi
echo looked=yes
