var store = Backup.toS3("s3://backups/eu1", "s3-keys").endpoint("https://s3.storage.svc.cluster.local:8333").ca("s3-ca", "ca.crt");
emit(StatefulStack.postgresql("shop").namespace("production").replicas(1).memory("512Mi").backup(store.keep(1)),
     StatefulStack.cassandra("ring").namespace("production").replicas(1).memory("2Gi").backup(store.keep(1)));
