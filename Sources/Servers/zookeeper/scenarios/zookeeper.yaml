name: zookeeper
about: Three ZooKeeper servers on the JVM. There are no faults; hunt adds them.
system: zookeeper
duration: 4 s
roles:
  zk:
    count: 3
    args: [-Xmx256m, -XX:-UsePerfData, -XX:TieredStopAtLevel=1, org.apache.zookeeper.server.quorum.QuorumPeerMain, /node/zoo.cfg]
    environment: {CLASSPATH: "/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar"}
    files:
      /node/data/myid: "1{index}"
      /node/zoo.cfg: |
        tickTime=200
        initLimit=10
        syncLimit=5
        dataDir=/node/data
        preAllocSize=64
        clientPort=2181
        admin.enableServer=false
        server.10=zk0:2888:3888
        server.11=zk1:2888:3888
        server.12=zk2:2888:3888
    facts: {leading: "leading - broadcast"}
  app: {client: true}
links:
  default: {delay: {uniform: [1 ms, 5 ms]}}
stores:
  files: {delay: {uniform: [100 us, 1 ms]}}
formulas:
  Progress: "forall n: G (asked(number: n) -> F served(number: n))"
