# shellcheck shell=sh
# Defines "telling": a filter for etcd's log that keeps the newest lines of a crash, of a start that
# succeeded, and of a slow disk, and prints each after "log=".
telling() {
  grep -aE 'panic|"level":"fatal"|fatal error| C [|] | E [|] etcdmain: error verifying|fault address|slow fdatasync|ready to serve client|starting a new election|elected leader' |
    grep -avE '^[^{]*([.]go:[0-9]+|[(]0x[0-9a-f]+|[(][{]0x|[(]\.\.\.[)]|[.](Panicf?|panic)[(])' |
    tail -n 40 | cut -c 1-1500 | sed 's/^/log=/'
}
