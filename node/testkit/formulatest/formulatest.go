// Package formulatest makes entries of the books of certification for tests.
package formulatest

import (
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/land"
)

// Office is the name of the office that has made the entries.
const Office = "Ủy ban nhân dân phường Bắc Nha Trang"

// Annexes are published annexes.
type Annexes []directory.Annex

// Annex finds the one of a day.
func (all Annexes) Annex(name string, on directory.Date) (directory.Annex, bool) {
	return directory.AnnexOn(all, name, on)
}

// Persons are n persons who sign. The first of them is the one with the number from.
func Persons(from, n int) (out []certentry.Person) {
	names := []string{"Nguyễn Văn Hải", "Trần Thị Sáu", "Công Tằng Tôn Nữ Nguyễn Thị Hoàng Phương Thảo", "Lê Thị Cúc"}
	for i := from; i < from+n; i++ {
		out = append(out, certentry.Person{
			Name: names[i%len(names)], Identity: fmt.Sprintf("056185%06d", i), Way: certentry.Signed,
		})
	}
	return out
}

// Entry is a whole entry of a kind, number 125 of 5 February 2026.
func Entry(k certentry.Kind) certentry.Entry {
	e := certentry.Entry{
		Ref: certentry.Ref{Series: certentry.Series{Year: 2026, Book: k.Book()}, Number: 125}, Volume: 1, Kind: k,
		At: time.Date(2026, 2, 5, 9, 30, 0, 0, directory.Zone).UnixMilli(), Paper: "Bằng tốt nghiệp", Pages: 4, Copies: 3,
		Persons: Persons(0, 1), Code: "H32.22327-260205-0007", Fee: 18_000, Receipt: "BL26 0000041",
		Clerk:  certentry.Official{Name: "Võ Thị Lan"},
		Signer: certentry.Official{Name: "Đinh Quang Vinh", Title: "Phó Chủ tịch " + Office},
	}
	switch k.Book() {
	case certentry.Translations:
		if e.Translation = (&certentry.Language{From: "Việt", To: "Anh"}); k == certentry.Translation {
			e.Translation.Translator = Persons(3, 1)[0]
		}
	case certentry.Transactions:
		addDeed(&e)
	}
	return e
}

func addDeed(e *certentry.Entry) {
	plot := land.Plot{Serial: "CS 123456", Parcel: "37", Sheet: "63", Area: "270", Address: "thôn Văn Đăng"}
	e.Paper, e.Deed = "Hợp đồng chuyển nhượng quyền sử dụng đất", &certentry.Deed{Plots: []land.Plot{plot}, Sheets: 2}
	switch {
	case e.Kind == certentry.Will:
		e.Paper = "Di chúc"
	case e.Kind.OfEstate():
		e.Paper, e.Persons, e.Deed.Deceased = "Văn bản về di sản thừa kế", Persons(0, 2), "Phạm Minh Khoa"
		e.Deed.Posting = directory.Period{From: "2026-01-15", To: "2026-01-30"}
	default:
		e.Persons = Persons(0, 3)
		e.Persons[0].Side, e.Persons[1].Side, e.Persons[2].Side = "A", "A", "B"
	}
	if e.Kind == certentry.Amendment {
		e.Deed.Amends = "số 17 quyển số 01/2025-SCT/GD ngày 03/12/2025"
	}
}
