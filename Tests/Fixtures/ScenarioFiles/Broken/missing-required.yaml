about: Nobody knows what runs here.
crashes:
  - {node: replica 0}
liveness: {}
