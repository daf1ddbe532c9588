package khanhhoa

import (
	"reflect"
	"sync"
)

// The large tables are read once: the procedures of 2025 take a third of a second.
var (
	procedures2019 = readOnce(readProcedures2019)
	procedures2025 = readOnce(readProcedures2025)
	fields2025     = readOnce(readFields2025)
	annexes2025    = readOnce(readAnnexes2025)
)

// readOnce returns a function that reads a table at its first call, and gives each caller a copy of its own.
func readOnce[T any](read func() []T) func() []T {
	table := sync.OnceValue(read)
	return func() []T {
		own := table()
		unshare(reflect.ValueOf(&own).Elem())
		return own
	}
}

// unshare replaces each slice in a value by a copy. Nil stays nil and empty stays empty, for JSON tells them apart.
func unshare(v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for _, field := range v.Fields() {
			unshare(field)
		}

	case reflect.Slice:
		if v.Len() == 0 {
			return
		}
		v.Set(reflect.AppendSlice(reflect.Zero(v.Type()), v))
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return
		}
		for i := range v.Len() {
			unshare(v.Index(i))
		}

	case reflect.Map, reflect.Pointer, reflect.Interface:
		panic("khanhhoa: unshare cannot copy a " + v.Type().String())
	}
}
