# The cluster of .github/workflows/published-images.yml: three workers in three zones, like the nodes of cluster.sh.
apiVersion: kind.x-k8s.io/v1alpha4
kind: Cluster
nodes:
- role: control-plane
- role: worker
  labels: {topology.kubernetes.io/zone: zone-0}
- role: worker
  labels: {topology.kubernetes.io/zone: zone-1}
- role: worker
  labels: {topology.kubernetes.io/zone: zone-2}
