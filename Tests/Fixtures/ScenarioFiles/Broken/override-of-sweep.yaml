# --set replicaDelay=soon
name: broken
system: ledger
let: {replicaDelay: 1 ms}
links: {a: {delay: $replicaDelay}}
sweep: {replicaDelay: [1 ms, 2 ms]}
