package history

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
)

// sex is as forms have it.
type sex string

const (
	male   sex = "male"
	female sex = "female"
)

func (x sex) words() string { return map[sex]string{male: "Nam", female: "Nữ"}[x] }

func (x sex) other() sex { return map[sex]sex{male: female, female: male}[x] }

// person is made up.
type person struct {
	name, identity, phone string
	sex                   sex
	born                  directory.Date
	street                string
	commune               commune
}

// commune is where people live.
type commune struct {
	code, name string
	streets    []string // %d stands for a house's number
}

var (
	dienKhanh = commune{"22651", "xã Diên Khánh", []string{
		"%d Lý Tự Trọng", "%d Trần Quý Cáp", "%d Hùng Vương", "%d Phan Bội Châu", "%d Lạc Long Quân", "%d Nguyễn Trãi",
		"Số %d, thôn An Ninh", "Số %d, thôn Phú Ân Nam", "Số %d, thôn Đông Dinh",
	}}
	nhaTrang = commune{"22366", "phường Nha Trang", []string{
		"%d Yersin", "%d Thống Nhất", "%d Lê Thánh Tôn", "%d Nguyễn Thiện Thuật", "%d Hoàng Văn Thụ", "%d Bạch Đằng",
	}}
	truongSa = commune{"22736", "đặc khu Trường Sa", []string{"Nhà số %d, đảo Trường Sa"}}
)

// The parts of names. A family name that is common stands here more than once.
const (
	familyNames = "Nguyễn,Nguyễn,Nguyễn,Nguyễn,Nguyễn,Nguyễn,Trần,Trần,Trần,Lê,Lê,Lê,Phạm,Phạm,Huỳnh,Huỳnh,Võ,Võ,Phan," +
		"Trương,Bùi,Đặng,Đỗ,Ngô,Hồ,Dương,Lý,Đinh,Lâm,Mai,Cao,Lưu"
	mensMiddles   = "Văn,Văn,Văn,Minh,Quốc,Thanh,Hữu,Đức,Ngọc,Xuân,Công,Tấn,Hoàng,Đình,Trọng"
	womensMiddles = "Thị,Thị,Thị,Thị Kim,Thị Thu,Thị Mỹ,Thị Thanh,Thị Hồng,Ngọc,Thùy,Thị Ngọc,Thị Bích"
	mensNames     = "An,Bình,Cường,Dũng,Đạt,Đông,Hậu,Hiếu,Hòa,Hùng,Hưng,Khánh,Kiên,Lâm,Lợi,Luân,Nam,Nhân,Phong,Phú," +
		"Phước,Quang,Quý,Sang,Tài,Tâm,Thành,Thiện,Tiến,Tín,Toàn,Trí,Trung,Tùng,Việt,Vinh"
	womensNames = "Cúc,Châu,Chi,Diệu,Dung,Đào,Giang,Hạnh,Hiền,Hoa,Huệ,Hương,Lan,Liên,Linh,Loan,Mai,Nga,Ngân,Nhi,Nở," +
		"Phương,Phượng,Sương,Thảo,Thúy,Thư,Tiên,Trang,Trâm,Trinh,Tuyết,Uyên,Vân,Xuân,Yến"
	boysNames  = "Gia Bảo,Minh Khang,Đăng Khoa,Phúc An,Nhật Minh,Tuấn Kiệt,Bảo Long,Thiên Ân,Gia Hưng,Hải Đăng"
	girlsNames = "Bảo Ngọc,An Nhiên,Khánh Vy,Gia Hân,Tuệ Lâm,Minh Thư,Bảo Trân,Ngọc Diệp,Khả Hân,Nhã Uyên"
)

// dice make up the people and things of one story.
type dice struct {
	*rand.Rand
	commune commune
	serial  int // of the next person
}

// personsPerStory is how many serial numbers a story has.
const personsPerStory = 8

func pick[T any](r *dice, from ...T) T { return from[r.IntN(len(from))] }

func (r *dice) word(list string) string { return pick(r, strings.Split(list, ",")...) }

// between includes both ends.
func (r *dice) between(least, most int) int { return least + r.IntN(most-least+1) }

func (r *dice) slots(least, most slot) slot { return slot(r.between(int(least), int(most))) }

func (r *dice) percent(n int) bool { return r.IntN(100) < n }

// adult makes up somebody whose age on a day is between two numbers of years.
func (r *dice) adult(x sex, on directory.Date, least, most int) person {
	p := person{
		sex: x, born: on.AddDays(-r.between(least*366, most*365)), commune: r.commune,
		street: fmt.Sprintf(pick(r, r.commune.streets...), r.between(2, 148)),
	}
	if p.name = r.word(familyNames) + " "; x == male {
		p.name += r.word(mensMiddles) + " " + r.word(mensNames)
	} else {
		p.name += r.word(womensMiddles) + " " + r.word(womensNames)
	}
	// The number has province, century with sex, and year as the law has them. The rest counts the tour's people.
	year := p.born.Time().Year()
	century := 2 * (year/100 - 19)
	if x == female {
		century++
	}
	r.serial++
	p.identity = fmt.Sprintf("056%d%02d99%04d", century, year%100, r.serial)
	p.phone = fmt.Sprintf("090000%04d", r.serial)
	return p
}

func (r *dice) anybody(on directory.Date, least, most int) person {
	return r.adult(pick(r, male, female), on, least, most)
}

// housemate is an adult who lives with somebody.
func (r *dice) housemate(of person, x sex, on directory.Date, least, most int) person {
	p := r.adult(x, on, least, most)
	p.street = of.street
	return p
}

func (p person) familyName() string { return strings.Fields(p.name)[0] }

func (p person) givenName() string { return p.name[strings.LastIndex(p.name, " ")+1:] }

func (p person) address() string { return p.street + ", " + p.commune.name + ", tỉnh Khánh Hòa" }

func (p person) applicant() dossier.Applicant {
	return dossier.Applicant{Name: p.name, Identity: p.identity, Phone: p.phone, Address: p.address()}
}

// login is of the person's account.
func (p person) login() string {
	return normalize.Fold(p.givenName()) + "." + normalize.Fold(p.familyName()) + p.identity[8:]
}

// answers are those of a form, by the ids of its questions. Questions that a form lacks are passed over.
type answers map[string]string

// add takes ids and values in turn.
func (a answers) add(prefix string, pairs ...string) answers {
	for i := 0; i < len(pairs); i += 2 {
		a[prefix+pairs[i]] = pairs[i+1]
	}
	return a
}

// person answers all that the official forms ask about somebody.
func (a answers) person(part string, p person) answers {
	a.add(part+".", "name", p.name, "born", string(p.born), "sex", string(p.sex), "ethnicity", "01", "nationality", "VNM",
		"identity", p.identity, "phone", p.phone, "paper.kind", "card", "paper.number", p.identity)
	return a.place(part+".residence", p).place(part+".address", p)
}

// place answers with somebody's home.
func (a answers) place(part string, p person) answers {
	return a.add(part+".", "street", p.street, "commune", p.commune.code)
}
