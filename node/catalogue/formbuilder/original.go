package formbuilder

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/catalogue/formprint"
	"motcua/node/dossier/form"
)

// original is the Word file into which the form is printed, with its ties; nil if it has none.
func (t tree) original() object { return objectOf(t.layout()["original"]) }

var rowInID = lazy.Regexp(`\.\d+\.`)

// carryTies lets the ties follow a part that has moved, and drops those that the changed form cannot fill. An answer
// that loses its blank is printed on the added sheet.
func (c *change) carryTies() {
	original := c.after.original()
	if original == nil {
		return
	}
	for _, tie := range listOf(original["ties"]) {
		if tie := objectOf(tie); tie != nil {
			ids := strings.Split(stringOf(tie["id"]), ",")
			for i := range ids {
				ids[i] = c.followTie(ids[i])
			}
			tie["id"] = strings.Join(ids, ",")
		}
	}
	compiled, err := form.Compile(c.after.Schema())
	if err != nil {
		return // checkWhole refuses the change
	}
	if fitting, _ := decode(formprint.Fit(compiled)); fitting != nil {
		original["ties"] = objectOf(fitting["original"])["ties"]
	}
}

// followTie is [change.follow] for an id that may have the number of a row.
func (c *change) followTie(id string) string {
	row := rowInID().FindStringIndex(id)
	if row == nil {
		return c.follow(id, "")
	}
	table := id[:row[0]]
	if column := c.follow(id[row[1]:], table); column != "" {
		return c.now(table) + id[row[0]:row[1]] + column
	}
	return ""
}

// blanks are the ties of each part, as JSON. What is printed without being asked counts for the form, "".
func (t tree) blanks() map[string][]string {
	out := map[string][]string{}
	for _, tie := range listOf(t.original()["ties"]) {
		for name := range strings.SplitSeq(stringOf(objectOf(tie)["id"]), ",") {
			id, _ := t.placed(rowInID().ReplaceAllString(name, "."))
			out[id] = append(out[id], string(encode(tie)))
		}
	}
	return out
}

// original tells what changes about the Word file and its blanks.
func (d *differ) original() {
	was, is := d.old.original(), d.now.original()
	switch {
	case equal(was, is):
	case is == nil:
		d.say("builder.diff.no_original")
	case !equal(was["file"], is["file"]):
		d.say("builder.diff.original")
	default:
		before, after := d.old.blanks(), d.now.blanks()
		for _, id := range append(d.now.below(""), "") {
			switch label := cmp.Or(d.now.Label(id), d.now.l.T("builder.key.print")); {
			case slices.Equal(before[id], after[id]):
			case after[id] == nil && id != "":
				d.say("builder.diff.no_blank", label)
			default:
				d.say("builder.diff.blanks", label)
			}
		}
	}
}

// withoutOriginal is the rest of the printed layout, nil if there is none.
func withoutOriginal(layout any) any {
	rest := clone(objectOf(layout))
	delete(rest, "original")
	if len(rest) == 0 {
		return nil
	}
	return rest
}
