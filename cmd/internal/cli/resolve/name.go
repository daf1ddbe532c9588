package resolve

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/normalize"
)

// officeNamed returns the one office of a name. Part of a name is never enough: it may be a slip, and the command may
// close an office. An office that is not closed hides closed ones of its name, unless closedToo.
func (r *reader) officeNamed(name string, today directory.Date) (directory.Office, error) {
	all := r.offices()
	found := called(all, name)
	open := slices.DeleteFunc(slices.Clone(found), func(o directory.Office) bool { return closed(o, today) })
	if len(open) > 0 && !r.closedToo {
		found = open
	}
	switch {
	case len(found) == 1:
		return found[0], nil
	case len(found) > 1:
		return directory.Office{}, cli.Errorf("%d offices are called %q, so nothing was done; name one by its code:%s",
			len(found), name, listed(found, today))
	}
	for _, o := range all {
		if key(name) != "" && slices.ContainsFunc(keys(o), func(k string) bool { return strings.Contains(k, key(name)) }) {
			found = append(found, o)
		}
	}
	if len(found) > 0 {
		return directory.Office{}, cli.Errorf("no office is called %q; give the code or the whole name, perhaps of:%s",
			name, listed(found, today))
	}
	if r.ask == nil { // no server runs that could list them
		return directory.Office{}, cli.Errorf(
			"no office is called %q; type one word of its name to see the offices that have it", name)
	}
	return directory.Office{}, cli.Errorf("no office is called %q; motcua office list shows codes and names", name)
}

func closed(o directory.Office, today directory.Date) bool {
	return o.Valid.To != "" && o.Valid.To < today || o.Valid.Empty()
}

// called returns the offices of a name, from which the province's own name may be left out.
func called(all []directory.Office, name string) []directory.Office {
	if key(name) == "" {
		return nil
	}
	wanted := []string{key(name)}
	for _, o := range all {
		if o.Parent == "" && o.Place.VI != "" { // "Sở Tư pháp" is "Sở Tư pháp tỉnh Khánh Hòa"
			wanted = append(wanted, key(name+" "+o.Place.VI))
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(o directory.Office) bool {
		return !slices.ContainsFunc(keys(o), func(k string) bool { return slices.Contains(wanted, k) })
	})
}

// key is a name without accents, case, punctuation and the leading "UBND".
func key(name string) string {
	folded := normalize.Fold(strings.ReplaceAll(name, "-", " "))
	return strings.TrimPrefix(strings.TrimPrefix(folded, "ubnd "), "uy ban nhan dan ")
}

// keys are those of an office's names, past ones too, and of its place with and without the kind of unit.
func keys(o directory.Office) []string {
	out := []string{key(o.Place.VI), key(properName(o.Place.VI))}
	for _, n := range o.Names {
		out = append(out, key(n.Text.VI), key(n.Text.EN), key(n.Place.VI), key(properName(n.Place.VI)))
		if rest, ok := strings.CutPrefix(strings.Replace(n.Text.VI, "Ủy ban nhân dân ", "UBND ", 1), "UBND "); ok {
			out = append(out, key(properName(rest)))
		}
	}
	return out
}

// properName drops the kind of unit, which is written in small letters: "thị trấn Diên Khánh" is "Diên Khánh".
func properName(place string) string {
	return place[max(0, strings.IndexFunc(place, unicode.IsUpper)):]
}

func listed(offices []directory.Office, today directory.Date) (lines string) {
	const most = 12
	for _, o := range offices[:min(len(offices), most)] {
		lines += fmt.Sprintf("\n  %-12s %s", o.Code, o.NameOn(today).VI)
		if closed(o, today) {
			lines += " (closed)"
		}
	}
	if len(offices) > most {
		lines += fmt.Sprintf("\n  and %d more", len(offices)-most)
	}
	return lines
}
