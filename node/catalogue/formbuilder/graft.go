package formbuilder

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/catalogue/formprint"
	"motcua/node/dossier/form"
)

// ErrTooLarge says that kept and added questions together are more than a form holds.
var ErrTooLarge = errors.New("formedit: the form is too large")

// Part is a question, group or table that [Graft] keeps or adds.
type Part struct {
	ID    string
	Added bool

	// These change a kept question. With Known, About says whose data fill it in, "" for nobody's.
	Options      []form.Option // further ones
	About, Known string
}

// Graft returns the form with only the given parts, and with those that they depend on. They keep their order.
//
// Further is a form without the kept parts. It gives name, source and print, and has each added part as a property
// under its whole id. An added part follows those that are listed before it.
func Graft(before, further []byte, parts []Part) ([]byte, error) {
	root, errBefore := decode(before)
	added, errFurther := decode(further)
	if err := errors.Join(errBefore, errFurther); err != nil {
		return nil, fmt.Errorf("graft a form: %w", err)
	}

	t := tree{root}
	implied := stringsOf(t.layout()["implied"])
	t.prune(t.needed(parts))
	t.takeHead(added)

	for i, p := range parts {
		if p.Added {
			t.graft(p.ID, added, parts[:i])
		} else {
			t.adapt(p)
		}
	}

	used := t.blocksInUse()
	maps.DeleteFunc(objectOf(root["$defs"]), func(name string, _ any) bool { return !used[name] })
	set(root, "$defs", root["$defs"])
	if len(encode(root)) > directory.MaxForm || len(t.below("")) > form.MaxInAll || len(t.parts("")) > form.MaxFields {
		return nil, ErrTooLarge
	}

	set(t.layout(), "implied", listFrom(implied))
	compiled, err := form.Compile(encode(root))
	if err != nil {
		return nil, fmt.Errorf("graft a form: %w", err)
	}
	fitting, _ := decode(formprint.Fit(compiled)) // it is JSON
	set(t.layout(), "implied", fitting["implied"])
	return encode(root), formprint.Lint(encode(root))
}

// wholeOf is the part itself, or the group that words it in one line. Such a group stays or goes as a whole.
func (t tree) wholeOf(id string) string {
	if parent, _ := split(id); parent != "" && t.at(parent)["x-line"] != nil {
		return t.wholeOf(parent)
	}
	return id
}

// needed are the kept parts, their groups, what all these depend on, and the closing declaration.
func (t tree) needed(parts []Part) map[string]bool {
	needed := map[string]bool{"": true}
	var need func(id string)
	need = func(id string) {
		if needed[id] {
			return
		}
		needed[id] = true

		parent, _ := split(id)
		others := []string{parent}
		if t.at(id)["x-line"] != nil {
			others = append(others, t.parts(id)...)
		}
		for _, k := range t.links(id) {
			if k.role != roleSameAs {
				others = append(others, k.to)
			}
		}
		for _, other := range others {
			need(other)
		}
	}

	for _, p := range parts {
		if !p.Added {
			for _, id := range append(t.below(p.ID), p.ID) {
				need(id)
			}
		}
	}
	for _, id := range t.parts("")[t.end(""):] {
		need(id)
	}
	return needed
}

// prune removes all other parts, and what names them.
func (t tree) prune(needed map[string]bool) {
	for _, id := range t.below("") {
		if !needed[id] && t.written(id) != nil {
			t.setListed(id, false)
			t.takeOut(id)
		}
	}

	for _, id := range t.below("") {
		if other := t.sameAs(id); other != "" && t.common(id, other) == 0 {
			t.setKeyword(id, "x-same", nil)
		}
	}

	isGone := func(signer any) bool { return !needed[signerID(objectOf(signer))] }
	set(t.root, "x-signers", slices.DeleteFunc(listOf(t.root["x-signers"]), isGone))
}

// takeHead takes what another form says of itself, and the blocks that this one lacks.
func (t tree) takeHead(other object) {
	for _, key := range []string{"title", "x-source", "x-print", "x-from", "x-unsure"} {
		set(t.root, key, other[key])
	}
	if label := objectOf(t.root["x-label"]); label != nil && other["title"] != nil {
		label["vi"] = other["title"]
	}

	t.root["$defs"] = overlay(other["$defs"], t.root["$defs"])
}

// graft puts an added part behind the last of its neighbours that is, or holds, an earlier part.
func (t tree) graft(id string, from object, earlier []Part) {
	parent, _ := split(id)
	at := 0
	for i, neighbour := range t.parts(parent) {
		if slices.ContainsFunc(earlier, func(p Part) bool { return under(p.ID, neighbour) }) {
			at = i + 1
		}
	}

	part := objectOf(propertiesIn(from)[id])
	t.insert(id, part, at)
	t.setListed(id, slices.Contains(stringsOf(from["required"]), id))
	if strings.Contains(id, ".") && part["x-about"] == nil { // or its group would fill it in
		t.setKeyword(id, "x-known", nil)
	}
}

// adapt makes the changes to a kept question.
func (t tree) adapt(p Part) {
	for _, o := range p.Options {
		if options := optionsOf(t.at(p.ID)); !slices.Contains(valuesOf(options), o.Value) {
			t.update(p.ID, func(whole object) { setOptions(whole, append(options, option{o.Value, o.Label})) })
		}
	}

	if p.Known == "" {
		return
	}
	t.update(t.wholeOf(p.ID), func(whole object) {
		set(whole, "x-about", p.About)
		whole["x-known"] = p.Known
		if p.About == "" {
			delete(whole, "x-known")
		}
	})
}
