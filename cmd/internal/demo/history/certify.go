package history

import (
	"errors"
	"fmt"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
)

// certification is one of the four books.
type certification uint8

const (
	_ certification = iota
	copies
	signatures
	translations
	deeds
)

// books are their names in forms, and how many numbers each gets a day.
var books = [...]struct {
	name  string
	daily float64
}{copies: {"copies", 2.6}, signatures: {"signatures", 0.7}, translations: {"translations", 0.1},
	deeds: {"transactions", 0.25}}

// The translator on the list of each commune.
const (
	translator         = "Tôn Nữ Diệu Linh"
	translatorIdentity = "056188990000"
)

// certify serves somebody at the counter, and has the papers signed.
func (s *story) certify() error {
	s.who = s.anybody(s.day(), 18, 70)
	signer := s.at.Signatories[0]
	if s.rests == 0 && s.percent(20) {
		signer = s.at.head()
	}
	path, form := s.certificationForm()
	if form.add("", "signer", string(signer.ID), "once", s.token()); s.percent(25) {
		form["transfer"] = "on"
	}
	form[books[s.certifies].name+"-last"] = "0" // if the book of a new year asks
	done, err := s.browser.submit(s.ctx, s.at, s.clerk, path, form.values())
	if err != nil {
		return err
	}
	if s.root, err = digest.Parse(done.Get("done")); err != nil {
		return fmt.Errorf("post %s: %w", path, err)
	}
	if err := s.pause(signature, 3); err != nil {
		return err
	}
	if err := s.confirm(signer); err != nil || !s.percent(12) {
		return err
	}
	h, err := s.at.Ledger.Load("history", s.root)
	if s.code = h.State.Code; err != nil {
		return err
	}
	return s.rate()
}

func (s *story) certificationForm() (path string, form answers) {
	form = answers{"identity": s.who.identity, "name": s.who.name, "address": s.who.address()}
	line := func(n int, kind, title string, pages, count int) {
		form.add(fmt.Sprintf("p%d-", n), "kind", kind, "paper", title, "pages", strconv.Itoa(pages),
			"copies", strconv.Itoa(count))
	}
	switch s.certifies {
	case copies:
		for n, i := range s.Perm(len(copied))[:pick(s.dice, 1, 1, 1, 1, 2, 2, 3)] {
			line(n+1, "copy", copied[i].title, copied[i].pages, pick(s.dice, 1, 2, 2, 2, 3, 3, 4, 5))
		}
	case signatures:
		title := s.word("Sơ yếu lý lịch,Sơ yếu lý lịch,Giấy ủy quyền nhận lương hưu,Giấy ủy quyền nhận bưu phẩm," +
			"Bản cam kết,Giấy cam đoan")
		line(1, "signature", title, s.between(1, 3), pick(s.dice, 1, 1, 2, 3))
	case translations:
		p := pick(s.dice, copied[1:4]...)
		line(1, "translation", p.title, p.pages, s.between(1, 2))
		form.add("p1-", "from", "Việt", "to", s.word("Anh,Anh,Hàn"), "translator", translatorIdentity)
	case deeds:
		return "/desk/certify/deed", s.deedForm()
	}
	return "/desk/certify", form
}

// copied are the papers of which people need copies.
var copied = []struct {
	title string
	pages int
}{
	{"Thẻ căn cước", 2}, {"Giấy khai sinh", 1}, {"Bằng tốt nghiệp", 2}, {"Học bạ", 8},
	{"Giấy chứng nhận quyền sử dụng đất", 4}, {"Giấy chứng nhận kết hôn", 1}, {"Hộ chiếu", 2}, {"Bảng điểm", 2},
	{"Giấy phép lái xe", 2}, {"Giấy chứng nhận đăng ký xe", 2},
}

// deedForm is a sale or gift of land, or a will.
func (s *story) deedForm() answers {
	s.who = s.anybody(s.day(), 55, 80)
	p := s.plot(s.who, s.day())
	form := answers{
		"kind": "transaction", "paper": pick(s.dice, saleContract, "Hợp đồng tặng cho quyền sử dụng đất"),
		"sheets": "3", "pages": "5", "copies": "4", "outcome": "now",
	}.add("a1-", "identity", s.who.identity, "name", s.who.name, "address", s.who.address()).
		add("plot1-", "serial", p.serial, "commune", s.commune.name, "sheet", p.sheet, "parcel", p.parcel,
			"address", s.who.street, "area", strconv.Itoa(p.area))
	if s.percent(20) {
		return form.add("", "kind", "will", "paper", "Di chúc", "sheets", "1", "pages", "2", "copies", "2")
	}
	other := s.anybody(s.day(), 25, 50)
	return form.add("b1-", "identity", other.identity, "name", other.name)
}

// confirm has a signer confirm the story's papers.
func (s *story) confirm(signer Officer) error {
	pile, err := s.at.Certification.Pile(signer.Account)
	for _, e := range pile {
		if e.Chain == s.root && err == nil {
			_, err = s.at.Certification.Confirm(s.ctx, signer.Account, only(e.Ref))
		}
	}
	return err
}

func only[T any](v T) []T { return []T{v} }

// openBooks has the head enter who signs and who translates, and where the paper books of the year have ended.
func (d *director) openBooks(o *Office, today directory.Date) error {
	const settings = "/desk/certify/settings"
	post := func(path string, form answers) error {
		_, err := d.browser.submit(d.ctx, o, o.head(), path, form.add("", "once", d.token()).values())
		return err
	}
	errs := []error{post(settings+"/translator", answers{
		"name": translator, "identity": translatorIdentity, "languages": "Anh, Hàn", "basis": "Quyết định mẫu số 01",
	})}
	for _, signer := range o.Signatories {
		errs = append(errs, post(settings+"/signers/"+string(signer.ID), answers{"title": signer.Title}))
	}
	size := map[*Office]float64{d.Home: 1, d.Ward: 0.3, d.Island: 0.03}[o]
	for _, book := range books[copies:] {
		last := int(float64(today.Time().YearDay()-1) * book.daily * size)
		errs = append(errs, post(bookPath(today[:4], book.name)+"/last", answers{"last": strconv.Itoa(last)}))
	}
	return errors.Join(errs...)
}

func bookPath(year directory.Date, book string) string {
	return fmt.Sprintf("/desk/certify/books/%s-%s", year, book)
}

// closeBooks has the head close the books of a year that has ended.
func (d *director) closeBooks(o *Office, year directory.Date) error {
	for _, book := range books[copies:] {
		form := answers{"once": d.token()}.values()
		if _, err := d.browser.submit(d.ctx, o, o.head(), bookPath(year, book.name)+"/close", form); err != nil {
			return err
		}
	}
	return nil
}
