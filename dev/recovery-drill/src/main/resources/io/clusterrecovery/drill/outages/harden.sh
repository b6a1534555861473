# shellcheck shell=sh
# Gives a lab host a second factor and a password for sudo.
# Reads the code and the password from /root/secrets. Arguments: lines for sshd_config.
set -eu
cat > /usr/local/sbin/second-factor << 'END'
#!/bin/sh
[ "$(tr -d '\0')" = "$(sed -n 1p /root/secrets)" ]
END
chmod 700 /usr/local/sbin/second-factor
sed -i 's|^@include common-auth|auth requisite pam_exec.so quiet expose_authtok /usr/local/sbin/second-factor\nauth required pam_permit.so|' /etc/pam.d/sshd

sed -n '2s/^/core:/p' /root/secrets | chpasswd
echo 'core ALL=(ALL) ALL' > /etc/sudoers.d/core

# Of each keyword, the first value counts.
before=$(cat /etc/ssh/sshd_config)
printf '%s\n' 'UsePAM yes' 'KbdInteractiveAuthentication yes' \
  'AuthenticationMethods publickey,keyboard-interactive' "$@" "$before" > /etc/ssh/sshd_config
systemctl restart ssh
