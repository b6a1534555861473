# shellcheck shell=bash
# The checks of bin/test that use the built SDK from outside. They run at the top of the checkout.

# The projects that embed the SDK find it here, not in the user's own repository.
repository=file://$PWD/target/repository
snapshot=extras/recovery-cli/src/test/resources/snapshot.db.gz

recover_processes() {
  echo "Recovering three etcd processes, of which two are lost"
  rm -rf target/quick-drill
  # An operator's shell has such a variable, and the drill must ignore it.
  ETCDCTL_CERT=/of/another/cluster \
    bin/drill --processes --quiet --report target/quick-drill < /dev/null > target/quick-drill.log 2>&1 ||
    { cat target/quick-drill.log && return 1; }
  echo "The cluster was recovered. Report: target/quick-drill/report.html"
}

# Takes the linters from the PATH, else from conda-forge.
lint() {
  local tools=${XDG_CACHE_HOME:-$HOME/.cache}/cluster-recovery/linters-2 conda
  local PATH=$PATH:$tools/bin
  if ! type shellcheck actionlint ruff mypy > /dev/null 2>&1; then
    conda=$(command -v micromamba mamba conda | head -n 1)
    [ -z "$conda" ] || "$conda" create -q -y -p "$tools" --override-channels -c conda-forge \
      shellcheck=0.11.0 actionlint=1.7.12 ruff=0.16.9 mypy=2.3.0 > /dev/null
  fi
  if type shellcheck actionlint ruff mypy > /dev/null 2>&1; then
    dev/shellcheck && actionlint .github/workflows/*.yml && lint_python
  else
    not_run+=("shellcheck, actionlint, ruff and mypy. Put them, or micromamba, on the PATH.")
  fi
}

lint_python() {
  local files
  mapfile -t files < <(git ls-files '*.py' | grep -vxFf dev/python-exempt.txt)
  ruff check --no-cache "${files[@]}" &&
    mypy --cache-dir=/dev/null --disallow-untyped-defs --follow-imports=silent "${files[@]}"
}

# Arguments: the project's folder, its dependencies, its further elements.
write_pom() {
  mkdir -p "$1"
  cat > "$1/pom.xml" <<POM
<project><modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId><artifactId>${1##*/}</artifactId><version>1</version>
  <dependencies>$2</dependencies>
  $3
</project>
POM
}

# Runs Error Prone and NullAway on a project outside of this build, whose POM stays a short example.
analyse() {
  local work=$PWD/target/analysis list=org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath
  local sources options
  write_pom "$work" "$(sed -n '/<path>/,/<\/path>/{s/path>/dependency>/;p}' pom.xml)" \
    "<properties>$(grep -E '<(errorprone|nullaway).version>' pom.xml)</properties>"
  mapfile -t sources < <(find "$1/src" -name '*.java')
  mapfile -t options < <(sed 's/^/-J/; s/ /=/' .mvn/jvm.config)
  mvn -B -q -f "$work" "$list" "-Dmdep.outputFile=$work/checkers" &&
    mvn -B -q -f "$1" "-Drecovery.repository=$repository" "$list" "-Dmdep.outputFile=$work/libraries" &&
    "${JAVA_HOME:+$JAVA_HOME/bin/}javac" "${options[@]}" -XDcompilePolicy=simple --should-stop=ifError=FLOW -Werror \
      "$(sed -n 's|.*<analysis>\(.*\)</analysis>|\1|p' pom.xml | sed 's/OnlyNullMarked=true/AnnotatedPackages=example/')" \
      -processorpath "$(< "$work/checkers")" -cp "$(< "$work/libraries")" -d "$work/classes" "${sources[@]}"
}

# A plain project that has only what was deployed. Its JUnit test recovers a cluster in memory, and
# its programs run on the class path and the module path.
build_consumer() {
  local project=$1 target=$1/target
  mvn -B -q -f "$project" "-Drecovery.repository=$repository" clean package &&
    grep 'Tests run: [1-9].*Skipped: 0' "$target/surefire-reports/example.RecoveryTest.txt" &&
    java -cp "$target/consumer-1.jar:$target/lib/*" example.CheckBackup "$snapshot" &&
    java -cp "$target/consumer-1.jar:$target/lib/*" example.EachClient &&
    java "@$project/module-path.txt" -p "$target/consumer-1.jar:$target/lib" -m consumer/example.EachClient
}

