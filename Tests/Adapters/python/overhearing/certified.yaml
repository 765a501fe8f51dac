name: certified
system: certified
n: 4
formulas: {Agreement: "G (count v: decided(value: v) <= 1)"}
check: {byzantine: {nodes: replica 0}}
