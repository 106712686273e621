#!/usr/bin/env bash
# Starts a Kubernetes control plane without a node, in containers on the "pods" network. Writes its files and a
# kubeconfig to a folder.
#   control-plane.sh FOLDER
set -euo pipefail
mkdir -p "$1" && cd "$1"

start() { # start <program> <network> <argument ...>: runs a host program in an empty container.
    podman run -d --name "$1" --network "$2" -v "$(command -v "$1"):/usr/bin/$1:ro" -v "$PWD:$PWD" -w "$PWD" "$BASE_IMAGE" "$1" "${@:3}"
}

podman network create pods
start etcd pods --data-dir /etcd
address=$(podman inspect etcd --format '{{.NetworkSettings.Networks.pods.IPAddress}}')
token=$(openssl rand -hex 24)
echo "$token,admin,admin,system:masters" >tokens.csv
openssl req -x509 -newkey rsa:2048 -nodes -keyout server.key -out ca.crt -subj /CN=kubernetes -addext "subjectAltName=IP:$address"
start kube-apiserver container:etcd --etcd-servers http://127.0.0.1:2379 --service-cluster-ip-range 10.96.0.0/24 \
    --tls-cert-file ca.crt --tls-private-key-file server.key --token-auth-file tokens.csv --authorization-mode RBAC \
    --service-account-issuer https://kubernetes.default.svc --service-account-key-file server.key --service-account-signing-key-file server.key
cat >kubeconfig <<END
clusters: [{ name: test, cluster: { server: "https://$address:6443", certificate-authority: ca.crt } }]
users: [{ name: test, user: { token: "$token" } }]
contexts: [{ name: test, context: { cluster: test, user: test, namespace: actors } }]
current-context: test
END
curl -fsS --retry 60 --retry-delay 1 --retry-all-errors --cacert ca.crt -H "Authorization: Bearer $token" "https://$address:6443/readyz"
start kube-controller-manager container:etcd --kubeconfig kubeconfig --leader-elect=false --secure-port 0 \
    --controllers deployment,replicaset,serviceaccount,horizontalpodautoscaling,disruption --horizontal-pod-autoscaler-sync-period 2s
