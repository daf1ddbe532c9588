package terms

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/dossier"
)

// Delivery is how a result may reach the applicant. The zero Delivery allows every way.
type Delivery struct {
	// Ways are some of dossier.AtDesk, ByPost and Electronic.
	Ways []string
	// InPerson says who must come by the procedure's own rules, and for what. It is zero where nobody must.
	InPerson directory.Text
	// AgainstCard says that the result is given only at a desk, to somebody who shows an identity card: it tells of a
	// person or their property, and nobody has checked the applicant.
	AgainstCard bool
}

var againstCard = directory.Text{
	VI: "Danh tính người nộp chưa được xác thực, nên kết quả chỉ trả tại Bộ phận Một cửa khi xuất trình căn cước.",
	EN: "Nobody has checked who the applicant is, so the result is given only at a desk, against the identity card.",
}

// Visit says who must come, and why. It is zero where nobody must.
func (d Delivery) Visit() directory.Text {
	switch {
	case !d.AgainstCard:
		return d.InPerson
	case d.InPerson.VI == "":
		return againstCard
	}
	return directory.Text{
		VI: d.InPerson.VI + " " + againstCard.VI,
		EN: cmp.Or(d.InPerson.EN, d.InPerson.VI) + " " + againstCard.EN,
	}
}

var allWays = []string{dossier.AtDesk, dossier.ByPost, dossier.Electronic}

// visits word the reasons of a card for which somebody must come.
var visits = map[summary.Why]directory.Text{
	summary.Sign: {
		VI: "Người yêu cầu phải có mặt tại cơ quan để ký và nhận kết quả.",
		EN: "The applicant must come to the office to sign and collect the result.",
	},
	summary.Collect: {
		VI: "Kết quả phải được nhận trực tiếp tại cơ quan.",
		EN: "The result must be collected at the office.",
	},
}

func (d Definition) delivery() Delivery {
	if len(d.Rules.Ways) > 0 {
		return Delivery{Ways: d.Rules.Ways, InPerson: d.Rules.InPerson}
	}
	if visit, mustCome := visits[d.Card.Why]; mustCome {
		return Delivery{Ways: []string{dossier.AtDesk}, InPerson: cmp.Or(d.Rules.InPerson, visit)}
	}
	return Delivery{Ways: allWays, InPerson: d.Rules.InPerson}
}

// OnlyHere tells that the result is neither sent, nor handed out at another office's desk.
func (d Delivery) OnlyHere() bool { return slices.Equal(d.Ways, []string{dossier.AtDesk}) }

// Allows tells whether the result may be delivered as wished. The zero wish, for the office's own desk, always is.
func (d Delivery) Allows(wish dossier.Delivery) bool {
	if cmp.Or(wish.Method, dossier.AtDesk) == dossier.AtDesk {
		return wish.Desk == "" || !d.OnlyHere()
	}
	return !d.AgainstCard && (len(d.Ways) == 0 || slices.Contains(d.Ways, wish.Method))
}

// Without returns the terms without one of their ways.
func (d Delivery) Without(way string) Delivery {
	if len(d.Ways) == 0 {
		d.Ways = allWays
	}
	d.Ways = slices.DeleteFunc(slices.Clone(d.Ways), func(w string) bool { return w == way })
	return d
}

// Granted returns a wish that is allowed, and else the zero one.
func (d Delivery) Granted(wish dossier.Delivery) dossier.Delivery {
	if d.Allows(wish) {
		return wish
	}
	return dossier.Delivery{}
}

// RuleWay refuses a way of delivery.
const RuleWay dossier.RuleCode = "way"

// Check returns a [dossier.Rule] unless the wish is allowed.
func (d Delivery) Check(wish dossier.Delivery) error {
	if d.Allows(wish) {
		return nil
	}

	choose := directory.Text{VI: "Hãy chọn cách khác.", EN: "Choose another."}
	why := cmp.Or(d.Visit(), choose)
	return &dossier.Rule{Code: RuleWay, Message: directory.Text{
		VI: "Kết quả của thủ tục này không trả theo cách đó. " + why.VI,
		EN: "The result of this procedure is not delivered in that way. " + cmp.Or(why.EN, why.VI),
	}}
}
