name: queue
about: A queue with a model of its own. Lost replies make the clients repeat their requests.
system: queue
n: 3
clients:
  count: 2
  load: {model: closed, commands: 6}
links:
  default: {delay: {uniform: [1 ms, 20 ms]}, loss: 10 %}
duration: 60 s
seeds: 1..20
cases:
  - {name: correct, expect: {Linearizable: holds, completed: 12}}
  - {name: stack, set: {parameters.bug: stack}, expect: {Linearizable: violated}}
  - {name: repeats, set: {parameters.bug: repeats}, expect: {Linearizable: violated}}
