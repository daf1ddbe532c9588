package provincecmd

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
	changes "motcua/directory/command"
	"motcua/directory/input"
	"motcua/directory/normalize"
)

func officeContactCommand() *cli.Command {
	const line = "motcua office contact --data /var/lib/motcua/directory "
	c := cli.New("office contact", "[OFFICE]", "set the telephone number and address that applicants see",
		line+`--phone "0258 372 7001" --address "12 Trần Phú" H32.22366`+"\n"+line+"--file danh-ba.xlsx")
	f := ChangeFlags{
		Dir: c.Flags.String("data", "", DirectoryFolder), Anyway: new(false),
		DryRun: c.Flags.Bool("dry-run", false, "check it, and change nothing"),
		AsJSON: c.JSONFlag(),
	}
	phone := c.Flags.String("phone", "", "telephone `number`")
	address, english := c.Flags.String("address", "", "`address`"), c.Flags.String("address-en", "", "it in `English`")
	file := c.Flags.String("file", "", "`table` of many offices, .xlsx or .csv: code, phone, address, English address")
	var answers *Answers
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) (err error) {
		q := changes.ChangeOffices{On: directory.DateOf(time.Now()), Decision: c.Name}
		switch {
		case *file == "" && len(args) == 1:
			q.Offices = []changes.OfficeChange{contactOf([]string{args[0], *phone, *address, *english})}
		case *file != "" && len(args) == 0 && *phone+*address+*english == "":
			err = answers.Read("contacts", catalogue.Choices{"": contactNames}, func(m *catalogue.Meanings) error {
				q.Offices, err = readContacts(std.Err, *file, m)
				return err
			})
			if err != nil {
				return fmt.Errorf("%s: %w", c.Name, err)
			}
		default:
			return cli.Usagef("%s: give one code with --phone or --address, or else --file, as in: %s", c.Name, c.Example)
		}
		return f.CarryOut(ctx, std, c.Name, q)
	}
	answers = TakeAnswers(c, true)
	return c
}

// contactColumns are code, phone, address and English address.
const contactColumns = 4

func contactOf(row []string) changes.OfficeChange {
	var cells [contactColumns]string
	copy(cells[:], row)
	return changes.OfficeChange{
		Kind: directory.ActContact, Office: directory.OfficeCode(input.Code(cells[0])), Phone: input.Line(cells[1]),
		Address: directory.Text{VI: input.Line(cells[2]), EN: input.Line(cells[3])},
	}
}

// readContacts reads the first sheet that is shown. It tells what it leaves out.
func readContacts(tell io.Writer, path string, m *catalogue.Meanings) (out []changes.OfficeChange, _ error) {
	book, err := ReadTables(path)
	if err != nil {
		return nil, err
	}
	first := slices.IndexFunc(book.Sheets, func(s catalogue.Sheet) bool { return !s.Hidden.Sheet })
	for i, s := range book.Sheets {
		switch {
		case i == first:
			out, err = ContactsOf(tell, path, s, m)
		case s.Hidden.Sheet && len(s.Rows) > 0:
			fmt.Fprintf(tell, "%s: the sheet %q is hidden, and is left out; to take it, show it and make it the first\n",
				path, s.Name)
		case len(s.Rows) > 0:
			fmt.Fprintf(tell, "%s: the sheet %q is left out; to take it, make it the first\n", path, s.Name)
		}
	}
	return out, err
}

// contactHeadings give the place of each column, from 1.
var contactHeadings = map[string]int{
	"ma": 1, "ma co quan": 1, "code": 1, "office code": 1,
	"dien thoai": 2, "so dien thoai": 2, "sdt": 2, "phone": 2, "telephone": 2,
	"dia chi": 3, "tru so": 3, "dia chi tru so": 3, "address": 3,
	"dia chi tieng anh": 4, "english address": 4,
}

// contactNames are the answers about a heading, in the usual order.
var contactNames = []string{"code", "phone", "address", "english address"}

// contactOrder says in which column code, phone, address and English address stand, -1 for none.
type contactOrder [contactColumns]int

// usualOrder holds unless headings contradict it.
var usualOrder = contactOrder{0, 1, 2, 3}

