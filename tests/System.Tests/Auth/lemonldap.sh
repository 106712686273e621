#!/bin/sh
# Runs a private LemonLDAP::NG portal in the current folder, until standard input closes. It has its
# demonstration users, and its default settings except for those that docs/operate/single-sign-on.md names.
# The file clock-offset holds the number of seconds by which its clock is ahead.
#   lemonldap.sh PORT SITE CLIENT_SECRET SIGNATURE_ALGORITHM
set -eu
port=$1 site=$2 secret=$3 algorithm=$4

mkdir conf cache sessions locks
echo 0 >clock-offset
openssl genrsa -out private.pem 2048
openssl rsa -in private.pem -pubout -out public.pem

cat >lemonldap-ng.ini <<INI
[all]
logger = Lemonldap::NG::Common::Logger::Std
logLevel = notice
[configuration]
type = File
dirName = $PWD/conf
[portal]
staticPrefix = /static
templateDir = /usr/share/lemonldap-ng/portal/templates
languages = en
INI

jq --null-input --arg portal "http://localhost:$port/" --arg site "$site" --arg secret "$secret" \
    --arg algorithm "$algorithm" --rawfile private private.pem --rawfile public public.pem '{
    cfgNum: 1,
    cfgDate: 1,
    locationRules: {},
    portalDisplayRegister: 0,
    portal: $portal,
    domain: "localhost",
    key: "only-for-tests",
    globalStorageOptions: { Directory: "sessions", LockDirectory: "locks" },
    persistentStorage: "Apache::Session::File",
    persistentStorageOptions: { Directory: "sessions", LockDirectory: "locks" },
    localSessionStorageOptions: { cache_root: "cache" },
    oidcServiceIgnoreScopeForClaims: 1,
    issuerDBOpenIDConnectActivation: 1,
    oidcServicePrivateKeySig: $private,
    oidcServicePublicKeySig: $public,
    oidcServiceKeyIdSig: "test-key",
    oidcRPMetaDataExportedVars: { actors: { name: "cn", roles: "groups" } },
    oidcRPMetaDataOptions: { actors: {
        oidcRPMetaDataOptionsClientID: "actors",
        oidcRPMetaDataOptionsClientSecret: $secret,
        oidcRPMetaDataOptionsRedirectUris: "\($site)/console/oidc/callback",
        oidcRPMetaDataOptionsIDTokenSignAlg: $algorithm
    } }
}' >conf/lmConf-1.json

cat >portal.psgi <<'PERL'
BEGIN {
    *CORE::GLOBAL::time = sub () {
        open my $offset, '<', 'clock-offset' or die $!;
        return CORE::time + <$offset>;
    };
}
my $portal = do '/usr/share/lemonldap-ng/portal/htdocs/index.psgi' or die $@;

# plackup closes each connection without announcing it, and .NET would try to reuse the connection.
sub {
    Plack::Util::response_cb( $portal->(shift), sub { push @{ $_[0][1] }, Connection => 'close'; return } );
};
PERL

LLNG_DEFAULTCONFFILE=$PWD/lemonldap-ng.ini plackup --env deployment --host 127.0.0.1 --port "$port" portal.psgi &
cat >/dev/null
kill $!
wait
