package formbuilder

import (
	"maps"
	"slices"
	"strconv"

	"motcua/node/base/sorting"
)

// Merge adds to one editor's version what another editor has changed since their common base. The three are objects of
// JSON: procedures, with their forms. It fails if the two have changed the same thing in different ways. Whether the
// result is a sound form is for the caller to check.
func Merge(base, mine, theirs []byte) (merged []byte, ok bool) {
	var versions [3]object
	for i, b := range [][]byte{base, mine, theirs} {
		var err error
		if versions[i], err = decode(b); err != nil {
			return nil, false
		}
	}
	unfold(versions[0], versions[1], versions[2])
	out, ok := mergeValues("", versions[0], versions[1], versions[2])
	return encode(out), ok
}

// unfold copies a block into its place in all versions where one of them has done so, so that they compare alike.
func unfold(versions ...object) {
	var trees []tree
	for _, v := range versions {
		trees = append(trees, tree{objectOf(v["form"])})
	}
	for _, id := range trees[0].below("") {
		copied := func(t tree) bool { return t.written(id) != nil && blockOf(t.written(id)) == "" }
		if blockOf(trees[0].written(id)) == "" || !slices.ContainsFunc(trees, copied) {
			continue
		}
		for _, t := range trees {
			if t.written(id) != nil {
				t.own(id)
			}
		}
	}
}

func mergeValues(key string, base, mine, theirs any) (_ any, ok bool) {
	switch {
	case key == "$defs": // one editor may have dropped a block that the other has begun to use
		all := overlay(theirs, mine)
		for name, block := range objectOf(theirs) {
			if was := objectOf(base)[name]; was != nil && !equal(was, block) {
				if all[name], ok = mergeValues(name, was, objectOf(mine)[name], block); !ok {
					return nil, false
				}
			}
		}
		return all, true
	case equal(base, mine):
		return theirs, true
	case equal(base, theirs) || equal(mine, theirs):
		return mine, true
	case key == "x-order": // both have added parts above it
		a, _ := strconv.ParseInt(stringOf(mine), 10, 64)
		b, _ := strconv.ParseInt(stringOf(theirs), 10, 64)
		return number(max(a, b)), true
	case key == "required" && objectOf(mine) == nil:
		was, kept, other := stringsOf(base), stringsOf(mine), stringsOf(theirs)
		all := slices.Compact(sorting.Sorted(slices.Concat(kept, other)))
		return listFrom(slices.DeleteFunc(all, func(name string) bool {
			return slices.Contains(was, name) && !(slices.Contains(kept, name) && slices.Contains(other, name))
		})), true
	case objectOf(base) == nil || objectOf(mine) == nil || objectOf(theirs) == nil:
		return nil, false
	}
	return mergeObjects(objectOf(base), objectOf(mine), objectOf(theirs))
}

func mergeObjects(base, mine, theirs object) (object, bool) {
	out := overlay(mine, theirs)
	for key := range out {
		was := base[key]
		if mine[key] == nil && was != nil && onlyMoved(was, theirs[key]) ||
			theirs[key] == nil && was != nil && onlyMoved(was, mine[key]) {
			delete(out, key)
			continue
		}
		value, ok := mergeValues(key, was, mine[key], theirs[key])
		if !ok {
			return nil, false
		}
		if out[key] = value; key == "required" {
			set(out, key, value) // an empty list is left out
		}
	}
	return out, true
}

// onlyMoved tells whether a value is as it was, but for its place: each added part renumbers its neighbours.
func onlyMoved(was, is any) bool {
	a, b := maps.Clone(objectOf(was)), maps.Clone(objectOf(is))
	if a == nil || b == nil {
		return equal(was, is)
	}
	delete(a, "x-order")
	delete(b, "x-order")
	return equal(a, b)
}
