// SPDX-License-Identifier: Apache-2.0

// Shrink makes the output of Go's linker smaller, and names the largest imports if
// it is still too large for the chain. The build script runs it:
//
//	shrink CODE INTERFACE PACKAGES MODULE
//
// It replaces CODE. PACKAGES is the output of `go list -deps -json`.
package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"go/parser"
	"go/token"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// maxPackage is the chain's limit for the code together with its interface.
const maxPackage = 4 << 20

func main() {
	if len(os.Args) != 5 {
		exit("usage: shrink CODE INTERFACE PACKAGES MODULE")
	}
	m := parse(must(os.ReadFile(os.Args[1])))
	m.removeFileCalls()
	m.compressData()
	code := m.encode()
	if size := len(code) + len(must(os.ReadFile(os.Args[2]))); size > maxPackage {
		reportImports(readPackages(os.Args[3]), os.Args[4], m.functions)
		exit(fmt.Sprintf("the contract has %d KiB, but the chain accepts %d KiB; replace one of these imports, "+
			"or move the code that needs it to a second contract", (size+1023)>>10, maxPackage>>10))
	}
	must(0, os.WriteFile(os.Args[1], code, 0o666))
}

func exit(message any) {
	fmt.Fprintln(os.Stderr, message)
	os.Exit(1)
}

func must[T any](value T, err error) T {
	if err != nil {
		exit(err)
	}
	return value
}

type goPackage struct {
	ImportPath, Dir string
	GoFiles, Deps   []string
}

func readPackages(file string) map[string]goPackage {
	packages := map[string]goPackage{}
	for decoder := json.NewDecoder(must(os.Open(file))); decoder.More(); {
		var p goPackage
		must(0, decoder.Decode(&p))
		packages[p.ImportPath] = p
	}
	return packages
}

// findImports returns the first "file:line" at which the module imports each
// package of another.
func findImports(packages map[string]goPackage, module string) map[string]string {
	isOwn := func(path string) bool { return strings.HasPrefix(path+"/", module+"/") }
	places, positions := map[string]string{}, token.NewFileSet()
	for _, path := range slices.Sorted(maps.Keys(packages)) {
		if !isOwn(path) {
			continue
		}
		for _, name := range packages[path].GoFiles {
			name = filepath.Join(packages[path].Dir, name)
			for _, spec := range must(parser.ParseFile(positions, name, nil, parser.ImportsOnly)).Imports {
				if imported := strings.Trim(spec.Path.Value, "\"`"); !isOwn(imported) && !strings.HasPrefix(imported, "vtchain/") && places[imported] == "" {
					file := must(filepath.Rel(packages[module].Dir, name))
					places[imported] = fmt.Sprintf("%s:%d", file, positions.Position(spec.Pos()).Line)
				}
			}
		}
	}
	return places
}

// reportImports prints the five imports that add the most code to Go's runtime.
func reportImports(packages map[string]goPackage, module string, functions iter.Seq2[string, []byte]) {
	replacedByLinker := regexp.MustCompile(`[^\w.]`)
	own := map[string]int{}
	for name, body := range functions {
		// A path may have dots too, so each one may end it.
		for end, c := range name {
			if c == '.' {
				own[name[:end]] += len(body)
			}
		}
	}
	places, sizes := findImports(packages, module), map[string]int{}
	for path := range places {
		for _, needed := range append(packages[path].Deps, path) {
			if needed != "runtime" && !slices.Contains(packages["runtime"].Deps, needed) {
				sizes[path] += own[replacedByLinker.ReplaceAllString(needed, "_")]
			}
		}
	}
	paths := slices.SortedFunc(maps.Keys(places), func(a, b string) int {
		return cmp.Or(sizes[b]-sizes[a], cmp.Compare(a, b))
	})
	for _, path := range paths[:min(5, len(paths))] {
		fmt.Fprintf(os.Stderr, "%s: %s adds %d KiB of code, with the packages that it imports\n", places[path], path, sizes[path]>>10)
	}
}
