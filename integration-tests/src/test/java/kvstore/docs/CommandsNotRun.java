package kvstore.docs;

import java.util.Set;

/** The commands in the pages' {@code sh} blocks that {@link DocumentationIT} cannot run, each with the reason. */
final class CommandsNotRun {
    static final Set<String> ALL = Set.of(
            "mvn verify", // would run this test recursively
            "./kv simulate hashing", // run by docs/labs/hashing.md
            "grpcurl -plaintext 127.0.0.1:7401 list", // not always installed; KvServerTest sends the same request
            "mvn verify -pl integration-tests -am -Dtest=NONE -Dit.test=DamageIT -Dsurefire.failIfNoSpecifiedTests=false", // DamageIT runs in the same build
            "mvn verify -pl integration-tests -am -Dtest=NONE -Dit.test=FaultIT -Dsurefire.failIfNoSpecifiedTests=false"
                    + " '-Dkvstore.lab.fault=lsm calls IO_ERROR at 17'",
            "mvn verify -pl integration-tests -am -Dtest=NONE -Dit.test=SystemCallIT -Dsurefire.failIfNoSpecifiedTests=false"
                    + " '-Dkvstore.lab.call=lsm SYNC: EIO at fdatasync no. 3 on wal.log'",
            "mvn verify -pl integration-tests -am -Dtest=NONE -Dit.test=PlantedBugsIT -Dsurefire.failIfNoSpecifiedTests=false"
                    + " -Dkvstore.lab.bug=tombstone-dropped",
            "mvn test -pl week1-wal", // these tests have already run in this build
            "mvn test -pl week2-lsm",
            "mvn test -pl week3-compaction",
            "mvn test -pl week4-network",
            "mvn test -pl week4-network -Dtest=SameAsRedisTest -Dkvstore.commands=1000000",
            "mvn -f learn/week4 test -Dtest=KvClientTest -Dsurefire.failIfNoSpecifiedTests=false", // needs exercises
            "mvn test -pl week5-hashing",
            "mvn test -pl week5-hashing -Dtest=MethodTest",
            "mvn test -pl week6-replication",
            "mvn test -pl week6-replication -Dtest=StandbyTest",
            "./kv crash-lab replication", // the page runs it with fewer runs
            "./kv follow 127.0.0.1:7401 --data copy --port 7402", // these need a server; see StandbyIT
            "./kv --connect 127.0.0.1:7402 get user:1",
            "./kv --connect 127.0.0.1:7402 stats",
            "./kv promote --data copy",
            "./kv serve --data copy",
            "mvn test -pl week7-raft",
            "mvn test -pl week7-raft -Dtest=LogTest",
            "./kv raft --bug old-terms-committed", // fails by design; RaftCommandTest runs another bug
            "./kv raft --bug longer-log-wins --seeds 10000",
            // These need a cluster at fixed ports; see OperatorsFirstDayIT.
            "./kv cluster start --secure",
            "./kv users add shop --write shop: --read price:",
            "export KV_CONNECT=127.0.0.1 KV_CERTS=cluster/certs/admin/ca.crt KV_USER=shop KV_PASSWORD=…",
            "./kv put shop:1 tea",
            "./kv get secret",
            "./kv cluster monitoring monitoring",
            "./kv users add prometheus --password-file monitoring/password",
            "prometheus --config.file monitoring/prometheus.yml",
            "./kv --connect 127.0.0.1 get user:1",
            "./kv --connect 127.0.0.1 --certs cluster/certs/admin get user:1",
            "./kv users add shop --write shop: --read price: --password-file shop.txt",
            "export KV_CONNECT=127.0.0.1 KV_CERTS=cluster/certs/admin/ca.crt KV_USER=shop KV_PASSWORD=$(cat shop.txt)",
            "./kv scan",
            "./kv scan --prefix shop:",
            "./kv users set shop --read price:",
            "./kv certs renew 127.0.0.1 --dir cluster/certs --days 10",
            "./kv certs renew 127.0.0.1 --dir cluster/certs",
            "openssl x509 -in cluster/certs/127.0.0.1/tls.crt -noout -text",
            "./kv certs create 127.0.0.1 --dir other",
            "./kv --connect 127.0.0.1 --certs other/admin get user:1",
            "prometheus --config.file monitoring/prometheus.yml --web.listen-address 127.0.0.1:9090",
            "./kv cluster kill 2",
            "./kv cluster kill 3",
            "curl --cacert monitoring/ca.crt https://127.0.0.1:7701/livez",
            "curl --cacert monitoring/ca.crt https://127.0.0.1:7701/readyz",
            "./kv cluster restart",
            "./kv cluster set disk-refuse 999TB",
            "./kv --connect 127.0.0.1 --certs cluster/certs/admin put user:1 Alice",
            "./kv --connect 127.0.0.1 --certs cluster/certs/admin delete user:1",
            "./kv cluster set disk-refuse default",
            "curl -s --cacert monitoring/ca.crt -u \"prometheus:$(cat monitoring/password)\" https://127.0.0.1:7701/metrics | grep fsync",
            // These change the machine; see ServiceIT.
            "sudo kv service join 10.0.0.1 --address 10.0.0.3 --certs 10.0.0.3",
            "export KV_CONNECT=10.0.0.1,10.0.0.2,10.0.0.3 KV_CERTS=certs/admin",
            "kv cluster status",
            "kv users add shop --write shop:",
            "systemctl disable --now kvstore",
            "mv /var/lib/kvstore /var/lib/kvstore.old",
            "install -d -o kvstore -g kvstore -m 700 /var/lib/kvstore",
            "kv cluster recover --from /var/lib/kvstore.old --data /var/lib/kvstore --address 10.0.0.1",
            "kv service new --address 10.0.0.1 --certs /etc/kvstore/certs",
            "./kv raft start", // it takes fixed ports; see RaftClusterIT
            "./kv --connect 127.0.0.1:7701,127.0.0.1:7702 put user:1 Alice",
            "./kv raft kill leader",
            "./kv --connect 127.0.0.1:7701,127.0.0.1:7702 get user:1",
            "./kv raft status",
            "./kv raft stop",
            "./kv compare --connect 127.0.0.1:7401 --beside 127.0.0.1:7701",
            "mvn test -pl week9-cluster",
            "mvn verify -pl week9-cluster",
            "mvn test -pl week10-production",
            "mvn verify -pl week10-production",
            "mvn test -pl week11-transactions",
            "mvn test -pl week12-etcd",
            "mvn verify -pl week12-etcd",
            // These need a cluster at fixed ports; see EtcdClientsIT, KubernetesIT and EtcdImportIT.
            "./kv cluster start --etcd-port 2379",
            "export ETCDCTL_ENDPOINTS=127.0.0.1:2379,127.0.0.1:2380,127.0.0.1:2381",
            "etcdctl put city Oslo",
            "curl 127.0.0.1:2379/v3/kv/range -d '{\"key\": \"Y2l0eQ==\"}'",
            "openssl genrsa -out accounts.key 2048",
            "echo \"$(openssl rand -hex 16),admin,admin,system:masters\" > tokens",
            "kube-apiserver --etcd-servers=\"$ETCDCTL_ENDPOINTS\" --bind-address=127.0.0.1 --advertise-address=127.0.0.1 \\",
            "    --endpoint-reconciler-type=none --cert-dir=kube --token-auth-file=tokens --service-account-issuer=https://127.0.0.1 \\",
            "    --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key > apiserver.log 2>&1 &",
            "k() { kubectl --server=https://127.0.0.1:6443 --certificate-authority=kube/apiserver.crt --token=\"$(cut -d, -f1 tokens)\" \"$@\"; }",
            "until k get --raw /readyz 2> /dev/null; do sleep 1; done",
            "k create configmap before --from-literal=fruit=fig",
            "k create configmap after --from-literal=fruit=plum",
            "k get configmaps",
            "./kv cluster start --secure --etcd-port 2379",
            "./kv users add kubernetes --etcd-write-all",
            "./kv certs user kubernetes --dir cluster/certs",
            "./kv etcd import http://10.0.0.9:2379 --data n1 --address 10.0.0.1:7401",
            "./kv node --data n1 --etcd-port 2379 --certs certs/10.0.0.1",
            "etcdctl --endpoints 10.0.0.1:2379 make-mirror 10.0.0.9:2379",
            "etcdctl put fruit fig",
            "etcdctl put fruit plum",
            "etcdctl get fruit --rev 2",
            "etcdctl get fruit -w json",
            "etcdctl watch fruit --rev 2 --prev-kv",
            "etcdctl compaction 3",
            "etcdctl watch fruit --rev 2",
            "mvn test -pl week2-lsm -Dtest='Memtable*'",
            "JAZZER_FUZZ=1 mvn test -pl integration-tests -am -Dtest='ParsersTest#anyBytesAsALog' "
                    + "-Dsurefire.failIfNoSpecifiedTests=false",
            "benchmarks/run publish",
            "benchmarks/run readrandom --stores lsm,rocksdb --rounds 1",
            "benchmarks/run readrandom --stores leveled,rocksdb-bloom --rounds 1",
            "mvn verify -Psoak -Dsoak.minutes=30", // runs for 30 minutes
            "mvn verify -Psoak -Dsoak.minutes=480 '-Dsoak.experiment=of a cluster'",
            "mvn verify -pl integration-tests -am -Dtest=NONE -Dit.test=RandomOperatorIT#aClusterSurvivesItsOperator -Dsurefire.failIfNoSpecifiedTests=false '-Dkvstore.steps=start 4; balance; replace 2; lose 4'",
            "truncate -s 64M /tmp/disk.img", // the lab on power cuts needs root, and two terminals
            "mkfs.ext4 -q -F /tmp/disk.img",
            "mkdir -p /tmp/disk",
            "mount -o loop /tmp/disk.img /tmp/disk",
            "./kv --data /tmp/disk/data --durability sync",
            "perl -e 'open(my $d, \"<\", \"/tmp/disk\") or die $!; ioctl($d, 0x8004587d, pack(\"L\", 2)) or die $!'",
            "umount /tmp/disk",
            "./kv --data /tmp/disk/data scan",
            "jcmd kv.jar JFR.start name=kv filename=kv.jfr", // there is no process to record
            "jcmd kv.jar JFR.stop name=kv",
            "java -XX:StartFlightRecording=filename=kv.jfr,+kvstore.LogForce#threshold=10ms -jar cli/target/kv.jar",
            "./kv view", // these run until interrupted
            "./kv view --engine leveled --workload overwrite --pace slow",
            "./kv watch",
            "./kv serve --data shop --engine leveled",
            "./kv serve --data shop --redis-port 6379",
            "redis-cli SET user:1 '{\"name\":\"Alice\"}'",
            "redis-cli CONFIG SET aof-use-rdb-preamble no",
            "redis-cli CONFIG SET appendonly yes",
            "redis-cli -p 7379 --pipe < appendonlydir/appendonly.aof.1.base.aof",
            "./kv --connect 127.0.0.1:7401 put user:1 '{\"name\":\"Alice\"}'", // there is no server at this port; see
            // ServeIT
            "./kv --connect 127.0.0.1:7401 get user:1",
            "./kv --connect 127.0.0.1:7401",
            "./kv serve --data one --port 7401",
            "./kv serve --data two --port 7402",
            "./kv --sharded --connect 127.0.0.1:7401,127.0.0.1:7402 put user:1 '{\"name\":\"Alice\"}'", // see
            // ShardedTest
            "./kv --sharded --connect 127.0.0.1:7401,127.0.0.1:7402",
            "./kv --sharded --connect 127.0.0.1:7401,127.0.0.1:7402 put city:1 Oslo --if-absent",
            "./kv --sharded --connect 127.0.0.1:7401,127.0.0.1:7402 watch city:",
            "./kv --sharded --connect 127.0.0.1:7401,127.0.0.1:7402 lock backup -- ./backup.sh",
            "./kv --connect 127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403 shards move",
            "./kv --connect 127.0.0.1:7401,127.0.0.1:7402=10.0.0.9:7402 shards move",
            "./kv --connect 127.0.0.1:7401,127.0.0.1:7402 shards status",
            "java -cp cli/target/kv.jar InFlight.java 1 4 16 64 256 1024", // run with other arguments
            "./kv cluster start", // it takes fixed ports; see ClusterIT
            "./kv backup backups",
            "./kv backup check backups",
            "./kv backup /backups/shop --keep 14 --connect 10.0.0.1,10.0.0.2,10.0.0.3", // run by BackupPageIT
            "./kv backup check /backups/shop",
            "./kv restore /backups/shop --prefix shop: --connect 10.0.0.1:7401",
            "./kv restore /backups/shop --data new --address 10.0.0.1:7401",
            "./kv node --data new --certs certs/10.0.0.1",
            "./kv cluster recover --from /var/lib/kvstore",
            "./kv cluster recover --from /var/lib/kvstore --data recovered --address 10.0.0.1:7401",
            "./kv node --data recovered --certs certs/10.0.0.1",
            "./kv --connect 127.0.0.1:7401 put shop:1 apples", // rehearsals at fixed ports
            "./kv --connect 127.0.0.1:7401 put shop:2 pears",
            "./kv --connect 127.0.0.1:7401 delete shop:1",
            "./kv --connect 127.0.0.1:7401 put shop:2 plums",
            "./kv restore backups",
            "./kv --connect 127.0.0.1:7401 scan",
            "./kv --connect 127.0.0.1:7401 put shop:3 cherries",
            "rm -r cluster/n2 cluster/n3",
            "./kv cluster recover --from cluster/n1",
            "./kv cluster recover --from cluster/n1 --data recovered/n1",
            "./kv cluster start --data recovered",
            "./kv cluster add --data recovered",
            "./kv cluster stop --data recovered",
            "./kv restore backups --data restored/n1",
            "./kv cluster start --data restored",
            "./kv cluster stop --data restored",
            "released=\"java -jar $(integration-tests/build-released)\"", // see RollingUpgradeIT
            "$released cluster start",
            "while ./kv --connect 127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403 put now \"$(date)\"; do printf .; done",
            "./kv cluster kill 1",
            "./kv node --check --data cluster/n1",
            "./kv cluster restart 1",
            "$released cluster restart 1",
            "./kv cluster check",
            "export AWS_ACCESS_KEY_ID=… AWS_SECRET_ACCESS_KEY=… AWS_ENDPOINT_URL=https://10.0.0.9:9000", // see
            // ObjectStoreIT
            "./kv backup s3://backups/shop --keep 14 --connect 10.0.0.1:7401",
            "./kv backup check s3://backups/shop",
            "./kv view --connect 127.0.0.1:7401", // runs until interrupted
            "./kv cluster start 5",
            "./kv cluster balance",
            "./kv cluster cut leader 2",
            "./kv cluster heal",
            "./kv cluster status",
            "./kv cluster kill leader",
            "./kv cluster stop",
            "./kv --connect 127.0.0.1:7401,127.0.0.1:7402 get user:1",
            "./kv --connect 127.0.0.1:7401 lock backup -- ./backup.sh",
            "./kv --connect 127.0.0.1:7401 put city:1 Oslo --if-absent",
            "./kv --connect 127.0.0.1:7401 watch city:",
            "./kv --connect 127.0.0.1:7401 elect leader --value 10.0.0.1:8080",
            "./kv node --data n1 --new --address 10.0.0.1:7401", // these are for several machines
            "./kv node --data n2 --join 10.0.0.1:7401 --address 10.0.0.2:7401",
            "docker run -p 7401:7401 -p 7601:7601 -v /opt/kvstore:/opt/kvstore -v n1:/data eclipse-temurin:17"
                    + " java -jar /opt/kvstore/kv.jar node --data /data --new --address 10.0.0.1:7401 --listen 0.0.0.0",
            "./kv node --data n3 --join 10.0.0.1:7401 --address 10.0.0.3:7401",
            "./kv cluster status --connect 10.0.0.1:7401",
            "packages/build", // PackagesIT and ServiceIT do what docs/install.md shows
            "kv certs create 10.0.0.1 10.0.0.2 10.0.0.3",
            "sudo apt install ./kvstore_*.deb",
            "sudo kv service new --address 10.0.0.1 --certs 10.0.0.1",
            "sudo kv service join 10.0.0.1 --address 10.0.0.2 --certs 10.0.0.2",
            "sudo systemctl enable --now kvstore-serve",
            "docker load --input packages/target/kvstore-*-image-*.tar",
            "docker run -p 7401:7401 -p 7601:7601 -v n1:/data -v ./certs/10.0.0.1:/certs:ro"
                    + " kvstore:0.2.0-SNAPSHOT node --new --certs /certs --address 10.0.0.1 --listen 0.0.0.0",
            "mvn -Dmaven.test.skip -Dmaven.install.skip -pl client -am install",
            "mvn spotless:apply", // it changes the sources
            "mvn clean test-compile -Pstatic-analysis", // run by .ci/run
            // This one writes outside of the project.
            "mvn -Dmaven.test.skip -Dmaven.install.skip -pl embedded -am install",
            "mvn -Dmaven.test.skip -Dmaven.install.skip -pl kafka-streams -am install",
            "./kv compare --engines lsm,leveled,leveled:filter=0,leveled:compression=none,leveled:compression=zstd,leveled:cache=0,leveled:compaction=tiered"
                    + " --workloads fillrandom,readrandom,readmissing,readseq --num 300000 --memtable-size 1MB --compressible 50",
            "./kv compare"); // slow, and its output differs between machines

    private CommandsNotRun() {}
}
