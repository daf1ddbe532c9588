package form

import "sync"

// maxKept bounds the compiled forms that are kept. An office uses some dozens in a day.
const maxKept = 64

// kept holds forms by their source. Compiling one takes longer than signing an act, and each page of a filing needs
// it.
var kept struct {
	sync.Mutex
	forms map[string]*Form
}

// Compile reads a form and lints it. The error names the field and says what to mend.
func Compile(schema []byte) (*Form, error) {
	kept.Lock()
	f := kept.forms[string(schema)]
	kept.Unlock()
	if f != nil {
		return f, nil
	}
	f, err := compileForm(schema)
	if err != nil {
		return nil, err
	}
	kept.Lock()
	defer kept.Unlock()
	if kept.forms == nil || len(kept.forms) >= maxKept {
		kept.forms = map[string]*Form{}
	}
	kept.forms[string(schema)] = f
	return f, nil
}
