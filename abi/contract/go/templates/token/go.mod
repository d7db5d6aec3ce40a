module token

go 1.24

require vtchain v0.0.0

// `vtchain contract build` links the SDK here, for editors and `go vet`.
replace vtchain => ./build/sdk
