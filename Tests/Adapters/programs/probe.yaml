name: probe
system: probe
n: 2
duration: 1 s
links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
formulas: {Safe: "G !bad", Live: "F good"}
