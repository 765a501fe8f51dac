name: broken
system: ledger
clients:
	count: 2
