name: least
system: counter
