# shellcheck shell=sh
# Prints how this host's recovery scripts work; see ReleaseScripts.
tools=/usr/local/bin/openshift-recovery-tools recover=/usr/local/bin/etcd-member-recover.sh
if grep -qsF storage.googleapis.com/etcd "$tools"; then
  echo "release=$(grep -hsoE 'v3[.][0-9]+[.][0-9]+' "$recover" /usr/local/bin/etcd-snapshot-restore.sh "$tools" | head -n 1)"
fi
! grep -qsE '^ *ETCD_CONFIG=.*(RUN_ENV|/run/etcd/environment)' "$recover" || echo transient=yes
! grep -qs '^#\[recover\]' /etc/etcd/etcd.conf || echo block=yes
