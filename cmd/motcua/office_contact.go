package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/sheet"
	changes "motcua/directory/command"
	"motcua/directory/input"
)

func officeContactCommand() *command {
	const line = "motcua office contact --data /var/lib/motcua/directory "
	c := newCommand("office contact", "[CODE]", "set the telephone number and address that applicants see",
		line+`--phone "0258 372 7001" --address "Thôn Văn Đăng" H32.22327`+"\n"+line+"--file danh-ba.xlsx")
	f := changeFlags{
		dir: c.flags.String("data", "", directoryFolder), anyway: new(false),
		dryRun: c.flags.Bool("dry-run", false, "check it, and change nothing"),
		asJSON: c.flags.Bool("json", false, "print JSON, for programs"),
	}
	phone := c.flags.String("phone", "", "telephone `number`")
	address, english := c.flags.String("address", "", "`address`"), c.flags.String("address-en", "", "it in `English`")
	file := c.flags.String("file", "", "`table` of many offices, .xlsx or .csv: code, phone, address, English address")
	c.run = func(ctx context.Context, std stdio, args []string) (err error) {
		q := changes.ChangeOffices{On: directory.DateOf(time.Now()), Decision: c.name}
		switch {
		case *file == "" && len(args) == 1:
			q.Offices = []changes.OfficeChange{contactOf([]string{args[0], *phone, *address, *english})}
		case *file != "" && len(args) == 0 && *phone+*address+*english == "":
			if q.Offices, err = readContacts(*file); err != nil {
				return fmt.Errorf("%s: %w", c.name, err)
			}
		default:
			return usagef("%s: give one code with --phone or --address, or else --file, as in: %s", c.name, c.example)
		}
		return f.carryOut(ctx, std, c.name, q)
	}
	return c
}

func contactOf(row []string) changes.OfficeChange {
	var cells [4]string
	copy(cells[:], row)
	return changes.OfficeChange{
		Kind: directory.ActContact, Office: directory.OfficeCode(input.Code(cells[0])), Phone: input.Line(cells[1]),
		Address: directory.Text{VI: input.Line(cells[2]), EN: input.Line(cells[3])},
	}
}

// readContacts reads the first sheet. It passes over rows that give nothing, and a first row without digits: headings.
func readContacts(path string) (out []changes.OfficeChange, _ error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	read := sheet.ReadCSV
	if sheet.Workbook(b) {
		read = sheet.ReadXLSX
	}
	book, err := read(path, b)
	if err != nil || len(book.Sheets) == 0 {
		return nil, err
	}
	for i, row := range book.Sheets[0].Rows {
		o := contactOf(row)
		switch {
		case o.Phone+o.Address.VI+o.Address.EN == "":
		case len(out) == 0 && !strings.ContainsAny(string(o.Office)+o.Phone, "0123456789"):
		case slices.ContainsFunc(out, func(x changes.OfficeChange) bool { return x.Office == o.Office }):
			return nil, fmt.Errorf("%s, row %d: office %s has a row already; keep one", path, i+1, o.Office)
		default:
			out = append(out, o)
		}
	}
	return out, nil
}

// printWithoutContact is part of the lint, and no fault of its files.
func (e *editor) printWithoutContact(std stdio, lacking []directory.OfficeCode) {
	if len(lacking) > 0 {
		fmt.Fprintf(std.out, e.say("Cơ quan thiếu điện thoại hoặc địa chỉ (motcua office contact): %d (%s)\n",
			"Offices without phone or address (motcua office contact): %d (%s)\n"), len(lacking), brief(codes(lacking)))
	}
}
