name: kademlia
about: Four nodes of a distributed hash table over UDP, without faults. `hunt` adds the faults.
system: kademlia
n: 4
duration: 40 s
links:
  default: {delay: {uniform: [1 ms, 20 ms]}}
