#!/bin/sh
# Starts a strict Postfix in the current folder. It relays to another port, and keeps a copy of each email in copies/.
# Usage: postfix.sh PORT RELAY_PORT
set -eu
chmod 755 .
mkdir conf queue
install -d -o nobody copies
cat >conf/main.cf <<END
compatibility_level = 3.6
queue_directory = $PWD/queue
data_directory = $PWD/data
maillog_file_prefixes = $PWD
maillog_file = $PWD/log
myhostname = smtp.example.org
mydestination =
alias_maps =
inet_protocols = ipv4
mynetworks = 127.0.0.0/8
relayhost = [127.0.0.1]:$2
smtp_dns_support_level = disabled
smtpd_peername_lookup = no
in_flow_delay = 0
always_bcc = copy@example.net
transport_maps = inline:{copy@example.net=copy:}
# Each connection gets new processes, which read this file again.
max_use = 1
strict_rfc821_envelopes = yes
strict_7bit_headers = yes
strict_8bitmime_body = yes
strict_mime_encoding_domain = yes
smtpd_helo_required = yes
smtpd_helo_restrictions = reject_invalid_helo_hostname, reject_non_fqdn_helo_hostname
smtpd_sender_restrictions = reject_non_fqdn_sender, check_sender_access inline:{example.org=OK}, reject
smtpd_relay_restrictions = reject_non_fqdn_recipient, permit_mynetworks, reject_unauth_destination
smtpd_data_restrictions = reject_unauth_pipelining
END
cat >conf/master.cf <<END
127.0.0.1:$1 inet n - n - - smtpd
cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
proxymap unix - - n - - proxymap
anvil unix - - n - 1 anvil
scache unix - - n - 1 scache
smtp unix - - n - 1 smtp
copy unix - n n - - pipe user=nobody argv=/bin/dd of=$PWD/copies/\${queue_id}.eml
postlog unix-dgram n - n - 1 postlogd
END
# Postfix waits before it reads a file that has just changed.
touch -d '1 minute ago' conf/*
/usr/sbin/postfix -c "$PWD/conf" start >/dev/null 2>&1 </dev/null || { cat log; exit 1; }