# A company deploys all published modules under its own version, and its project uses them.
release_own_version() {
  local work=$PWD/target/own-release version=1.0.0-own-SNAPSHOT module
  local repository=file://$work/repository
  rm -rf "$work" && mkdir -p "$work/consumer" && bin/install --deploy "own::$repository" --as "$version" || return
  while read -r module; do
    module=$work/repository/io/clusterrecovery/$module/$version
    ls "$module"/*-{sources,javadoc}.jar > /dev/null &&
      unzip -p "$module"/*-1.jar META-INF/MANIFEST.MF | grep "^Recovery-Commit: $(dev/commit)" > /dev/null || return
  done < <(sed -n '/bom</d; s|.*<artifactId>\(recovery-[a-z0-9-]*\)<.*|\1|p' extras/recovery-modules-bom/pom.xml)
  ! grep -r --include='*.pom' 0.1.0-SNAPSHOT "$work/repository" &&
    cp -r recovery-examples/consumer/{src,module-path.txt} "$work/consumer" &&
    sed "s|0.1.0-SNAPSHOT|$version|" recovery-examples/consumer/pom.xml > "$work/consumer/pom.xml" &&
    build_consumer "$work/consumer"
}

# Maven chooses this SLF4J for a project that names an AWS service first.
use_older_slf4j() {
  local project=recovery-examples/consumer target=recovery-examples/consumer/target
  mvn -B -q -f "$project" "-Drecovery.repository=$repository" dependency:copy -Dartifact=org.slf4j:slf4j-api:1.7.36 &&
    java -cp "$target/dependency/*:$target/consumer-1.jar:$target/lib/*" example.EachClient
}

# The same project as releases showed it: it leaves the versions of libraries to recovery-bom.
build_released_consumer() {
  local project=target/released-consumer
  local library='<dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId></dependency>'
  rm -rf "$project" && mkdir -p "$project" &&
    cp -r recovery-examples/consumer/{src,module-path.txt} "$project" &&
    sed -e 's|recovery-modules-bom|recovery-bom|' -e 's|<rules>|&<requireUpperBoundDeps/>|' \
      -e "s|^  <dependencies>|&$library|" recovery-examples/consumer/pom.xml > "$project/pom.xml" &&
    build_consumer "$project"
}

# A project with the dependencies of the manual's page, without the BOM, gets one version of Netty.
resolve_without_bom() {
  local project=target/without-bom
  write_pom "$project" "$(sed -n '/^<dependency>/,/^<\/dependency>/p' docs/restore.md)" \
    "<repositories><repository><id>recovery</id><url>$repository</url></repository></repositories>"
  mvn -B -q -U -f "$project" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:list \
    -DincludeGroupIds=io.netty -DoutputFile=netty.txt &&
    [ "$(grep -o ':4\.[0-9.]*Final' "$project/netty.txt" | sort -u | wc -l)" = 1 ]
}

# The archive for other hosts, unpacked and used without a home, a locale or a place to write to.
unpack_archive() {
  local folder=target/dist
  rm -rf "$folder" && bin/dist "$folder" && tar -xzf "$folder"/*.tar.gz -C "$folder" &&
    (cd "$folder"/*/ && sha256sum --check --quiet SHA256SUMS) &&
    (cd "$folder" && sha256sum --check --quiet ./*.sha256) &&
    lists_its_libraries "$folder"/*/ &&
    sh "$folder"/*/bin/recover --version | grep -F "(commit $(dev/commit))" &&
    is_executable_in_zip "$folder"/*.zip /bin/recover &&
    env -i "PATH=$PATH" ${JAVA_HOME:+"JAVA_HOME=$JAVA_HOME"} TMPDIR=/nowhere \
      "$folder"/*/bin/recover inspect "$snapshot"
}

# The CycloneDX list has the hash of each jar, apart from the command's own and the examples.
lists_its_libraries() {
  local jar
  for jar in "$1"/lib/*.jar; do
    [[ ${jar##*/} =~ ^recovery-(cli|examples)- ]] ||
      grep -q "$(sha256sum < "$jar" | cut -d ' ' -f 1)" "$1/sbom.cdx.json" ||
      { echo "sbom.cdx.json lacks $jar" >&2 && return 1; }
  done
}

is_executable_in_zip() {
  python3 -c 'import sys, zipfile
entries = zipfile.ZipFile(sys.argv[1]).infolist()
sys.exit(not any(e.filename.endswith(sys.argv[2]) and e.external_attr >> 16 & 0o100 for e in entries))' "$@"
}

# The archive's prompt answers: at its first start, and again with the cache that this start has made.
ask_prompt() {
  local cache=$PWD/target/dist/cache
  rm -rf "$cache"
  ask_once "$cache" &&
    timeout 120 sh -c "until ls $cache/cluster-recovery/shell-*.jsa 2> /dev/null; do sleep 0.2; done" &&
    ask_once "$cache"
}

ask_once() {
  echo '"answer " + EtcdCluster.at(URI.create("http://127.0.0.1:1")).build()' |
    env -i "PATH=$PATH" "JAVA_HOME=${JAVA_HOME:-}" "XDG_CACHE_HOME=$1" target/dist/*/bin/shell > "$1.out" 2>&1 &&
    grep '"answer etcd at ' "$1.out" && ! grep -E '^WARNING:.*(restricted|Unsafe)' "$1.out"
}

# A project outside of this build, with versions that its framework chooses.
embed() {
  mvn -B -ntp -f "$1" "-Drecovery.repository=$repository" \
    "-Dlab.jvm=$PWD/extras/recovery-testkit/jvm/bin/java" clean verify
}

# The same with the framework's major version before. Arguments: the project's name, that version.
embed_older() {
  local older=$PWD/target/$1-$2
  mkdir -p "$older"
  cp -r "recovery-examples/$1/src" "$older"
  sed "s|version>4\.[0-9.]*</|version>$2</|" "recovery-examples/$1/pom.xml" > "$older/pom.xml"
  embed "$older"
}
