package console

import (
	"encoding/json"
	"fmt"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/admin"
	editing "motcua/directory/catalogue"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/terms/branch"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const branchCommand = "catalogue export --annex branches"

// The ticks on the page of a branch.
const ServedField, branchWorkField = "served", "branch_work"

// draftBranches returns the branches as a draft has them, or else as they are published for its day.
func draftBranches(d draftRequest, t editing.Tables) (m branch.Map, err error) {
	m = branch.Map{On: max(t.On, d.draft.Terms.From), Find: branch.Among(t.Offices)}
	body := branch.Builtin()
	if published, ok := directory.AnnexOn(t.Annexes, directory.BranchesAnnex, m.On); ok {
		body = published.Body
	}
	for _, a := range d.draft.Annexes {
		if a.Name == directory.BranchesAnnex {
			body = a.Body
		}
	}

	m.Book, err = branch.Read(body)
	return m, err
}

func pickBranch(d draftRequest, office directory.OfficeCode, t editing.Tables) (next string, _ error) {
	m, err := draftBranches(d, t)
	if err == nil && !m.IsBelow(office, m.Parent(office)) {
		err = d.fault("office", "centre.no_branch")
	}
	return "/branches/" + string(office), err
}

// editBranch asks which communes a branch serves, and which procedures of its department go to branches.
func editBranch(d draftRequest) error {
	t, err := tablesInForce(d.stewardRequest)
	if err != nil {
		return err
	}
	m, err := draftBranches(d, t)
	if err != nil {
		return err
	}

	office := directory.OfficeCode(d.R.PathValue("office"))
	if d.draft.Role != directory.Editor || !m.IsBelow(office, m.Parent(office)) {
		return site.ErrNotFound
	}

	communes, served := communeOptions(d, m, office, t)
	work := branchWorkOptions(d, m, office, t)
	return d.ask(draftForm{
		Heading: d.officeName(office), command: branchCommand, exact: true,
		names:  ServedField + "? " + branchWorkField + "?",
		values: url.Values{ServedField: served, branchWorkField: m.Procedures},
		lists:  optionLists{ServedField: communes, branchWorkField: work},
		apply: func(v url.Values) (string, error) {
			file, err := json.Marshal(map[string]any{"annex": directory.BranchesAnnex, "body": WithBranch(m, office, work, v)})
			if err != nil {
				return "", fmt.Errorf("write the branches: %w", err)
			}
			return "", d.draft.AddFile(d.Lang.T("centre.annex.branches"), file, t)
		},
	})
}

// communeOptions lists the communes, each with its branch, and the codes of those that an office serves.
func communeOptions(
	d draftRequest, m branch.Map, office directory.OfficeCode, t editing.Tables,
) (all []ui.Option, served []string) {
	hints := map[directory.OfficeCode]string{}
	for _, a := range m.Areas(m.Branches) {
		if by := m.Heir(a.Branch.Office); by == office {
			served = append(served, string(a.Commune.Code))
		} else {
			hints[a.Commune.Code] = " " + d.officeName(by)
		}
	}

	for _, o := range t.Offices {
		isCommune := o.Unit != "" && o.Parent != ""
		if isCommune && o.Valid.Contains(m.On) {
			all = append(all, ui.Option{Value: string(o.Code), Label: d.In(o.NameOn(m.On)), Hint: hints[o.Code]})
		}
	}
	normalize.Sort(all, func(o ui.Option) string { return o.Label })
	return all, served
}

// branchWorkOptions lists the procedures with work of the offices above a branch. The chosen ones come first.
func branchWorkOptions(d draftRequest, m branch.Map, office directory.OfficeCode, t editing.Tables) []ui.Option {
	var chosen, others []ui.Option
	isAbove := func(s directory.Step) bool { return m.IsBelow(office, s.Office) }
	for _, p := range t.Current(m.On) {
		option := ui.Option{Value: p.Code, Label: fmt.Sprintf("%s %.120s", p.Code, d.Short(p))}
		switch {
		case slices.Contains(m.Procedures, p.Code):
			chosen = append(chosen, option)
		case m.IsBelow(office, p.Office) || slices.ContainsFunc(p.Route, isAbove):
			others = append(others, option)
		}
	}
	return append(chosen, others...)
}

// WithBranch returns the table with what was ticked for an office. One without communes leaves the table.
func WithBranch(m branch.Map, office directory.OfficeCode, offered []ui.Option, v url.Values) branch.Book {
	book := m.Book
	book.Procedures = slices.DeleteFunc(slices.Clone(m.Procedures), func(code string) bool {
		return slices.ContainsFunc(offered, func(o ui.Option) bool { return o.Value == code })
	})
	book.Procedures = append(book.Procedures, v[branchWorkField]...)
	sorting.Sort(book.Procedures)

	edited := branch.Branch{Office: office}
	for _, code := range v[ServedField] {
		edited.Communes = append(edited.Communes, directory.OfficeCode(code))
	}

	isEdited := func(b branch.Branch) bool { return m.Heir(b.Office) == office }
	book.Branches = slices.DeleteFunc(slices.Clone(m.Branches), isEdited)
	if len(edited.Communes) > 0 {
		book.Branches = append(book.Branches, edited)
	}
	return book
}

// BranchChanges tells what an order adds to the table of branches, and what it removes.
func BranchChanges(l i18n.Lang, o admin.Order, t editing.Tables) []ui.TableRow {
	var changes reviewTable
	for _, a := range o.Annexes {
		if a.Name != directory.BranchesAnnex {
			continue
		}
		before, _ := directory.AnnexOn(t.Annexes, a.Name, max(a.From, t.On))
		changes.compare(l, branchFacts(l, before.Body, t), branchFacts(l, a.Body, t))
	}
	return changes
}

// branchFacts are all that a table of branches says, a line each. The findings name one that is unreadable.
func branchFacts(l i18n.Lang, body []byte, t editing.Tables) (out []string) {
	book, _ := branch.Read(body)
	find, procedures := branch.Among(t.Offices), t.Newest()
	name := func(code directory.OfficeCode) string {
		o, _ := find(code)
		return fmt.Sprintf("%s (%s)", o.NameOn(t.On).In(string(l)), code)
	}

	for _, b := range book.Branches {
		for _, commune := range b.Communes {
			out = append(out, l.T("centre.branch_serves", name(b.Office), name(commune)))
		}
	}
	for _, code := range book.Procedures {
		out = append(out, l.T("centre.branch_does", code, procedures[code].Name.In(string(l))))
	}
	for _, step := range book.Kept {
		out = append(out, l.T("centre.branch_kept", step))
	}
	return out
}
