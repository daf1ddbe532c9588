package builtin

import (
	"fmt"
	"strings"
	"testing"
)

func TestMerge(t *testing.T) {
	for what, c := range map[string]struct{ base, ours, theirs, want string }{
		"each side's own change": {
			`{"l":[{"id":"a","v":1},{"id":"b","v":1}]}`, `{"l":[{"id":"a","v":2},{"id":"b","v":1}]}`,
			`{"l":[{"id":"a","v":1},{"id":"b","v":3}]}`, `{"l":[{"id":"a","v":2},{"id":"b","v":3}]} []`,
		},
		"both change a line": {
			`{"l":[{"id":"a","v":1}]}`, `{"l":[{"id":"a","v":1,"w":2}]}`, `{"l":[{"id":"a","v":3}]}`,
			`{"l":[{"id":"a","v":3}]} [l[a]]`,
		},
		"both add and remove": {
			`{"l":["a","b","c"]}`, `{"l":["x","b","c"]}`, `{"l":["a","y","b"]}`, `{"l":["x","b","y"]} []`,
		},
		"they remove what we correct": {`{"l":[{"id":"a"}]}`, `{"l":[{"id":"a","v":1}]}`, `{"l":[]}`, `{"l":[]} [l[a]]`},
		"we remove what they change": {
			`{"l":[{"id":"a"}]}`, `{}`, `{"l":[{"id":"a","v":1}]}`, `{"l":[{"id":"a","v":1}]} [l[a]]`,
		},
		"their order": {`{"l":["a","b"]}`, `{"l":["c","a","b"]}`, `{"l":["b","a"]}`, `{"l":["b","a","c"]} []`},
		"words": {
			`{"l":[{"id":"a","said":["p","q"]}]}`, `{"l":[{"id":"a","said":["q","r"],"v":1}]}`,
			`{"l":[{"id":"a","said":["p","q","s"]}]}`, `{"l":[{"id":"a","said":["q","r","s"],"v":1}]} []`,
		},
		"both add words for one thing": {
			`null`, `{"l":[{"code":"a","said":["p"]}]}`, `{"l":[{"code":"a","said":["q"]}]}`,
			`{"l":[{"code":"a","said":["p","q"]}]} []`,
		},
		"plain members": {`{"a":1,"b":1}`, `{"a":2,"b":2,"c":"<"}`, `{"a":1,"b":3}`, `{"a":2,"b":3,"c":"<"} [b]`},
		"a line that stays": {
			`{"l":[{"id":"stay"}]}`, `{"l":[{"id":"stay","v":1}]}`, `{"l":[{"id":"stay"}]}`, `{"l":[{"id":"stay"}]} [l[stay]]`,
		},
	} {
		stays := func(name string, _, _ any) bool { return strings.Contains(name, "stay") }
		got, left := mergeDocuments(readDocument([]byte(c.base)), readDocument([]byte(c.ours)),
			readDocument([]byte(c.theirs)), stays)
		if s := fmt.Sprint(string(got.JSON()), " ", left); s != c.want {
			t.Errorf("%s:\n got %s\nwant %s", what, s, c.want)
		}
	}
}
