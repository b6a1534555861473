package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves manifests of static pods out of the kubelet's sight, and back; safe to repeat.
 *
 * @param folder where the kubelet looks for manifests
 * @param aside where they wait
 */
public record ManifestMoves(RemoteHost host, String folder, String aside) {
  /**
   * Moves manifests aside. Arguments: their folder, where to, file names. A copy is whole before
   * the original goes, since the two folders may be on different file systems. Where there is a
   * copy already, what lies in the original's place is the same, or this run's own.
   */
  private static final String ASIDE =
      """
      set -eu
      folder=$1 aside=$2
      shift 2
      umask 077
      mkdir -p "$aside"
      for name in "$@"; do
        if [ ! -e "$aside/$name" ]; then
          [ -e "$folder/$name" ] || continue
          cp -p "$folder/$name" "$aside/.$name.part"
          sync "$aside/.$name.part"
          mv -T "$aside/.$name.part" "$aside/$name"
        fi
        rm -f "$folder/$name"
      done
      sync "$folder"
      """;

  /**
   * Moves manifests back by one rename each, the kubelet reading no file whose name begins with a
   * dot. Arguments as above.
   */
  private static final String BACK =
      """
      set -eu
      folder=$1 aside=$2
      shift 2
      for name in "$@"; do
        [ -e "$aside/$name" ] || continue
        cp -p "$aside/$name" "$folder/.$name.part"
        sync "$folder/.$name.part"
        mv -T "$folder/.$name.part" "$folder/$name"
        rm -f "$aside/$name"
      done
      rm -f "$aside"/.*.part
      rmdir "$aside" 2>/dev/null || true
      sync "$folder"
      """;

  public void aside(List<String> names) {
    move("moving manifests aside", ASIDE, names);
  }

  public void back(List<String> names) {
    move("moving manifests back", BACK, names);
  }

  private void move(String action, String script, List<String> names) {
    List<String> all = new ArrayList<>(List.of(folder, aside));
    all.addAll(names);
    runChecked(host, action, HostScripts.sh(script, all).asRoot());
  }
}
