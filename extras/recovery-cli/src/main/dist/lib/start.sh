# Finds Java and what a quick start needs. Read by the commands in bin, which set $home and $name.

java=$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java") || {
  echo "$name: there is no Java in ${JAVA_HOME:-PATH}. Install a JDK 25 or newer, or set JAVA_HOME." >&2
  exit 3
}
java=$(readlink -f "$java" 2> /dev/null || echo "$java")
release=${java%/bin/java}/release
version=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$release" 2> /dev/null) || version=
# On a Mac, and with a version manager, java is a stub outside the JDK.
if [ -z "$version" ]; then
  answer=$("$java" -version 2>&1 < /dev/null) || {
    printf '%s\n' "$answer" "$name: $java does not start. Install a JDK 25 or newer, or set JAVA_HOME." >&2
    exit 3
  }
  version=$(printf '%s\n' "$answer" | sed -n 's/^[a-z]* version "\([0-9]*\).*/\1/p')
fi
if [ "${version:-25}" -lt 25 ]; then
  echo "$name: $java is too old. Install a JDK 25 or newer, or set JAVA_HOME." >&2
  exit 3
fi

# zstd and Netty use native code and Unsafe, of which Java warns (JEP 472, JEP 498).
native="--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow"

# Without a locale, Java could not open files whose names are not ASCII.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in
  '' | C | POSIX) export LC_ALL=C.UTF-8 ;;
esac

# A person reads and answers here, or only programs do.
terminal=
[ ! -t 0 ] || [ ! -t 1 ] || terminal=-Drecover.terminal=true

# Jars alone: a JVM ignores an archive of classes when there is a folder on its class path.
classes=$(printf '%s:' "$home"/lib/*.jar)

# Prints a folder for files that make the next start quicker; fails if there is none.
cache() {
  for folder in "${XDG_CACHE_HOME:-${HOME:-/nowhere}/.cache}/cluster-recovery" \
    "${TMPDIR:-/tmp}/cluster-recovery-$(id -u)"; do
    mkdir -p -m 700 "$folder" 2> /dev/null && [ -O "$folder" ] && [ -w "$folder" ] &&
      echo "$folder" && return
  done
  return 1
}

# Prints the archive of classes for this command, this folder and this Java.
archive() {
  made=$(ls -lL "$home"/lib/recovery-*.jar "$release" 2> /dev/null | cksum | tr -d ' ')
  folder=$(cache) && echo "$folder/$name-$made.jsa"
}
