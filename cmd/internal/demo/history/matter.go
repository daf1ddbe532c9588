package history

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"

	"motcua/cmd/internal/demo/specimen"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/payment"
)

// matter is what one dossier is about.
type matter struct {
	who     person
	subject string // beyond the name of the procedure
	answers answers
	papers  []paper
	fee     payment.Choice // its Means is set where the catalogue has the amount
	// entry is the paper that a ministry's register gives, without its number and date.
	entry specimen.Paper
	// drafted is what the specialist types into the office's own result.
	drafted map[string]string
}

// paper answers a requirement.
type paper struct {
	requirement string
	specimen.Paper
}

// procedure is one of the catalogue, with what makes up its dossiers.
type procedure struct {
	code  string
	field int // the place of its specialist in [Office.Specialists]
	make  func(r *dice, today directory.Date, who *person) matter
}

// The fields of work.
const (
	justice = iota
	landAndBuilding
	socialAffairs
)

// The procedures. A who that is not nil is the applicant, and is a woman in her thirties.
var (
	birth         = procedure{"1.001193", justice, birthMatter}
	death         = procedure{"1.000656", justice, deathMatter}
	marriage      = procedure{"1.000894", justice, marriageMatter}
	maritalStatus = procedure{"1.004873", justice, maritalStatusMatter}
	extract       = procedure{"2.000635", justice, extractMatter}
	landSale      = procedure{"1.013831", landAndBuilding, landSaleMatter}
	landExchange  = procedure{"1.012783", landAndBuilding, landExchangeMatter}
	building      = procedure{"1.013225", landAndBuilding, buildingMatter}
	shop          = procedure{"1.001612", landAndBuilding, shopMatter}
	pension       = procedure{"1.014027", socialAffairs, pensionMatter}
	funeral       = procedure{"1.001731", socialAffairs, funeralMatter}
	company       = procedure{"2.001610", justice, companyMatter}
)

// Sample is a matter as a seed makes it up, without any office. Tests compare it.
type Sample struct {
	Procedure string
	Born      directory.Date // of the applicant
	matter    matter
}

// Samples makes up a matter of each field of work on a day.
func Samples(seed uint64, day directory.Date) (out []Sample) {
	for _, p := range []procedure{birth, maritalStatus, landSale, building, funeral, shop} {
		m := p.make(&dice{Rand: rand.New(rand.NewPCG(seed, 1)), commune: dienKhanh}, day, nil)
		out = append(out, Sample{p.code, m.who.born, m})
	}
	return out
}

// applicant is who, or else somebody of an age.
func (r *dice) applicant(who *person, on directory.Date, least, most int) person {
	if who != nil {
		return *who
	}
	return r.anybody(on, least, most)
}

// fields takes labels and values in turn.
func fields(pairs ...string) (out []specimen.Field) {
	for i := 0; i < len(pairs); i += 2 {
		out = append(out, specimen.Field{Label: pairs[i], Value: pairs[i+1]})
	}
	return out
}

// particulars are the usual lines about somebody.
func particulars(label string, p person) []specimen.Field {
	return fields(label, strings.ToUpper(p.name), "Ngày sinh", i18n.VI.Day(p.born), "Giới tính", p.sex.words(),
		"Số định danh cá nhân", p.identity, "Nơi cư trú", p.address())
}

func dated(d directory.Date) string {
	return d.Time().Format("Khánh Hòa, ngày 02 tháng 01 năm 2006")
}

// identityPaper stands for an identity card, of which it has none of the looks.
func identityPaper(p person, today directory.Date) specimen.Paper {
	return specimen.Paper{
		Tint: specimen.Green, Issuer: "Cơ quan quản lý căn cước", Title: "Giấy tờ tùy thân",
		Fields: particulars("Họ và tên", p), Dated: dated(today.AddDays(-500)), Signer: "Thủ trưởng cơ quan",
	}
}

const hospital = "Bệnh viện Đa khoa Thành Cổ" // there is none

func birthMatter(r *dice, today directory.Date, _ *person) matter {
	mother := r.adult(female, today, 22, 37)
	father := r.housemate(mother, male, today, 25, 42)
	x, born := pick(r, male, female), today.AddDays(-r.between(4, 35))
	child := father.familyName() + " " + r.word(map[sex]string{male: boysNames, female: girlsNames}[x])
	m := matter{who: mother, subject: "Khai sinh cho " + child, answers: answers{"requester.relation": "mother"}}
	if r.percent(55) {
		m.who, m.answers["requester.relation"] = father, "father"
	}
	m.answers.person("requester", m.who).person("mother", mother).person("father", father).
		add("child.", "name", child, "born", string(born), "sex", string(x), "ethnicity", "01", "nationality", "VNM",
			"birthplace.street", hospital, "birthplace.commune", mother.commune.code, "home_town.commune",
			father.commune.code).add("", "parents", "both")
	m.papers = []paper{{"birth_notice", specimen.Paper{
		Tint: specimen.Green, Issuer: hospital, Number: fmt.Sprintf("Số: %d/GCS", r.between(210, 2900)),
		Title: "Giấy chứng sinh", Dated: dated(born.AddDays(2)), Signer: "Giám đốc bệnh viện",
		Fields: fields("Họ và tên mẹ", strings.ToUpper(mother.name), "Năm sinh", string(mother.born[:4]),
			"Số định danh cá nhân", mother.identity, "Nơi cư trú", mother.address(), "Họ và tên cha", father.name,
			"Đã sinh con vào ngày", i18n.VI.Day(born), "Giới tính của con", x.words(),
			"Cân nặng", fmt.Sprintf("%d gam", 50*r.between(56, 76)), "Dự định đặt tên con là", child),
	}}}
	m.entry = specimen.Paper{Tint: specimen.Green, Title: "Giấy khai sinh", Fields: fields(
		"Họ, chữ đệm, tên", strings.ToUpper(child), "Ngày sinh", i18n.VI.Day(born), "Giới tính", x.words(),
		"Dân tộc", "Kinh", "Quốc tịch", "Việt Nam", "Nơi sinh", hospital, "Họ, chữ đệm, tên người mẹ", mother.name,
		"Họ, chữ đệm, tên người cha", father.name, "Nơi cư trú", mother.address())}
	return m
}

