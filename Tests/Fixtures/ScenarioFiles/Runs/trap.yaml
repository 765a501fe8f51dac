name: trap
system: trap
