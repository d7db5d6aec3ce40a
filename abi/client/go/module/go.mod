module vtchain/client

go 1.24

require golang.org/x/crypto v0.4.0
