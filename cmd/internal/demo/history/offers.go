package history

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"path"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// The grandmother of the tour turns 75, gets a letter, and has her pension without having asked for it.
const (
	GrandmotherName     = "Nguyễn Thị Lành"
	grandchildsPhone    = "0900009975"
	grandmothersStreet  = "Số 12, thôn An Ninh"
	grandmothersLetter  = 24 * workday // before the present
	residentsOfTheTour  = 4000
	residentsSerial     = 5900 // above that of every story
	lettersBesideHers   = 14
	letterTakes         = 2 * workday
	pensionersDeathCame = 6 * workday
)

// household is those of Home's residents who have a story.
type household struct {
	grandmother person
	pensioner   matter // his death
}

func (d *director) household() household {
	r := &dice{Rand: rand.New(rand.NewPCG(d.seed, 1<<32)), commune: dienKhanh, serial: residentsSerial}
	on := func(ago slot) directory.Date { return directory.DateOf(d.hours.Start(d.hours.Last - ago)) }
	born := directory.DateOf(on(grandmothersLetter).Time().AddDate(-75, 0, -3))
	return household{
		grandmother: person{
			name: GrandmotherName, identity: "0561" + string(born[2:4]) + "980075", sex: female, born: born,
			street: grandmothersStreet, commune: dienKhanh,
		},
		pensioner: deathMatter(r, on(pensionersDeathCame), nil),
	}
}

// offerScenes are the grandmother's dossier, and a death that leads to funeral money and ends a pension.
func (d *director) offerScenes() []scene {
	h, died := d.household(), death
	died.make = func(*dice, directory.Date, *person) matter { return h.pensioner }
	return []scene{
		{at: d.Home, procedure: pension, arrives: max(0, d.hours.Last-grandmothersLetter), offered: true},
		{at: d.Home, procedure: died, arrives: max(0, d.hours.Last-pensionersDeathCame)},
	}
}

// residents is the list that Home brings, as its spreadsheet has it.
func (d *director) residents(today directory.Date) ([]byte, error) {
	h := d.household()
	r := &dice{Rand: rand.New(rand.NewPCG(d.seed, 1<<33)), commune: dienKhanh}
	row := func(p person, facts ...string) []string {
		return append([]string{p.name, i18n.VI.Day(p.born), p.sex.words(), "Kinh", p.identity, p.street, p.phone}, facts...)
	}
	late := h.pensioner.answers
	rows := [][]string{
		{"DANH SÁCH NHÂN KHẨU XÃ DIÊN KHÁNH (dữ liệu giả lập)"},
		{
			"Họ và tên", "Ngày sinh", "Giới tính", "Dân tộc", "Số CCCD", "Địa chỉ", "Điện thoại", "Diện hộ", "Lương hưu",
			"Hưu trí xã hội", "Bảo trợ xã hội", "Ngày mất",
		},
		row(h.grandmother),
		row(person{
			name: late["deceased.name"], born: directory.Date(late["deceased.born"]), sex: sex(late["deceased.sex"]),
			identity: late["deceased.identity"], street: late["deceased.residence.street"],
		}, "", "", "x"),
	}
	for i := range residentsOfTheTour {
		p := r.anybody(today, 1, pick(r, 60, 60, 76, 94))
		if p.identity, p.phone = fmt.Sprintf("%s97%04d", p.identity[:6], i), ""; r.percent(45) {
			p.phone = fmt.Sprintf("090001%04d", i)
		}
		rows = append(rows, row(p, r.circumstances(p, today)...))
	}
	rows[40][4], rows[700][1] = "225001234", "31/02/1948" // no list is without slips
	var file bytes.Buffer
	err := csv.NewWriter(&file).WriteAll(rows)
	return file.Bytes(), err
}

// circumstances are the last five cells of a resident. Most of those who could have the pension have it.
func (r *dice) circumstances(p person, today directory.Date) []string {
	over := func(years int) bool { return !p.born.Time().AddDate(years, 0, 0).After(today.Time()) }
	tick := map[bool]string{true: "x"}
	insured, household, died := over(60) && r.percent(22), "", ""
	if r.percent(7) {
		household = pick(r, "Hộ nghèo", "Cận nghèo")
	}
	if over(80) && r.percent(3) {
		died = i18n.VI.Day(today.AddDays(-r.between(5, 60)))
	}
	return []string{household, tick[insured], tick[over(75) && !insured && r.percent(80)], tick[r.percent(1)], died}
}

// fileOffered has the office find the grandmother and write to her. Her grandchild answers on a phone.
func (s *story) fileOffered() error {
	s.matter = pensionMatter(s.dice, s.day(), nil)
	s.who = s.household().grandmother
	code, err := s.writeToGrandmother()
	if err != nil {
		return err
	}
	if err := s.skip(letterTakes); err != nil {
		return err
	}
	if s.code, err = s.sayYes(code); err != nil {
		return err
	}
	if err := s.pause(acceptance, 2*hour); err != nil {
		return err
	}
	return s.accept()
}

// writeToGrandmother brings the list, and makes her letter with those of some others. It returns her offer's code.
func (s *story) writeToGrandmother() (string, error) {
	offers, by := &s.at.Outreach, s.specialist(s.at).Account
	file, err := s.residents(s.day())
	if err == nil {
		_, err = offers.Bring(s.ctx, by, file)
	}
	if err != nil {
		return "", err
	}
	_, due, err := offers.Items(s.ctx, by)
	var ids []string
	for _, it := range due {
		if it.To.Identity == s.who.identity || it.Rule.Age > 0 && it.Cause.Listed() && len(ids) < lettersBesideHers {
			ids = append(ids, it.ID)
		}
	}
	if err == nil {
		_, err = offers.Send(s.ctx, by, ids, "letter", s.token())
	}
	if err != nil {
		return "", err
	}
	_, due, err = offers.Items(s.ctx, by)
	for _, it := range due {
		if it.To.Identity == s.who.identity {
			return it.Offer.Code, nil
		}
	}
	return "", errors.Join(errors.New("the grandmother is not due"), err)
}

// sayYes opens an offer at the portal and agrees, without an account. It returns the submission code.
func (s *story) sayYes(code string) (string, error) {
	at, form := "/offer/"+code, url.Values{"once": {s.token()}, "_last": {s.who.identity[8:]}}
	_, page, err := s.browser.send(s.ctx, s.at, "", http.MethodPost, at, form)
	if err != nil {
		return "", err
	}
	for _, field := range hiddenField.FindAllStringSubmatch(page, -1) {
		form.Set(field[1], field[2])
	}
	for name, value := range (answers{
		"_do": "yes", "_phone": grandchildsPhone, "collected_by": "self", "payout.way": "cash", "declaration": "true",
	}) {
		form.Set(name, value)
	}
	next, page, err := s.browser.send(s.ctx, s.at, "", http.MethodPost, at, form)
	if err != nil || next == nil || path.Dir(next.Path) != "/vi/submissions" {
		return "", errors.Join(err, fmt.Errorf("the yes is not taken: %.600s", markup.ReplaceAllString(page, " ")))
	}
	return path.Base(next.Path), nil
}
