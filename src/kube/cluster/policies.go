package main

import (
	"context"
	"log"
	"os"

	"github.com/florianl/go-nfqueue/v2"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/kube-network-policies/pkg/api"
	"sigs.k8s.io/kube-network-policies/pkg/network"
	"sigs.k8s.io/kube-network-policies/pkg/networkpolicy"
	"sigs.k8s.io/kube-network-policies/pkg/podinfo"
)

// enforcePolicies accepts or drops each packet in netfilter's queue 100, as the policy engine of kube-network-policies decides.
//
// Upstream's dataplane controller is not used. It fills the queue with the packets of only one node's pods, through an nftables
// expression that not every kernel has. src/nodes/network.sh fills the queue for all nodes.
func enforcePolicies() {
	ctx := context.Background()
	engine := startPolicyEngine()
	queue, err := nfqueue.Open(&nfqueue.Config{
		NfQueue:      100,
		Flags:        nfqueue.NfQaCfgFlagGSO,
		Copymode:     nfqueue.NfQnlCopyPacket,
		MaxPacketLen: 128, // the headers
		MaxQueueLen:  1024,
	})
	if err != nil {
		log.Fatal(err)
	}
	onPacket := func(queued nfqueue.Attribute) int {
		verdict := nfqueue.NfDrop
		if isAllowed(ctx, engine, *queued.Payload) {
			verdict = nfqueue.NfAccept
		}
		if err := queue.SetVerdict(*queued.PacketID, verdict); err != nil {
			log.Printf("cannot send a verdict: %v", err)
		}
		return 0
	}
	onError := func(err error) int {
		log.Printf("cannot read the queue: %v", err)
		return 0 // continue
	}
	if err := queue.RegisterWithErrorFunc(ctx, onPacket, onError); err != nil {
		log.Fatal(err)
	}
	select {}
}

// startPolicyEngine returns an engine that has read all pods, namespaces and NetworkPolicies, and follows their changes.
func startPolicyEngine() *networkpolicy.PolicyEngine {
	config, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	if err != nil {
		log.Fatal(err)
	}
	factory := informers.NewSharedInformerFactory(kubernetes.NewForConfigOrDie(config), 0)
	pods, namespaces := factory.Core().V1().Pods(), factory.Core().V1().Namespaces()
	resolver, err := podinfo.NewInformerResolver(pods.Informer())
	if err != nil {
		log.Fatal(err)
	}
	provider, err := podinfo.NewInformerProvider(pods, namespaces, nil, nil, []podinfo.IPResolver{resolver})
	if err != nil {
		log.Fatal(err)
	}
	// Without a node name, the engine evaluates the egress of every node's pods.
	policies := networkpolicy.NewStandardNetworkPolicy("", namespaces, pods, factory.Networking().V1().NetworkPolicies())
	factory.Start(nil)
	factory.WaitForCacheSync(nil)
	return networkpolicy.NewPolicyEngine(provider, []api.PolicyEvaluator{policies})
}

func isAllowed(ctx context.Context, engine *networkpolicy.PolicyEngine, headers []byte) bool {
	packet, err := network.ParsePacket(headers)
	if err != nil {
		log.Printf("dropping a packet that cannot be parsed: %v", err)
		return false
	}
	allowed, err := engine.EvaluatePacket(ctx, &packet)
	if err != nil {
		log.Printf("dropping a packet that cannot be evaluated: %v", err)
		return false
	}
	return allowed
}
