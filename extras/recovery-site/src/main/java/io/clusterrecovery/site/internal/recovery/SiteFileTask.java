package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The task to correct a site file whose masters have changed. A remedy that has discovered its
 * cluster leaves the task too, because the nightly backup has a site file. An old file works only
 * while one of its masters is still right.
 */
public final class SiteFileTask {

  private SiteFileTask() {}

  /** {@return the step, with the task if the masters have changed} */
  public static <R> RecoveryStep<R> addTo(RecoveryStep<R> step, boolean changed) {
    return changed
        ? OpenTasks.leaving(
            step, TaskSubject.SITE_FILE.name(), () -> Optional.of(OpenTasks.CORRECT_SITE_FILE))
        : step;
  }

  /**
   * {@return whether the description lacks one of these masters} A recovery on empty hosts has a
   * task of its own.
   */
  static boolean lacksAny(SiteLayout layout, List<Master> joined) {
    return layout.first().isEmpty()
        && layout.description().stream()
            .anyMatch(cluster ->
                joined.stream()
                    .anyMatch(master -> cluster.connections().described(master).isEmpty()));
  }

  /** {@return whether a change removes a described master, and brings no unknown one} */
  static boolean onlyShrinks(SiteSettings settings) {
    SiteLayout layout = settings.layout();
    List<Master> fresh = settings.masters().there();
    return layout.description().isPresent()
        && !lacksAny(layout, fresh)
        && !fresh.containsAll(
            Stream.concat(settings.lost().stream(), layout.retired().stream()).toList());
  }
}
