package io.clusterrecovery.drill.outages;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.util.List;

/** A platform's part of the drill that loses all masters. */
public interface TotalLoss {
  /** {@return the lab} */
  Outage.Kind kind();

  /** {@return lines for the site file that the platform's lab needs} */
  String siteLines(Lab lab);

  /** Gives the cluster what a recovery can lose, before the backup. */
  void prepare(OutageLab lab);

  /** {@return the new masters, the first one first} Destroys all old ones. */
  List<LabHost> lose(OutageLab lab);

  /** {@return what is checked after the recovery, besides members and objects} */
  List<Check> checks(OutageLab lab, List<LabHost> masters);

  /**
   * {@return the beginnings of the lines of progress at which the recovery can be killed, in their
   * order}
   */
  List<String> killPoints();
}
