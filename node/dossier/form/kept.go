package form

import (
	"sync"

	"motcua/node/base/codelist"
)

// maxKept bounds the compiled forms that are kept. An office uses some dozens in a day.
const maxKept = 64

// kept holds forms by their source. Compiling one takes longer than signing an act, and each page of a filing needs
// it.
var kept struct {
	sync.Mutex
	forms map[source]*Form
}

type source struct {
	schema string
	lists  *codelist.Set
}

// Compile reads a form and lints it. The error names the field and says what to mend.
func Compile(schema []byte) (*Form, error) { return CompileWith(schema, nil) }

// CompileWith is [Compile] with the shared lists as the province has changed them.
func CompileWith(schema []byte, lists *codelist.Set) (*Form, error) {
	kept.Lock()
	f := kept.forms[source{string(schema), lists}]
	kept.Unlock()
	if f != nil {
		return f, nil
	}
	f, err := compileForm(schema, lists)
	if err != nil {
		return nil, err
	}
	kept.Lock()
	defer kept.Unlock()
	if kept.forms == nil || len(kept.forms) >= maxKept {
		kept.forms = map[source]*Form{}
	}
	kept.forms[source{string(schema), lists}] = f
	return f, nil
}