// bereavement is the death of an old parent, as the forms for its registration and for its costs ask about it.
func bereavement(r *dice, today directory.Date, daysAgo int) (m matter, deceased person, died directory.Date) {
	m.who = r.anybody(today, 44, 58)
	deceased, died = r.housemate(m.who, pick(r, male, female), today, 81, 96), today.AddDays(-daysAgo)
	m.answers = answers{"requester.relation": "child", "death.day": string(died), "death.cause": "Già yếu"}.
		person("requester", m.who).person("deceased", deceased).place("death.place", deceased)
	return m, deceased, died
}

func deathMatter(r *dice, today directory.Date, _ *person) matter {
	m, deceased, died := bereavement(r, today, r.between(3, 12))
	lines := append(particulars("Họ và tên người chết", deceased),
		fields("Đã chết vào ngày", i18n.VI.Day(died), "Nguyên nhân", "Già yếu")...)
	m.subject, m.fee.Relief = "Khai tử cho "+deceased.name, "on_time"
	m.papers = []paper{{"death_notice", specimen.Paper{
		Issuer: "Trạm y tế " + r.commune.name, Number: fmt.Sprintf("Số: %d/GBT", r.between(20, 190)),
		Title: "Giấy báo tử", Fields: lines, Dated: dated(died.AddDays(1)), Signer: "Trưởng trạm",
	}}}
	m.entry = specimen.Paper{Title: "Trích lục khai tử", Fields: lines}
	return m
}

func marriageMatter(r *dice, today directory.Date, _ *person) matter {
	wife, husband := r.adult(female, today, 21, 31), r.adult(male, today, 24, 35)
	return matter{
		who: pick(r, wife, husband), subject: "Kết hôn: " + husband.name + " và " + wife.name,
		answers: answers{"wife.nth": "1", "wife.status": "never", "husband.nth": "1", "husband.status": "never"}.
			person("wife", wife).person("husband", husband),
		entry: specimen.Paper{
			Tint: specimen.Rose, Title: "Giấy chứng nhận kết hôn",
			Fields: append(particulars("Họ và tên vợ", wife), particulars("Họ và tên chồng", husband)...),
		},
	}
}

func maritalStatusMatter(r *dice, today directory.Date, who *person) matter {
	m := matter{who: r.applicant(who, today, 24, 45)}
	m.answers = answers{"requester.relation": "self", "status": "never", "purpose": pick(r, "property", "loan")}.
		person("requester", m.who).person("person", m.who)
	if who == nil && r.percent(35) {
		partner := r.adult(m.who.sex.other(), today, 24, 40)
		partner.commune, partner.street = commune{code: "22759"}, fmt.Sprintf("%d Ngô Gia Tự", r.between(2, 300))
		m.answers.person("partner", partner).add("", "purpose", "marriage", "partner.office", "UBND phường Phan Rang")
	}
	return m
}

func extractMatter(r *dice, today directory.Date, who *person) matter {
	m := matter{who: r.applicant(who, today, 19, 48), subject: "Bản sao Giấy khai sinh"}
	m.fee = payment.Choice{Copies: uint64(pick(r, 1, 2, 2, 3, 3, 5)), Means: inCash}
	m.answers = answers{
		"requester.relation": "self", "record": "birth", "copies": strconv.FormatUint(m.fee.Copies, 10),
		"entry.office": "UBND " + r.commune.name, "entry.day": string(m.who.born.AddDays(r.between(6, 40))),
		"father.name": m.who.familyName() + " Văn " + r.word(mensNames),
		"mother.name": r.word(familyNames) + " Thị " + r.word(womensNames),
	}.person("requester", m.who).person("person", m.who)
	m.entry = specimen.Paper{Tint: specimen.Green, Title: "Giấy khai sinh (bản sao)", Fields: append(
		particulars("Họ, chữ đệm, tên", m.who),
		fields("Người mẹ", m.answers["mother.name"], "Người cha", m.answers["father.name"])...)}
	return m
}

// funeralMoney is in đồng: Decree 20/2021 as amended by Decree 76/2024.
const funeralMoney = "10000000"

const socialProposer = "Trưởng phòng Văn hóa - Xã hội"

func pensionMatter(r *dice, today directory.Date, _ *person) matter {
	m := matter{who: r.anybody(today, 75, 77)}
	m.answers = answers{
		"request_kind": "grant", "group": "pension", "pension.age": "from_75", "collected_by": "self", "payout.way": "cash",
	}.person("person", m.who)
	m.drafted = map[string]string{
		"month": today.Time().Format("01/2006"), "proposer": socialProposer,
	}
	return m
}

func funeralMatter(r *dice, today directory.Date, _ *person) matter {
	m, deceased, _ := bereavement(r, today, r.between(12, 30))
	m.subject = "Mai táng cho " + deceased.name
	m.answers.person("arranger.person", m.who)
	m.answers.add("", "deceased_group", "monthly", "arranger.kind", "requester", "payout.way", "cash")
	m.drafted = map[string]string{"amount": funeralMoney, "proposer": socialProposer}
	return m
}
