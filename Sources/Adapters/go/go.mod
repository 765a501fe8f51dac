module nocturne

go 1.19
