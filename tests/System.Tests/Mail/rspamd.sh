#!/bin/sh
# Scores the emails in copies/ with a private rspamd, and writes each result beside its email, as JSON.
# It uses the default rules, except those that need the network: they judge a domain's DNS records and reputation.
# Usage: rspamd.sh PORT
set -eu
home=$PWD/rspamd
mkdir -p "$home/override.d"
for module in rbl spf dkim dmarc arc asn fuzzy_check hfilter once_received; do
  echo 'enabled = false;' >"$home/override.d/$module.conf"
done
echo 'enabled = false;' | tee "$home/override.d/worker-proxy.inc" >"$home/override.d/worker-controller.inc"
echo "bind_socket = \"127.0.0.1:$1\"; count = 1;" >"$home/override.d/worker-normal.inc"
echo 'disable_hyperscan = true; dns { nameserver = ["127.0.0.1:9"]; timeout = 0.1s; retransmits = 1; }' \
  >"$home/override.d/options.inc"
rspamd --no-fork --insecure --var=LOCAL_CONFDIR="$home" --var=DBDIR="$home" --var=RUNDIR="$home" \
  --var=LOGDIR="$home" >"$home/output" 2>&1 &
trap 'kill $!; wait' EXIT
for email in copies/*.eml; do
  curl --silent --fail --noproxy '*' --retry 60 --retry-delay 1 --retry-connrefused \
    --data-binary "@$email" --output "$email.json" "http://127.0.0.1:$1/checkv2"
done
