#!/usr/bin/env bash
# Gives the container of machine.sh a stand-in for the internet: a DNS server, and Pebble as a trusted ACME authority at
# https://localhost:14000/dir.
set -euo pipefail
mkdir /run/pebble
cd /run/pebble
retry=(curl --silent --fail --retry 60 --retry-delay 1 --retry-all-errors)

ip address add 192.0.2.10/32 dev lo
# A second address of the machine, on which a firewall blocks port 443. Rules for local addresses come first by default.
ip address add 192.0.2.11/32 dev lo
ip rule add priority 20 lookup local
ip rule delete priority 0
ip rule add priority 10 to 192.0.2.11 dport 443 prohibit
# A router's address: it leads to the machine, which does not have it.
ip route add local 203.0.113.5 dev lo

systemd-run --quiet pebble-challtestsrv -dns01 127.0.0.1:53 -defaultIPv4 '' -defaultIPv6 '' \
    -http01 '' -https01 '' -tlsalpn01 ''
echo 'nameserver 127.0.0.1' >/etc/resolv.conf
for record in counter=192.0.2.10 firewalled=192.0.2.11 router=203.0.113.5 elsewhere=198.51.100.7; do
    "${retry[@]}" localhost:8055/add-a --data "{\"host\":\"${record%=*}.example.org\",\"addresses\":[\"${record#*=}\"]}"
done

openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost \
    -keyout key.pem -out cert.pem 2>/dev/null
cat >config.json <<END
{ "pebble": { "listenAddress": "127.0.0.1:14000", "managementListenAddress": "127.0.0.1:15000",
    "certificate": "cert.pem", "privateKey": "key.pem", "httpPort": 80, "tlsPort": 443 } }
END
systemd-run --quiet --same-dir --setenv PEBBLE_VA_NOSLEEP=1 --setenv PEBBLE_WFE_NONCEREJECT=0 \
    pebble -config config.json -dnsserver 127.0.0.1:53
"${retry[@]}" --cacert cert.pem https://localhost:15000/roots/0 --output /usr/local/share/ca-certificates/pebble.crt
cp cert.pem /usr/local/share/ca-certificates/pebble-api.crt
update-ca-certificates >/dev/null
