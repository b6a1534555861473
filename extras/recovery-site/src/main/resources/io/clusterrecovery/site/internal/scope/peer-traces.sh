# shellcheck shell=sh
# Prints the hosts of etcd's peers of which this host still has traces, the surest first.
# Argument: the peer port.
{
  # The old peers go on calling a member that has lost its data.
  ss -Htn "sport = :$1" | awk '{ print $5 }'
  # etcd logs the URLs of each peer that it adds or that calls it (AddPeer and AddRemote in
  # server/etcdserver/api/rafthttp/transport.go), also if it then panics at the leader's heartbeat.
  {
    journalctl --unit 'etcd*' --lines 20000 --output cat --no-pager
    cat /var/log/pods/*_etcd-*/etcd/*.log
  } | grep -aoE '(remote|added)-peer(-peer)?-urls":\["[^"]+' | sed 's,.*://,,' |
    awk '{ line[NR] = $0 } END { for (i = NR; i > 0; i--) print line[i] }'
} 2> /dev/null | sed 's/:[0-9]*$//; s/[][]//g; s/^::ffff://' | awk '!seen[$0]++' | head -n 16
