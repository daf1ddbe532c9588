package khanhhoa

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"motcua/directory"
)

// officialForm is a file of 2025/forms. The layout of its print stands beside it, in NAME.print.json.
type officialForm struct {
	Procedures []string                   `json:"procedures"` // that use it
	Form       map[string]json.RawMessage `json:"form"`
}

// officialForms are the forms of the State by the codes of their procedures, each with its blocks and its print.
func officialForms() map[string]json.RawMessage {
	out := map[string]json.RawMessage{}
	names, _ := fs.Glob(files, "2025/forms/*.json") // the pattern is well formed
	for _, name := range names {
		if strings.HasSuffix(name, ".print.json") {
			continue
		}
		f := read[officialForm](name)
		if layout, err := files.ReadFile(strings.TrimSuffix(name, "json") + "print.json"); err == nil {
			f.Form["x-print"] = layout
		}
		form, err := json.Marshal(f.Form)
		if err == nil {
			form, err = directory.WithBlocks(form)
		}
		if err != nil {
			panic(fmt.Sprintf("khanhhoa: read %s: %v", name, err))
		}
		for _, code := range f.Procedures {
			out[code] = slices.Clone(form)
		}
	}
	return out
}
