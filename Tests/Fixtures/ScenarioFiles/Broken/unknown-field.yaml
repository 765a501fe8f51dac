name: broken
system: ledger
client: {count: 2}
links:
  default: {dely: 25 ms, los: 1 %}
weather: sunny
