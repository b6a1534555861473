# shellcheck shell=bash
# The coverage report of bin/test. One report has the library and the command, because many rules are
# tested from another module. These functions run at the top of the checkout.

# Removes the last report, and prints the JVM option that loads the agent.
install_jacoco() {
  local part version=0.8.16
  rm -rf target/coverage target/jacoco
  for part in "agent:$version:jar:runtime" "cli:$version:jar:nodeps"; do
    mvn -B -q -N dependency:copy "-Dartifact=org.jacoco:org.jacoco.$part" -Dmdep.stripVersion \
      -DoutputDirectory=target/jacoco >&2 || return
  done
  echo "-javaagent:$PWD/target/jacoco/org.jacoco.agent-runtime.jar=destfile=$PWD/target/jacoco/all.exec,includes=io.clusterrecovery.*"
}

report_coverage() {
  local module parts=()
  for module in recovery-{api,ssh,etcd,k8s,aws} extras/recovery-{site,backup,cli}; do
    parts+=(--classfiles "$module/target/classes" --sourcefiles "$module/src/main/java")
  done
  mkdir -p target/coverage &&
    "${JAVA_HOME:+$JAVA_HOME/bin/}java" -jar target/jacoco/org.jacoco.cli-nodeps.jar report target/jacoco/all.exec \
      "${parts[@]}" --quiet --html target/coverage --xml target/coverage/jacoco.xml &&
    echo "Coverage: target/coverage/index.html"
}
