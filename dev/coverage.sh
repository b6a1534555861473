# shellcheck shell=bash
# The coverage report of bin/test. One report has the library and the command, because many rules are
# tested from another module. These functions run at the top of the checkout.

# Prints the folder of a JDK that always loads JaCoCo, so that the JVMs which tests start are measured
# too. JAVA_TOOL_OPTIONS would add a line to each screen that a test reads.
install_jacoco() {
  local part version=0.8.16 home=$PWD/target/jacoco bin=${JAVA_HOME:+$JAVA_HOME/bin/} modules
  rm -rf target/coverage "$home"
  write_pom "$home" '' ''
  for part in "agent:$version:jar:runtime" "cli:$version:jar:nodeps"; do
    mvn -B -q -f "$home" dependency:copy "-Dartifact=org.jacoco:org.jacoco.$part" -Dmdep.stripVersion \
      "-DoutputDirectory=$home" >&2 || return
  done
  # A JDK without jmods cannot link jlink itself (JEP 493). An incubating module would print a warning.
  modules=$("${bin}java" --list-modules | sed 's/@.*//' | grep -vE 'jlink|jpackage|incubator' | paste -sd ,)
  "${bin}jlink" --add-modules "$modules" --output "$home/jdk" \
    "--add-options=-javaagent:$home/org.jacoco.agent-runtime.jar=destfile=$home/all.exec,includes=io.clusterrecovery.*" >&2 &&
    echo "$home/jdk"
}

report_coverage() {
  local module parts=()
  for module in recovery-{api,ssh,etcd,k8s,aws} extras/recovery-{site,backup,cli}; do
    parts+=(--classfiles "$module/target/classes" --sourcefiles "$module/src/main/java")
  done
  mkdir -p target/coverage &&
    "${JAVA_HOME:+$JAVA_HOME/bin/}java" -jar target/jacoco/org.jacoco.cli-nodeps.jar report target/jacoco/all.exec \
      "${parts[@]}" --quiet --html target/coverage --xml target/coverage/jacoco.xml --csv target/coverage/jacoco.csv &&
    awk -F , 'NR > 1 { missed += $6; covered += $7 }
      END { printf "Covered: %d of %d branches. See target/coverage/index.html\n", covered, covered + missed }' \
      target/coverage/jacoco.csv
}
