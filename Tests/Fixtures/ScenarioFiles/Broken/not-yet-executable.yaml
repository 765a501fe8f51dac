name: broken
system: counter
check: {commands: 2}
liveness: {after: 1 s, within: 2 s}
draw: {n: {oneOf: [1, 2]}}
clocks: {a: {skew: 1 s}}
gst: 1 s
partitions: []
pauses: [{node: node 0, at: 1 s, until: 2 s}]
variant: published
