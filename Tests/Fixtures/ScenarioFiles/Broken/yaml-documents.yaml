name: broken
system: ledger
---
name: second
