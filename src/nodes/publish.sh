#!/usr/bin/env bash
# publish.sh NAMESPACE NAME PORT[:TARGET]...: gives a server that runs beside the nodes a Service. It has the address of the API server,
# which pods can reach.
set -euo pipefail
address=$(kubectl get endpointslice kubernetes -o 'jsonpath={.endpoints[0].addresses[0]}')
family=IPv4 ports='' targets=''
[[ $address != *:* ]] || family=IPv6
for port in "${@:3}"; do
  ports+="{name: https-${port%:*}, port: ${port%:*}}," targets+="{name: https-${port%:*}, port: ${port#*:}},"
done
kubectl apply -f - <<END
{apiVersion: v1, kind: Namespace, metadata: {name: $1}}
---
{apiVersion: v1, kind: Service, metadata: {name: $2, namespace: $1}, spec: {ports: [${ports%,}]}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: $2, namespace: $1, labels: {kubernetes.io/service-name: $2}}
addressType: $family
endpoints: [{addresses: ["$address"]}]
ports: [${targets%,}]
END