func contactOrderOf(t *catalogue.Table[int]) contactOrder {
	order := contactOrder{0, -1, -1, -1}
	usual := true
	for i := range order {
		at := t.At(i + 1)
		if at == nil {
			continue
		}
		order[i] = at[0]
		translated := at[0] == 3 && normalize.Fold(t.Headings[3]) == "address" &&
			strings.HasPrefix(normalize.Fold(t.Headings[0]), "ma") // the English heading among Vietnamese ones
		usual = usual && (at[0] == i || translated)
	}
	if usual {
		return usualOrder
	}
	return order
}

// heeding drops the columns that are read for their place alone, where an answer says that they hold something else.
func (order contactOrder) heeding(m *catalogue.Meanings, headings []string) contactOrder {
	for j, heading := range headings {
		answer := m.Heading(heading)
		if i := slices.Index(order[:], j); i >= 0 && answer != "" && answer != contactNames[i] {
			order[i] = -1
		}
	}
	return order
}

// read returns what a row says, and the first doubt about its cells.
func (order contactOrder) read(s catalogue.Sheet, row int) (_ changes.OfficeChange, doubt error) {
	var cells [contactColumns]string
	for i, j := range order {
		if j < 0 {
			continue
		}
		at := catalogue.Cell{Row: row, Column: j}
		cells[i] = s.Text(at)
		if f, doubtful := s.Doubt(at); doubtful && doubt == nil {
			doubt = fmt.Errorf("cell %v: %s", at, f.Words("en"))
		}
	}
	return contactOf(cells[:]), doubt
}

// ContactsOf reads the offices' telephones and addresses from a sheet, and tells which columns it leaves unread.
func ContactsOf(
	tell io.Writer, path string, s catalogue.Sheet, m *catalogue.Meanings,
) (out []changes.OfficeChange, _ error) {
	s.Decode()
	tables, left := catalogue.FindAsking(m, s, nil, catalogue.Layout[int]{
		Column: func(heading string) int { return contactHeadings[normalize.Fold(heading)] }, Required: []int{1},
	})
	noRecords := slices.Concat(left.Rows(catalogue.TitleRow), left.Rows(catalogue.HeadingRow),
		left.Rows(catalogue.TotalRow), left.Rows(catalogue.RemarkRow))
	slices.Sort(noRecords)
	var hidden []int
	listed := map[directory.OfficeCode]bool{}
	order := usualOrder
	for i := range s.Rows {
		if len(tables) > 0 && tables[0].Top == i {
			order = contactOrderOf(tables[0])
			if unread := tables[0].Unread(); order != usualOrder && unread != nil {
				fmt.Fprintf(tell, "%s: columns that are not read: %s\n", path, strings.Join(unread, ", "))
			}
			order = order.heeding(m, tables[0].Headings)
			tables = tables[1:]
		}
		o, doubt := order.read(s, i)
		_, noRecord := slices.BinarySearch(noRecords, i)
		switch {
		case noRecord, o.Phone+o.Address.VI+o.Address.EN == "":
		case len(out) == 0 && !strings.ContainsAny(string(o.Office)+o.Phone, "0123456789"): // headings in other words
			order = order.heeding(m, s.Rows[i])
		case s.Hidden.Rows[i]:
			hidden = append(hidden, i)
		case doubt != nil:
			return nil, fmt.Errorf("%s, %w", path, doubt)
		case listed[o.Office]:
			return nil, fmt.Errorf("%s, row %d: office %s has a row already; keep one", path, i+1, o.Office)
		default:
			out, listed[o.Office] = append(out, o), true
		}
	}
	if len(hidden) > 0 {
		fmt.Fprintf(tell, "%s: rows that are hidden or filtered away are left out: %s; to take them, show them and "+
			"give the file again\n", path, catalogue.RowList(hidden))
	}
	return out, nil
}

// printWithoutContact is part of the lint, and no fault of its files.
func (e *Editor) printWithoutContact(std cli.Stdio, lacking []directory.OfficeCode) {
	if len(lacking) > 0 {
		e.sayf(std.Out, "Cơ quan thiếu điện thoại hoặc địa chỉ (motcua office contact): %d (%s)\n",
			"Offices without phone or address (motcua office contact): %d (%s)\n",
			len(lacking), brief(cli.Names(lacking)))
	}
}
