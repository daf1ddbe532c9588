package main

import (
	"go/types"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

// added returns the public names that a release does not have, sorted. They are the declarations of public packages,
// the fields and methods of those, and the fields and methods that a type of the release has gained.
func added(released, current *types.Package) []string {
	var names []string
	for _, c := range apidiff.Changes(released, current).Changes {
		name, isAdded := strings.CutSuffix(plainMessage(c), ": added")
		if !isAdded {
			continue
		}
		names = append(names, name)

		// The library reports an added type as one change.
		if declared, isType := current.Scope().Lookup(public + name).(*types.TypeName); isType {
			for _, member := range exportedMembers(declared.Type()) {
				names = append(names, name+"."+member)
			}
		}
	}

	slices.Sort(names)
	return slices.Compact(names)
}

// exportedMembers returns the names of a type's own fields, and of all its methods.
func exportedMembers(t types.Type) []string {
	var names []string
	if s, isStruct := t.Underlying().(*types.Struct); isStruct {
		for field := range s.Fields() {
			if field.Exported() {
				names = append(names, field.Name())
			}
		}
	}

	if !types.IsInterface(t) {
		t = types.NewPointer(t)
	}
	for method := range types.NewMethodSet(t).Methods() {
		if method.Obj().Exported() {
			names = append(names, method.Obj().Name())
		}
	}
	return names
}
