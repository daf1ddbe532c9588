package desk

import (
	"errors"
	"fmt"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// Handle gives an act its handler, while features are mounted. It panics where the act has one.
func (h *ActPages) Handle(k action.Kind, handler ActHandler) {
	if _, twice := h.handlers[k]; twice {
		panic("desk: two features handle the act " + action.Of(k).Name)
	}
	h.handlers[k] = handler
}

// actVariant is a further form of an act.
type actVariant struct {
	entry   action.Entry
	handler ActHandler
	offered func(*ActRequest) bool
}

// Variant mounts a further form of an act. Its entry has a name of its own, which gives its address and its words.
// Offered tells whether the form is shown; the handler's service checks the permissions.
func (h *ActPages) Variant(e action.Entry, handler ActHandler, offered func(*ActRequest) bool) {
	h.variants[e.Name] = actVariant{e, handler, offered}
}

// Field gives a field of the table of acts its controls, while features are mounted. It panics where the field has
// them.
func (h *ActPages) Field(name action.Field, f ActField) {
	if _, twice := h.fields[name]; twice {
		panic(fmt.Sprintf("desk: two features show the field %v", name))
	}
	h.fields[name] = f
}

// Check reports each act of the table that no feature has given its handler or its fields.
func (h *ActPages) Check() error {
	var faults []error
	lacks := func(missing bool, e action.Entry, what string) {
		if missing {
			faults = append(faults, fmt.Errorf("the act %s lacks %s", e.Name, what))
		}
	}
	for e := range action.All() {
		own, mounted := h.handlers[e.Kind]
		reads := own.Do != nil || own.post != nil
		plain := dossier.IsPlain(e.Kind) && len(e.Form.Fields) <= 1
		lacks(e.HasPage() && !reads && !plain, e, "a handler: mount one, or give its body a fromText method")
		lacks(mounted && !e.HasPage(), e, "a page for its handler")
		lacks(e.Group == action.Intake && intakeHandlers[e.Kind] == nil, e, "a line in intakeHandlers")
		for _, f := range e.Form.Fields {
			lacks(h.fields[f].Show == nil, e, fmt.Sprintf("the controls of its field %q: mount them", f))
		}
	}
	return errors.Join(faults...)
}
