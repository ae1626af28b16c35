package main

import (
	"context"
	"fmt"
	"os"
	"sort"
	"strconv"
	"sync/atomic"
	"time"

	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/errors"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
)

// readyAfter is the annotation of a pod that is not ready at once: a duration such as 5s, or never.
const readyAfter = "statefulstack.dev/ready-after"

// nodes plays the scheduler, the kubelets and the storage system: no container runs, and no disk is made.
//
// Each event moves an object on by one step, from the state that the event shows. Where the object has changed since, the
// update is refused, and the event of that change does the work.
type nodes struct {
	kubernetes.Interface
	informers informers.SharedInformerFactory
	addresses atomic.Uint32
}

func playNodes() {
	config, err := clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG"))
	if err != nil {
		panic(err)
	}
	config.QPS = -1
	config.ContentType = "application/vnd.kubernetes.protobuf"
	client := kubernetes.NewForConfigOrDie(config)
	n := &nodes{Interface: client, informers: informers.NewSharedInformerFactory(client, 0)}
	n.informers.Core().V1().Nodes().Informer()
	n.informers.Start(context.Background().Done())
	n.informers.WaitForCacheSync(context.Background().Done())
	watch(n.informers.Core().V1().Pods().Informer(), n.pod)
	watch(n.informers.Core().V1().PersistentVolumeClaims().Informer(), n.claim)
	watch(n.informers.Core().V1().PersistentVolumeClaims().Informer(), n.bindWaiting)
	watch(n.informers.Core().V1().PersistentVolumes().Informer(), n.volume)
	n.informers.Start(context.Background().Done())
	select {}
}

func watch[T any](informer cache.SharedIndexInformer, step func(T) error) {
	play := func(object any) {
		go func() { report(step(object.(T))) }()
	}
	_, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{AddFunc: play, UpdateFunc: func(_, now any) { play(now) }})
	if err != nil {
		panic(err)
	}
}

// report is silent where another event came first.
func report(err error) {
	if err != nil && !errors.IsNotFound(err) && !errors.IsConflict(err) && !errors.IsAlreadyExists(err) {
		fmt.Fprintln(os.Stderr, err)
	}
}

func (n *nodes) pod(old *core.Pod) error {
	pod := old.DeepCopy()
	pods := n.CoreV1().Pods(pod.Namespace)
	owner := meta.GetControllerOf(pod)
	switch {
	case pod.DeletionTimestamp != nil:
		return pods.Delete(context.Background(), pod.Name, meta.DeleteOptions{
			GracePeriodSeconds: new(int64), Preconditions: meta.NewUIDPreconditions(string(pod.UID)),
		})
	case pod.Spec.NodeName == "":
		return n.bind(pod)
	case pod.Status.PodIP == "":
		number := n.addresses.Add(1)
		pod.Status.PodIP = fmt.Sprintf("10.128.%d.%d", number/250%250, number%250+1)
		pod.Status.PodIPs = []core.PodIP{{IP: pod.Status.PodIP}}
		now := meta.Now()
		pod.Status.StartTime = &now
		pod.Status.Phase = core.PodRunning
		setReady(pod, core.ConditionFalse)
	case pod.Status.Phase != core.PodRunning || isReady(pod):
		return nil
	case owner != nil && owner.Kind == "Job":
		pod.Status.Phase = core.PodSucceeded
	default:
		wait := pod.Annotations[readyAfter]
		if wait == "never" {
			return nil
		}
		if wait != "" {
			duration, err := time.ParseDuration(wait)
			if err != nil {
				return err
			}
			time.Sleep(time.Until(pod.Status.StartTime.Add(duration)))
		}
		setReady(pod, core.ConditionTrue)
	}
	_, err := pods.UpdateStatus(context.Background(), pod, meta.UpdateOptions{})
	return err
}

