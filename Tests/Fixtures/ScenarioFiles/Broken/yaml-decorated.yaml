name: &a broken
system: !<tag:x> ledger
n: [&b 4,!t 5, *b]
about: é &c d
links: &long-anchor
  a: {delay: !!str   25 ms}
f: ! 1
cores: &e !x 1
? &k pauses
: []
