package parquet

import "encoding/binary"

// fields is a Thrift struct. The index is the id of a field, at most 15; nil is absent.
// A value is a bool, an int32, an int64, a string, fields or a list.
type fields []any

// list is a Thrift list. An empty one is of structs.
type list []any

// compactType is the type of a value in Thrift's compact protocol.
func compactType(v any) byte {
	switch v := v.(type) {
	case bool:
		if v {
			return 1
		}
		return 2
	case int32:
		return 5
	case int64:
		return 6
	case string:
		return 8
	case list:
		return 9
	}
	return 12
}

// appendThrift writes a value in the compact protocol. A bool has no bytes: its type says all.
func appendThrift(b []byte, v any) []byte {
	switch v := v.(type) {
	case int32:
		return binary.AppendVarint(b, int64(v))
	case int64:
		return binary.AppendVarint(b, v)
	case string:
		return append(binary.AppendUvarint(b, uint64(len(v))), v...)
	case list:
		return appendList(b, v)
	case fields:
		last := 0
		for id, field := range v {
			if field != nil {
				b, last = appendThrift(append(b, byte(id-last)<<4|compactType(field)), field), id
			}
		}
		return append(b, 0)
	}
	return b
}

func appendList(b []byte, l list) []byte {
	var first any
	if len(l) > 0 {
		first = l[0]
	}
	if b = append(b, byte(min(len(l), 15))<<4|compactType(first)); len(l) >= 15 {
		b = binary.AppendUvarint(b, uint64(len(l)))
	}
	for _, item := range l {
		b = appendThrift(b, item)
	}
	return b
}
