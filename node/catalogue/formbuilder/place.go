package formbuilder

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/base/i18n"
)

// Add adds a part. The page has shown the [Form.NewSettings] of parent. It returns the form and the part's id.
func (f *Form) Add(parent string, e Edit) (schema []byte, id string, _ error) {
	paged := e.Seen != nil
	e.Seen = nil // nobody else can have changed what is not there yet
	c := f.begin(f.NewSettings(parent), e)
	kind, parent := c.values["answer"], c.values["within"]
	if !paged && !hasOptions(kind) && !holds(kind) {
		c.values["options"] = "" // a program may send them with every kind
	}
	if kind == "" && c.faults == nil {
		c.faultOf("answer", "centre.missing")
	}
	if slices.Contains(countKinds, kind) {
		if e.Name = kind; parent != "" || f.Has(kind) {
			c.fault("answer", "builder.one_count")
			kind = ""
		}
	}
	if kind != "" {
		part := c.newPart(kind)
		id = join(parent, cmp.Or(e.Name, c.after.freeName(parent, c.values["question"])))
		c.after.insert(id, part, c.position(parent, c.after.end(parent)))
		c.apply(id)
	}
	schema, err := c.finish()
	return schema, id, err
}

// freeName is a name for a part that hides no part further out from the conditions of its neighbours.
func (t tree) freeName(parent, label string) string {
	ids := t.below(parent)
	for outer := parent; outer != ""; {
		outer, _ = split(outer)
		ids = append(ids, t.parts(outer)...)
	}
	for i := range ids {
		_, ids[i] = split(ids[i])
	}
	return nameFrom(label, ids)
}

// newPart is a part of a kind. The lines of "options" are the first questions of a group or table.
func (c *change) newPart(kind string) object {
	part := schemaOf(kind)
	switch lines := c.lines(); {
	case hasOptions(kind):
		c.touched["options"] = true
	case holds(kind):
		c.fillIn(propertiesIn(part), lines)
		c.values["options"] = ""
	case blockOf(part) != "":
		c.bringBlocks(part)
	}
	c.touched["answer"] = false // the part has its kind already
	return part
}

func (c *change) fillIn(properties object, labels []directory.Text) {
	if len(labels) == 0 {
		c.fault("options", "builder.no_questions")
	}
	for i, label := range labels {
		question := schemaOf(kindLine)
		question["x-order"] = number(int64(i + 1))
		setLabel(question, label)
		properties[nameFrom(label.VI, slices.Collect(maps.Keys(properties)))] = question
	}
}

// bringBlocks copies in the shared blocks that a part needs. The block's own label stands in for a missing one.
func (c *change) bringBlocks(part object) {
	needs, _ := directory.WithBlocks(encode(object{"part": part, "$defs": c.after.root["$defs"]})) // it is JSON
	whole, _ := decode(needs)
	set(c.after.root, "$defs", whole["$defs"])
	if label := labelOf(c.after.resolve(part)); !c.on("question") {
		c.values["question"], c.values["question_en"] = label.VI, label.EN
	}
}

// end is the place of a part for which none is given: the last, but before a closing declaration.
func (t tree) end(parent string) int {
	parts := t.parts(parent)
	if n := len(parts); parent == "" && n > 0 && t.at(parts[n-1])["const"] == true {
		return n - 1
	}
	return len(parts)
}

// position reads "order" as a place among the parts that a holder has, from 0.
func (c *change) position(parent string, otherwise int) int {
	if !c.changed("order") {
		return otherwise
	}
	place := c.whole("order", int64(otherwise+1), 1, int64(len(c.before.parts(parent))+1))
	return min(int(place)-1, len(c.after.parts(parent)))
}

// insert puts a part into its holder.
func (t tree) insert(id string, part object, at int) {
	parent, name := split(id)
	order := slices.Insert(t.parts(parent), at, id)
	holder := t.own(parent)
	propertiesIn(holder)[name] = part
	for i, each := range order {
		t.setKeyword(each, "x-order", number(int64(i+1)))
	}
	if t.kind(id) != kindBox {
		updateLine(holder, func(line string) string {
			if strings.Contains(line, "{"+name+"}") {
				return line
			}
			return line + "[, {" + name + "}]"
		})
	}
}

// updateLine changes how a group is worded as one line, if it is.
func updateLine(group object, change func(line string) string) {
	for lang, line := range objectOf(group["x-line"]) {
		objectOf(group["x-line"])[lang] = change(stringOf(line))
	}
}

