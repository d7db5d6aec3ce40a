module library

go 1.24

require money v0.0.0

replace money => ./money
