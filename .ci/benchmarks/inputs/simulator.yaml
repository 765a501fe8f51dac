name: simulator
about: The nodes do almost nothing, so the simulator does most of the work.
system: three-phase
n: 16
crypto: ideal
parameters: {slots: 1000, signed: false}
links: {default: {delay: {lognormal: {median: 20 ms, sigma: 0.4}}}}
duration: 10 h
