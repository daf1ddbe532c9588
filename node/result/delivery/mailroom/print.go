package mailroom

import (
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/contact"
	"motcua/node/document/layout"
)

// An A4 sheet has two columns of labels. Lengths are in points.
const (
	pageWidth, pageHeight = 595.28, 841.89
	pageMargin            = 24.0
	labelWidth            = (pageWidth - 2*pageMargin) / 2
	labelHeight           = 150.0
	labelInset            = 10.0
)

func (s Service) sender() (name, address string) {
	own, _ := contact.Finder(s.Env)(s.Code)
	return s.Ref(string(s.Code), s.Today()).Name.VI, i18n.Address(own.Address.VI, own.Phone)
}

// Labels prints an address label for each item. Anybody reads an envelope, so a label has no procedure, and only
// the end of the dossier code: the whole code would track the dossier, together with the telephone number.
func (s Service) Labels(items []Item) ([]byte, error) {
	office, officeAddress := s.sender()
	line := func(words string, size, before float64, bold bool) layout.Part {
		span := layout.Span{Text: layout.Printable(words), Size: size, Bold: bold}
		return layout.Part{Spans: []layout.Span{span}, Size: size, Before: before}
	}

	d := layout.Document{
		Width: pageWidth, Height: pageHeight, Left: pageMargin, Right: pageMargin, Top: pageMargin, Bottom: pageMargin,
	}
	for pair := range slices.Chunk(items, 2) {
		row := layout.Part{Least: labelHeight, Whole: true}
		for column, item := range pair {
			to := item.Recipient()
			codeEnd := "…" + item.Row.Code[max(0, len(item.Row.Code)-4):]
			row.Cells = append(row.Cells, layout.Cell{
				X: float64(column) * labelWidth, Width: labelWidth, Left: labelInset, Right: labelInset,
				Borders: [4]bool{true, true, true, true},
				Parts: []layout.Part{
					line(i18n.VI.T("post.from", i18n.Address(office, officeAddress)), 9, labelInset, false),
					line(i18n.VI.T("post.to", to.Name), 13, labelInset, true),
					line(to.Address, 12, 2, false),
					line(to.Phone, 12, 2, false),
					line(i18n.VI.T("post.code", codeEnd), 10, labelInset, false),
				},
			})
		}
		d.Parts = append(d.Parts, row)
	}
	return d.PDF()
}

// DispatchTable has the heads and rows of a dispatch list. [ReadFile] reads the carrier's filled-in copy.
func DispatchTable(items []Item) (heads []string, rows [][]string) {
	vi := i18n.VI
	heads = []string{
		vi.T("post.head_n"), vi.T("post.head_code"), vi.T("post.head_name"),
		vi.T("post.head_address"), vi.T("post.head_phone"), vi.T("post.head_number"),
	}
	for n, item := range items {
		to := item.Recipient()
		rows = append(rows, []string{
			strconv.Itoa(n + 1), item.Row.Code, to.Name, to.Address, to.Phone, item.State.Mail.Item,
		})
	}
	return heads, rows
}

// DispatchList prints the list that the carrier signs for the items of a day.
func (s Service) DispatchList(day directory.Date, items []Item) ([]byte, error) {
	heads, rows := DispatchTable(items)
	table := &layout.Table{Rows: rows}
	for i, width := range []int{2, 8, 7, 11, 4, 6} {
		table.Columns = append(table.Columns, layout.Column{Head: heads[i], Width: width})
	}

	office, _ := s.sender()
	vi := i18n.VI
	return layout.PDF(layout.Sheet{
		Issuer: office, Title: vi.T("post.list_title"), Subtitle: vi.T("post.list_day", vi.Day(day)), Wide: true,
		Blocks: []layout.Block{{Label: vi.T("post.list_count"), Text: strconv.Itoa(len(rows)), Table: table}},
		Signs:  []layout.Sign{{Role: vi.T("post.giver")}, {Role: vi.T("post.taker")}},
		At:     s.Now().Unix(),
	}, layout.A4)
}
