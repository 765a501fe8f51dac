# --set n=three
# --set link.default.delay=5ms
# --set links.default.delay=5
# --set clients={count: 2
# --set seeds=
# --set a..b=1
# --set crashes.0.at=1 s
name: broken
system: ledger
