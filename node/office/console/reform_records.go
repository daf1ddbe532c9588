package console

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/reform"
	"motcua/node/base/i18n"
	"motcua/node/store/lifecycle"
)

// Inheritance names the kinds of records that do not become a successor's own when an office closes.
type Inheritance struct {
	ReadOnly []directory.Text `json:"read_only"` // the first successor keeps them
	Stays    []directory.Text `json:"stays"`     // on the closed office's machine
}

// InheritanceOf reads them from the declarations of the tables.
func InheritanceOf(tables []lifecycle.Table) Inheritance {
	return Inheritance{titlesOf(tables, lifecycle.MergerReadOnly), titlesOf(tables, lifecycle.MergerStays)}
}

func titlesOf(tables []lifecycle.Table, kind lifecycle.MergerKind) []directory.Text {
	all := []directory.Text{}
	for _, t := range tables {
		if t.Merger.Kind == kind && !slices.Contains(all, t.Title) {
			all = append(all, t.Title)
		}
	}
	return all
}

// Chapters are the [PreviewChapters]. If an office closes, the brief ones name the records.
func (r Inheritance) Chapters(l i18n.Lang, p reform.Preview) []Chapter {
	all := PreviewChapters(l, p)
	if slices.ContainsFunc(p.Offices, func(e reform.OfficeEffect) bool { return !e.After.Open && e.Before.Open }) {
		gaps := &all[BriefChapters-1]
		gaps.add(l.T("reform.records_stay"), inOneLine(l, r.Stays)...)
		all[0].add(l.T("reform.records_read_only"), inOneLine(l, r.ReadOnly)...)
	}
	return all
}

// inOneLine returns no line for no titles.
func inOneLine(l i18n.Lang, titles []directory.Text) []string {
	if len(titles) == 0 {
		return nil
	}
	var all []string
	for _, title := range titles {
		all = append(all, title.In(string(l)))
	}
	return []string{strings.Join(all, "; ")}
}
