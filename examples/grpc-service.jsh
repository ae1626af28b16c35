// A gRPC service with client-side load balancing. Clients dial
// dns:///grpc-service-headless.production.svc.cluster.local:50051 with the policy round_robin. Set a max connection age
// of a few minutes on the server, or clients never discover new pods.
//   mvn -q compile exec:java -Dexec.args="run examples/grpc-service.jsh"

emit(
    StatefulStack.headlessDeployment("grpc-service")
        .namespace("production")
        .kubernetesVersion("1.30")
        .image("registry.example.com/grpc-service:1.0")
        .user(1000)
        .port("grpc", 50051)
);

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
