package web

import (
	"errors"
	"fmt"

	"motcua/node/act"
	"motcua/node/dossier"
)

// handle gives an act its handler, while features are mounted. It panics where the act has one.
func (h *actPages) handle(k act.Kind, handler actHandler) {
	if _, twice := h.handlers[k]; twice {
		panic("desk: two features handle the act " + act.Of(k).Name)
	}
	h.handlers[k] = handler
}

// field gives a field of the table of acts its controls, while features are mounted. It panics where the field has them.
func (h *actPages) field(name act.Field, f actField) {
	if _, twice := h.fields[name]; twice {
		panic(fmt.Sprintf("desk: two features show the field %v", name))
	}
	h.fields[name] = f
}

// check reports each act of the table that no feature has given its handler or its fields.
func (h *actPages) check() error {
	var faults []error
	lacks := func(missing bool, e act.Entry, what string) {
		if missing {
			faults = append(faults, fmt.Errorf("the act %s lacks %s", e.Name, what))
		}
	}
	for e := range act.All() {
		own, mounted := h.handlers[e.Kind]
		reads := own.do != nil || own.post != nil
		plain := dossier.IsPlain(e.Kind) && len(e.Form.Fields) <= 1
		lacks(e.HasPage() && !reads && !plain, e, "a handler: mount one, or give its body a fromText method")
		lacks(mounted && !e.HasPage(), e, "a page for its handler")
		lacks(e.Group == act.Intake && intakeHandlers[e.Kind] == nil, e, "a line in intakeHandlers")
		for _, f := range e.Form.Fields {
			lacks(h.fields[f].show == nil, e, fmt.Sprintf("the controls of its field %q: mount them", f))
		}
	}
	return errors.Join(faults...)
}
