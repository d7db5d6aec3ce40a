module money

go 1.24