// takeOut takes a part out of its holder. Its heading stays above the parts that followed it.
func (t tree) takeOut(id string) object {
	parent, name := split(id)
	parts := t.parts(parent)
	if i, section := slices.Index(parts, id)+1, t.at(id)["x-section"]; i < len(parts) && section != nil &&
		t.at(parts[i])["x-section"] == nil && !holds(t.kind(parts[i])) {
		t.update(parts[i], func(whole object) { whole["x-section"] = section })
		t.setKeyword(id, "x-section", nil)
	}
	properties := propertiesIn(t.own(parent))
	part := objectOf(properties[name])
	delete(properties, name)
	return part
}

// linePiece is a piece of a line: words in brackets, or a question with the words before it.
var linePiece = lazy.Regexp(`\[[^][]*\]|[^][{}]*\{[^{}]*\}`)

// withoutName takes a question out of a line, with the words that belong to it.
func withoutName(line, name string) string {
	return linePiece().ReplaceAllStringFunc(line, func(piece string) string {
		switch {
		case !strings.Contains(piece, "{"+name+"}"):
			return piece
		case strings.Count(piece, "{") == 1:
			return ""
		}
		return "[" + withoutName(strings.Trim(piece, "[]"), name) + "]"
	})
}

// remove takes a part out for good.
func (c *change) remove(id string) object {
	parent, name := split(id)
	if len(c.after.parts(parent)) == 1 {
		c.fault("", "builder.last_part")
	}
	c.after.setListed(id, false)
	part := c.after.takeOut(id)
	updateLine(c.after.own(parent), func(line string) string { return withoutName(line, name) })
	return part
}

// place moves a part as "within" and "order" say, and returns its id there.
func (c *change) place(id string) string {
	parent, name := split(id)
	if !c.changed("within") {
		if at := slices.Index(c.after.parts(parent), id); c.changed("order") && c.on("order") {
			part := c.after.takeOut(id)
			c.after.insert(id, part, c.position(parent, at))
		}
		return id
	}
	from, parent := parent, c.values["within"]
	if c.after.written(join(parent, name)) != nil {
		c.fault("within", "builder.namesake", c.after.Label(join(parent, name)))
		return id
	}
	c.movedFrom, c.movedTo = id, join(parent, name)
	c.touched["must"] = true
	if was, _ := c.before.compiled.Field(c.before.inRow(id)); was.Sensitive { // perhaps by the group that it leaves
		c.values["sensitive"], c.touched["sensitive"] = "true", true
	}
	at := slices.Index(c.after.parts(from), id) // "order" says so unless it was changed
	part := c.remove(id)
	if !c.on("order") || at > c.after.end(parent) {
		at = c.after.end(parent)
	}
	c.after.insert(c.movedTo, part, c.position(parent, at))
	c.carry()
	return c.movedTo
}

// now is the id that a part of the form before the change has after it.
func (c *change) now(id string) string {
	if c.movedFrom != "" && under(id, c.movedFrom) {
		return c.movedTo + id[len(c.movedFrom):]
	}
	return id
}

// carry lets all that names a moved part, or is named by it, go on meaning the same.
func (c *change) carry() {
	for _, was := range c.before.below("") {
		id := c.now(was)
		if len(c.before.links(was)) == 0 {
			continue
		}
		c.after.update(id, func(whole object) {
			rename(whole, func(_, name string, _ []string) string {
				if to := c.now(c.before.near(was, name)); c.after.near(id, name) != to {
					return c.call(id, "within", to)
				}
				return name
			})
		})
	}
	for _, signer := range listOf(c.after.root["x-signers"]) {
		c.after.setSignerID(objectOf(signer), c.now(signerID(objectOf(signer))))
	}
}

// addSameBox puts a box before a group, by which people say that the group is the same as another.
func (c *change) addSameBox(id, other string) string {
	var label directory.Text
	for l, words := range map[i18n.Lang]*string{i18n.VI: &label.VI, i18n.EN: &label.EN} {
		in := c.after.In(l)
		*words = l.T("builder.same_box", in.in(labelOf(c.after.at(id))), in.Label(other))
	}
	parent, name := split(id)
	box, part := join(parent, c.after.freeName(parent, name+" same")), schemaOf(kindBox)
	setLabel(part, label)
	set(part, "x-when", clone(c.after.at(id))["x-when"])
	delete(objectOf(part["x-when"]), "required")
	c.after.insert(box, part, slices.Index(c.after.parts(parent), id))
	return box
}