// bind gives the pods of a set to the nodes in turn, as constraints on their spread ask. Like the scheduler, it waits for a pod's
// claims: tests expect that a ready pod has its volumes.
func (n *nodes) bind(pod *core.Pod) error {
	claims := n.informers.Core().V1().PersistentVolumeClaims().Lister().PersistentVolumeClaims(pod.Namespace)
	for _, volume := range pod.Spec.Volumes {
		if volume.PersistentVolumeClaim == nil {
			continue
		}
		claim, err := claims.Get(volume.PersistentVolumeClaim.ClaimName)
		if err != nil || claim.Status.Phase != core.ClaimBound {
			return err
		}
	}
	all, err := n.informers.Core().V1().Nodes().Lister().List(labels.Everything())
	if err != nil {
		return err
	}
	sort.Slice(all, func(i, j int) bool { return all[i].Name < all[j].Name })
	index, _ := strconv.Atoi(pod.Labels["apps.kubernetes.io/pod-index"])
	return n.CoreV1().Pods(pod.Namespace).Bind(context.Background(), &core.Binding{
		ObjectMeta: meta.ObjectMeta{Name: pod.Name, UID: pod.UID},
		Target:     core.ObjectReference{Kind: "Node", Name: all[index%len(all)].Name},
	}, meta.CreateOptions{})
}

// bindWaiting looks again at the pods that may have waited for a claim.
func (n *nodes) bindWaiting(claim *core.PersistentVolumeClaim) error {
	if claim.Status.Phase != core.ClaimBound {
		return nil
	}
	pods, err := n.informers.Core().V1().Pods().Lister().Pods(claim.Namespace).List(labels.Everything())
	for _, pod := range pods {
		if pod.Spec.NodeName == "" {
			report(n.pod(pod))
		}
	}
	return err
}

func isReady(pod *core.Pod) bool {
	for _, condition := range pod.Status.Conditions {
		if condition.Type == core.PodReady {
			return condition.Status == core.ConditionTrue
		}
	}
	return false
}

// setReady says that it has been so for years, so that nobody waits for minReadySeconds.
func setReady(pod *core.Pod, ready core.ConditionStatus) {
	since := meta.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)
	pod.Status.Conditions = []core.PodCondition{
		{Type: core.PodScheduled, Status: core.ConditionTrue, LastTransitionTime: since},
		{Type: core.PodInitialized, Status: core.ConditionTrue, LastTransitionTime: since},
		{Type: core.ContainersReady, Status: ready, LastTransitionTime: since},
		{Type: core.PodReady, Status: ready, LastTransitionTime: since},
	}
}

// claim makes the volume that a claim asks for, and lets it grow with the claim.
func (n *nodes) claim(old *core.PersistentVolumeClaim) error {
	claim := old.DeepCopy()
	size := claim.Spec.Resources.Requests[core.ResourceStorage]
	switch {
	case claim.Spec.VolumeName == "" && claim.Annotations["volume.kubernetes.io/storage-provisioner"] != "":
		_, err := n.CoreV1().PersistentVolumes().Create(context.Background(), &core.PersistentVolume{
			ObjectMeta: meta.ObjectMeta{Name: "pvc-" + string(claim.UID)},
			Spec: core.PersistentVolumeSpec{
				AccessModes: claim.Spec.AccessModes,
				Capacity:    core.ResourceList{core.ResourceStorage: size},
				ClaimRef: &core.ObjectReference{
					Kind: "PersistentVolumeClaim", Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID,
				},
				PersistentVolumeReclaimPolicy: core.PersistentVolumeReclaimDelete,
				PersistentVolumeSource: core.PersistentVolumeSource{
					CSI: &core.CSIPersistentVolumeSource{Driver: "played", VolumeHandle: string(claim.UID)},
				},
				StorageClassName: *claim.Spec.StorageClassName,
				VolumeMode:       claim.Spec.VolumeMode,
			},
		}, meta.CreateOptions{})
		return err
	case claim.Status.Phase == core.ClaimBound && size.Cmp(*claim.Status.Capacity.Storage()) > 0:
		claim.Status.Capacity[core.ResourceStorage] = size
		_, err := n.CoreV1().PersistentVolumeClaims(claim.Namespace).UpdateStatus(context.Background(), claim, meta.UpdateOptions{})
		return err
	}
	return nil
}

// volume ends with its claim.
func (n *nodes) volume(volume *core.PersistentVolume) error {
	if volume.Status.Phase != core.VolumeReleased || volume.DeletionTimestamp != nil {
		return nil
	}
	return n.CoreV1().PersistentVolumes().Delete(context.Background(), volume.Name, meta.DeleteOptions{})
}
