// Apicheck compares the exported names of a Go module with those of its releases.
//
//	apicheck NEW OLD...
//
// Each argument is the folder of a module. For each OLD it prints the incompatible changes that
// [golang.org/x/exp/apidiff] finds, one a line, after the name of that folder. Then it prints the public names that
// were added since the last OLD, each after "+". It compiles nothing: it checks the types of the declarations.
//
// The command apidiff compares one package at a time. It calls a type changed when the type has moved to another
// package and left an alias, and then does not look at its fields and methods. So apicheck gives apidiff the whole
// module as one package, in which apidiff follows aliases.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) < 3 {
		log.Fatal("usage: apicheck NEW OLD...")
	}
	l := newLoader()
	current, err := l.load(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}

	var released *types.Package
	for _, dir := range os.Args[2:] {
		released, err = l.load(dir)
		if err != nil {
			log.Fatal(err)
		}
		for _, change := range incompatible(released, current) {
			fmt.Println(filepath.Base(dir), change)
		}
	}

	for _, name := range added(released, current) {
		fmt.Println("+", name)
	}
}

// In a merged package, names begin with one of these. The first letter tells apidiff whether a name is exported.
const (
	public  = "Public·"
	private = "private·"
)

// testBrowser counts as internal. It lies below testdata, because both node and cmd must be able to import it.
const testBrowser = "node/testdata/browser"

// prefixes matches what merging adds to a name in a message. The name of a method's receiver is its first group.
var prefixes = regexp.MustCompile(`^\S+?\.\(?\*?merged\.\w+·([^):]+)\)?|` + public + `|` + private)

// plainMessage describes a change with names like "node/office.Office.Close".
func plainMessage(c apidiff.Change) string { return prefixes.ReplaceAllString(c.Message, "$1") }

// incompatible returns the changes that can break a program, sorted.
func incompatible(released, current *types.Package) []string {
	var changes []string
	for _, c := range apidiff.Changes(released, current).Changes {
		if !c.Compatible {
			changes = append(changes, plainMessage(c))
		}
	}
	slices.Sort(changes)
	return changes
}

// listed is a package as go list describes it.
type listed struct {
	ImportPath, Name, Dir string
	GoFiles, Imports      []string
	ImportMap             map[string]string
	Module                struct {
		Path string
		Main bool
	}
}

// A loader checks a library once for all modules that have the same versions of it and of what it imports.
type loader struct {
	fset      *token.FileSet
	libraries map[string]*types.Package // by folder and imported packages
}

func newLoader() loader { return loader{token.NewFileSet(), map[string]*types.Package{}} }

// load returns the declarations of the module in dir as one package.
func (l loader) load(dir string) (*types.Package, error) {
	list := exec.Command("go", "list", "-deps", "-json=ImportPath,Name,Dir,GoFiles,Imports,ImportMap,Module", "./...")
	list.Dir, list.Stderr = dir, os.Stderr
	list.Env = append(os.Environ(), "CGO_ENABLED=0")
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("list the packages in %s: %w", dir, err)
	}
	checked := map[string]*types.Package{"unsafe": types.Unsafe}
	own := map[string]*types.Package{}
	for d := json.NewDecoder(bytes.NewReader(out)); d.More(); { // A package comes after those that it imports.
		var p listed
		if err := d.Decode(&p); err != nil {
			return nil, err
		}
		if p.ImportPath == "unsafe" || p.Name == "main" {
			continue
		}
		if checked[p.ImportPath], err = l.checkOnce(p, checked); err != nil {
			return nil, err
		}
		if p.Module.Main {
			own[strings.TrimPrefix(p.ImportPath, p.Module.Path+"/")] = checked[p.ImportPath]
		}
	}
	return merge(own), nil
}

// checkOnce returns the types of a package. Those of the module's own are never shared, because merge changes them.
func (l loader) checkOnce(p listed, checked map[string]*types.Package) (_ *types.Package, err error) {
	if p.Module.Main {
		return check(l.fset, p, checked)
	}

	key := p.Dir
	for _, path := range p.Imports {
		key += fmt.Sprintf(" %p", checked[path])
	}
	if l.libraries[key] == nil {
		l.libraries[key], err = check(l.fset, p, checked)
	}
	return l.libraries[key], err
}

type importer func(path string) (*types.Package, error)

func (f importer) Import(path string) (*types.Package, error) { return f(path) }

// check type-checks a package without the bodies of its functions.
func check(fset *token.FileSet, p listed, checked map[string]*types.Package) (*types.Package, error) {
	var files []*ast.File
	for _, name := range p.GoFiles {
		f, err := parser.ParseFile(fset, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, f)
	}
	config := types.Config{IgnoreFuncBodies: true, Importer: importer(func(path string) (*types.Package, error) {
		if vendored, ok := p.ImportMap[path]; ok {
			path = vendored
		}
		return checked[path], nil
	})}
	return config.Check(p.ImportPath, fset, files, nil)
}

// merge moves the declarations of all packages into one, under names like "node/office.Office". The names of internal
// packages become unexported, so apidiff compares them only where an exported name leads to them.
func merge(packages map[string]*types.Package) *types.Package {
	all := types.NewPackage("merged", "merged")
	for path, p := range packages {
		internal := slices.Contains(strings.Split(path, "/"), "internal") || path == testBrowser
		for _, name := range p.Scope().Names() {
			prefix := public
			if internal || !token.IsExported(name) {
				prefix = private
			}
			all.Scope().Insert(move(p.Scope().Lookup(name), all, prefix+path+"."+name))
		}
	}
	return all
}

// move gives an object another package and name. It overwrites the object, because types point to their names.
func move(object types.Object, to *types.Package, name string) types.Object {
	switch o := object.(type) {
	case *types.TypeName:
		*o = *types.NewTypeName(o.Pos(), to, name, o.Type())
	case *types.Const:
		*o = *types.NewConst(o.Pos(), to, name, o.Type(), o.Val())
	case *types.Var:
		*o = *types.NewVar(o.Pos(), to, name, o.Type())
	case *types.Func:
		*o = *types.NewFunc(o.Pos(), to, name, o.Signature())
	}
	return object
}
