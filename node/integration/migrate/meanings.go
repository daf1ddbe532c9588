package migrate

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/normalize"
	"motcua/node/base/officematch"
)

// Answers lists what a word in a column may mean, or a heading if the column is "".
func (k Kind) Answers(column string) (out []string) {
	switch column {
	case "status":
		return strings.Fields("processing supplement approved rejected ended stopped refused")
	case "channel":
		return []string{"online", "counter"}
	case "office":
		return []string{officematch.Ours, officematch.Theirs}
	case "role":
		return []string{
			string(directory.DeskOfficer), string(directory.Specialist), string(directory.Signatory),
			string(directory.Admin),
		}
	}

	for _, l := range k.layouts() {
		out = append(out, slices.DeleteFunc(l.columns(), func(c string) bool { return slices.Contains(out, c) })...)
	}
	return out
}

// Choices are the [Kind.Answers] of all columns.
func (k Kind) Choices() catalogue.Choices {
	out := catalogue.Choices{}
	for _, column := range []string{"", "status", "channel", "office", "role"} {
		out[column] = k.Answers(column)
	}
	return out
}

func (k Kind) columnNamed(table, answer string) string {
	for _, l := range k.layouts() {
		if l.name == table && slices.Contains(l.columns(), answer) {
			return answer
		}
	}
	return ""
}

// checkUnread refuses a table of dossiers in which an unexplained column seems to name a status.
func (b *Book) checkUnread(t *table, at spot) {
	for j, heading := range t.Headings {
		matters := func(row int) bool {
			return t.At("status") == nil && knownStatuses()[compact(t.Cell(row, j))] != ""
		}
		unexplained := t.Columns[j] == "" && b.Meanings.Heading(heading) == ""
		if unexplained && slices.ContainsFunc(t.Records, matters) {
			at.fail("", "movein.doubtful_column", heading)
		}
	}
}

// titles finds procedures by their names.
type titles map[string][]string

func titleKey(name string) string { return strings.TrimPrefix(normalize.Fold(name), "thu tuc ") }

// titles has the procedures that this office is in charge of.
func (m *Mover) titles() titles {
	out := titles{}
	if m.Procedures == nil {
		return out
	}
	for _, p := range m.Procedures(m.Today()) {
		if m.InCharge(p, m.Code) {
			out[titleKey(p.Name.VI)] = append(out[titleKey(p.Name.VI)], p.Code)
		}
	}
	return out
}

// code returns "" unless exactly one procedure has a name.
func (t titles) code(name string) string {
	if codes := t[titleKey(name)]; len(codes) == 1 {
		return codes[0]
	}
	return ""
}
