module example.com/bft

go 1.19
