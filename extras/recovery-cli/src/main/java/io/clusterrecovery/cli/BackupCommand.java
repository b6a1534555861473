package io.clusterrecovery.cli;

import picocli.CommandLine.Command;

@Command(
    name = "backup",
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Take, follow, list, verify and prune encrypted backups of the control plane.",
      "The section 'backup' of the site file has the store and the keys. To restore a backup, give it to 'recover run' as --snapshot."
    },
    subcommands = {
      BackupTakeCommand.class,
      BackupFollowCommand.class,
      BackupListCommand.class,
      BackupVerifyCommand.class,
      BackupPruneCommand.class
    })
final class BackupCommand {}
