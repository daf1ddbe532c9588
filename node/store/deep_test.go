package store

import (
	"reflect"
	"testing"
)

type leaf struct{ Bytes []byte }

type tree struct {
	Inner   leaf
	Pointer *leaf
	List    []leaf
	Array   [1]leaf
	Map     map[string]leaf
	Nil     []leaf
	Empty   []int
}

func newTree() tree {
	newLeaf := func() leaf { return leaf{[]byte("a")} }
	return tree{
		Inner: newLeaf(), Pointer: new(newLeaf()), List: []leaf{newLeaf()}, Array: [1]leaf{newLeaf()},
		Map: map[string]leaf{"a": newLeaf()}, Empty: make([]int, 0, 1),
	}
}

func TestAChangeOfTheCopyLeavesTheOriginal(t *testing.T) {
	original := newTree()
	own := original
	unshare(&own)
	if !reflect.DeepEqual(own, original) {
		t.Fatalf("copy = %+v, want %+v", own, original)
	}

	for _, l := range []leaf{own.Inner, *own.Pointer, own.List[0], own.Array[0], own.Map["a"]} {
		l.Bytes[0] = 'b'
	}
	own.Map["b"] = leaf{}
	own.Empty = append(own.Empty, 1)

	if want := newTree(); !reflect.DeepEqual(original, want) {
		t.Errorf("original = %+v, want %+v", original, want)
	}
	if original.Empty[:1][0] != 0 {
		t.Error("an append to the copy writes into the original's spare room")
	}
}
