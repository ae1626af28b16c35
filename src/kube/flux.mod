module statefulstack.dev/kube

go 1.27.0

require github.com/fluxcd/pkg/envsubst v1.10.0
