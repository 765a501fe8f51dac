module server

go 1.19

require nocturne v0.0.0

replace nocturne => ../../../Sources/Adapters/go
