name: counting
system: counting
n: 3
links: {default: {delay: 1 ms}}
duration: 1 s
seeds: 1..3
formulas: {Started: "F started"}
