package tables

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"motcua/crypto/testenv"
)

// TestViewsAreMaps compares tables with a plain map under random changes and writes to disk; views that were pinned on
// the way stay what they were.
func TestViewsAreMaps(t *testing.T) {
	db := openDB(t, t.TempDir())
	testenv.Property(t, func(rt *rapid.T) { // each goes on from what the one before has left on disk
		tab, err := New(db, func(err error) { rt.Error(err) })
		if err != nil {
			rt.Fatal(err)
		}
		defer tab.Close()
		model, index := rows(t, db), tab.onDisk
		type kept struct {
			v    *view
			rows map[string]string
		}
		var pinned []kept
		for range rapid.IntRange(1, 25).Draw(rt, "steps") {
			switch rapid.IntRange(0, 5).Draw(rt, "what") {
			case 0:
				if err := tab.Flush(index); err != nil {
					rt.Fatal(err)
				}
			case 1:
				v, err := tab.pin()
				if err != nil {
					rt.Fatal(err)
				}
				pinned = append(pinned, kept{v, maps.Clone(model)})
			case 2: // what a reader has looked at stays in memory
				if len(pinned) > 0 {
					k := pinned[rapid.IntRange(0, len(pinned)-1).Draw(rt, "reader")]
					sameRows(rt, k.v, k.rows)
				}
			default:
				index++
				o := newBatch(nil)
				change(rt, o, model)
				if err := tab.add(o, index); err != nil {
					rt.Fatal(err)
				}
			}
		}
		for _, k := range pinned {
			sameRows(rt, k.v, k.rows)
			k.v.base.give()
		}
	})
}

// change makes some changes to both.
func change(t *rapid.T, o *Batch, model map[string]string) {
	for range rapid.IntRange(0, 6).Draw(t, "changes") {
		key := fmt.Sprintf("%s/%02d", rapid.SampledFrom([]string{"a", "b"}).Draw(t, "table"),
			rapid.IntRange(0, 12).Draw(t, "key"))
		if rapid.IntRange(0, 3).Draw(t, "delete") == 0 {
			o.Delete(key)
			delete(model, key)
		} else {
			v := rapid.StringN(0, 3, -1).Draw(t, "value")
			o.Set(key, []byte(v))
			model[key] = v
		}
	}
}

func sameRows(t *rapid.T, v *view, want map[string]string) {
	for _, prefix := range []string{"", "a/", "b/1", "c"} {
		var keys []string
		err := v.Scan(prefix, func(k string, b []byte) error {
			if keys = append(keys, k); want[k] != string(b) {
				t.Errorf("scan %q: %s is %q, want %q", prefix, k, b, want[k])
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		ours := slices.DeleteFunc(slices.Sorted(maps.Keys(want)), func(k string) bool {
			return !strings.HasPrefix(k, prefix)
		})
		if !slices.Equal(keys, ours) {
			t.Errorf("scan %q: keys %v, want %v", prefix, keys, ours)
		}
	}
	for _, table := range []string{"a", "b"} {
		for i := range 13 {
			key := fmt.Sprintf("%s/%02d", table, i)
			b, err := v.Get(key)
			if w, ok := want[key]; err != nil || ok != (b != nil) || w != string(b) {
				t.Errorf("get %s: %q, %v; want %q", key, b, err, w)
			}
		}
	}
}
