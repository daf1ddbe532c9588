package store

import (
	"reflect"

	"motcua/node/base/cache"
)

// unshare gives the value behind a pointer its own slices, maps and pointers, at any depth. It leaves private fields,
// interfaces and functions as they are. The value must have no cycle.
func unshare(pointer any) { unshareValue(reflect.ValueOf(pointer).Elem()) }

func unshareValue(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for _, i := range referringFields(v.Type()) {
			unshareValue(v.Field(i))
		}
	case reflect.Array:
		unshareElements(v)
	case reflect.Slice:
		unshareSlice(v)
	case reflect.Pointer:
		if !v.IsNil() {
			v.Set(copyOf(v.Elem()).Addr())
		}
	case reflect.Map:
		unshareMap(v)
	}
}

func unshareSlice(v reflect.Value) {
	if v.Cap() == 0 {
		return
	}

	own := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
	reflect.Copy(own, v)
	unshareElements(own)
	v.Set(own)
}

func unshareMap(v reflect.Value) {
	if v.IsNil() {
		return
	}

	own := reflect.MakeMapWithSize(v.Type(), v.Len())
	for key, value := range v.Seq2() {
		own.SetMapIndex(key, copyOf(value))
	}
	v.Set(own)
}

func unshareElements(list reflect.Value) {
	if !refers(list.Type().Elem()) {
		return
	}
	for i := range list.Len() {
		unshareValue(list.Index(i))
	}
}

func copyOf(v reflect.Value) reflect.Value {
	own := reflect.New(v.Type()).Elem()
	own.Set(v)
	unshareValue(own)
	return own
}

// refers reports whether a value of a type has anything to unshare.
func refers(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Slice, reflect.Pointer, reflect.Map:
		return true
	case reflect.Array:
		return refers(t.Elem())
	case reflect.Struct:
		return len(referringFields(t)) > 0
	}
	return false
}

var fieldsByType cache.Map[reflect.Type, []int]

// referringFields returns the indexes of a struct's fields that have something to unshare.
func referringFields(t reflect.Type) []int {
	indexes, known := cache.Load(&fieldsByType, t)
	if known {
		return indexes
	}

	for field := range t.Fields() {
		if field.IsExported() && refers(field.Type) {
			indexes = append(indexes, field.Index[0])
		}
	}
	cache.Store(&fieldsByType, t, indexes)
	return indexes
}
