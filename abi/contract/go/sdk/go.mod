module vtchain

go 1.24

tool (
	vtchain/generate
	vtchain/shrink
)
