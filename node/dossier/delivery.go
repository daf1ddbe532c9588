package dossier

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier/action"
)

// Delivery is where and how an applicant gets the result. The zero value is the desk of the root office.
type Delivery struct {
	Method  string `cbor:"1,keyasint"`           // AtDesk, ByPost or Electronic
	Desk    string `cbor:"2,keyasint,omitempty"` // the office, where it is another than the root
	Address string `cbor:"3,keyasint,omitempty"` // of ByPost
	// Original asks for the sheet that is signed by hand, also where a [PaperCopy] would do.
	Original bool `cbor:"4,keyasint,omitempty"`
}

// Validate checks form and bounds.
func (d Delivery) Validate() error {
	if d == (Delivery{}) {
		return nil
	}
	errs := []error{Returned{Method: d.Method}.Validate(), validNames(d.Address)}
	if d.Desk != "" {
		errs = append(errs, directory.OfficeCode(d.Desk).Validate())
	}
	if d.Desk != "" && d.Method != AtDesk || (d.Address != "") != (d.Method == ByPost) {
		errs = append(errs, errors.New("a desk goes with collecting, and an address with the post"))
	}
	if d.Original && d.Method == Electronic {
		errs = append(errs, errors.New("an original is not delivered electronically"))
	}
	return errors.Join(errs...)
}

// At is the delivery as a root office records it: zero for its own desk, unless the original is asked for.
func (d Delivery) At(root string) Delivery {
	if d.Desk == root {
		d.Desk = ""
	}
	if d == (Delivery{Method: AtDesk}) {
		return Delivery{}
	}
	return d
}

// Wished is the delivery that holds: the chosen one, or else what the counter has noted. It has a Method.
func (d Delivery) Wished(a Applicant, in *Intake) Delivery {
	if d.Method == "" && in != nil {
		if d.Method, d.Desk = in.ReturnBy, in.ReturnAt; d.Method == ByPost {
			d.Address = a.Address
		}
	}
	d.Method = cmp.Or(d.Method, AtDesk)
	return d
}

// DeliveryOf is the delivery that holds for a dossier.
func DeliveryOf(s State) Delivery {
	d := s.Submission.Delivery.Wished(s.Submission.Applicant, s.Submission.Intake)
	if d.Desk == s.Office {
		d.Desk = ""
	}
	return d
}

// DeliveryChosen changes the delivery at the applicant's wish.
type DeliveryChosen struct {
	Delivery Delivery `cbor:"1,keyasint"`
	// Via is the office at whose portal or desk the wish was said, and By who entered it there.
	Via string `cbor:"2,keyasint,omitempty"`
	By  string `cbor:"3,keyasint,omitempty"`
}

// Validate checks form and bounds.
func (b DeliveryChosen) Validate() error {
	if b.Delivery.Method == "" {
		return errors.New("no method")
	}
	return errors.Join(b.Delivery.Validate(), validNames(b.Via, b.By))
}

func (b DeliveryChosen) facts() Facts {
	return Facts{Method: b.Delivery.Method, To: b.Delivery.Desk, Note: b.Delivery.Address, By: b.By}
}

// maxChoices bounds the changes of a delivery that come from outside the root's desk.
const maxChoices = 10

// ChooseDelivery changes where and how the result is returned.
func ChooseDelivery(s State, pl Plan, a Act, b DeliveryChosen) (Event, error) {
	if r := permit(action.DeliveryChosen, s, pl, a); r != nil {
		return Event{}, r
	}
	if a.Account == "" && s.Choices >= maxChoices {
		return Event{}, said(RuleOften,
			"Nơi nhận kết quả đã đổi quá nhiều lần. Liên hệ cơ quan đã tiếp nhận hồ sơ.",
			"The place of return was changed too often. Ask the office that accepted the dossier.")
	}
	return a.event(s, action.DeliveryChosen, b)
}

func foldDeliveryChosen(s State, _ Signed, b DeliveryChosen) (State, error) {
	if s.IsChild {
		return s, chainError("only the root office returns a result")
	}
	s.Submission.Delivery, s.Choices = b.Delivery, s.Choices+1
	return s, nil
}

// Collector is who takes a result at a desk. The applicant in person has no Authority. That of another party to the
// dossier has no Kind, and the party's role as its Relation.
type Collector struct {
	Name      string    `cbor:"1,keyasint"`
	Identity  string    `cbor:"2,keyasint,omitempty"`
	Authority Authority `cbor:"3,keyasint,omitzero"`
}

// Entitled lists the applicant, and who filed for that person. They may collect without a further paper, as may the
// parties that the form names.
func (s Submission) Entitled() (out []Collector) {
	in := s.Handing()
	if in == nil || !in.Organisation {
		out = append(out, Collector{Name: s.Applicant.Name, Identity: s.Applicant.Identity})
	}
	if in != nil && in.Filer.Name != "" {
		out = append(out, Collector{in.Filer.Name, in.Filer.Identity, in.Authority})
	}
	return out
}

// RuleCollector refuses to hand a result to somebody without a right to it.
const RuleCollector RuleCode = "collector"

// Checked is the collector as it is recorded: one of those entitled, found by the identity number, or somebody with
// a name, a number and an authority.
func (c Collector) Checked(entitled []Collector) (Collector, error) {
	for _, e := range entitled {
		if e.Identity == "" && c.Name != "" && strings.EqualFold(e.Name, c.Name) {
			e.Identity = c.Identity
		}
		if e.Identity == c.Identity && c.Identity != "" {
			return e, nil
		}
	}
	a := c.Authority
	shown := a.Kind == Authorised && (a.Number != "" || a.Date != "") || a.Kind > Authorised && a.Relation != ""
	if c.Name != "" && c.Identity != "" && shown {
		return c, nil
	}
	return c, said(RuleCollector,
		"Số giấy tờ không phải của chủ hồ sơ hay người được nhận. Kiểm tra lại số; nếu là người nhận thay, "+
			"ghi họ tên, tư cách và giấy ủy quyền hoặc quan hệ.",
		"The number is not that of somebody who may collect. Check it. Of somebody else, give the name, "+
			"the right to collect, and the letter of authority or the relation.")
}

// Collected says who took a result, and where. The applicant in person at the root's desk needs no such event.
type Collected struct {
	Desk      string    `cbor:"1,keyasint"`
	Officer   string    `cbor:"2,keyasint"`
	At        int64     `cbor:"3,keyasint"` // by that desk's clock, Unix milliseconds
	Collector Collector `cbor:"4,keyasint,omitzero"`
	PostItem  string    `cbor:"5,keyasint,omitempty"` // the carrier's number
}

// Validate checks form and bounds.
func (b Collected) Validate() error {
	c, a := b.Collector, b.Collector.Authority
	switch {
	case a.Kind > Representing:
		return newer("authority", a.Kind)
	case b.At <= 0 || b.At > MaxAt || c.Name == "" && b.PostItem == "":
		return errors.New("collected by nobody, or not dated")
	}
	return errors.Join(directory.OfficeCode(b.Desk).Validate(),
		validNames(b.Officer, b.PostItem, c.Name, c.Identity, a.Relation, a.Number, string(a.Date)))
}

func (b Collected) facts() Facts {
	c := b.Collector
	said := []string{c.Name, c.Authority.Relation, c.Authority.Number, b.PostItem}
	said = slices.DeleteFunc(said, func(s string) bool { return s == "" })
	return Facts{To: b.Desk, By: b.Officer, Note: strings.Join(said, " · ")}
}

// Collect records who took the result. It is allowed in any state: a desk whose line was cut may have handed out a
// result that the root had returned or taken back meanwhile, and the history must say so.
func Collect(s State, a Act, b Collected) (Event, error) {
	return a.permitted(s, action.Collected, b)
}

// ReturnElsewhere ends a dossier whose result another desk has handed out, or the applicant has downloaded. The node
// does it by itself.
func ReturnElsewhere(s State, pl Plan, a Act, method, note string) (Event, error) {
	if pl.StatusIn(s) != StatusDone {
		return Event{}, rule(RuleStepsLeft)
	}
	return a.event(s, action.Returned, Returned{Method: method, Note: note})
}

// ReturnPartElsewhere is ReturnElsewhere for the result of one step. The dossier goes on.
func ReturnPartElsewhere(s State, a Act, step, method, note string) (Event, error) {
	return a.event(s, action.PartReturned, PartReturned{Step: step, Method: method, Note: note})
}

func foldCollected(s State, e Signed, b Collected) (State, error) {
	if s.IsChild {
		return s, chainError("only the root office returns a result")
	}
	if !s.Ended() {
		s.Collected, s.CollectedIn = b, e.ID()
	} else if b.Desk == e.Event.Office { // a replacement, or what the post has brought back
		s = handedOut(s, everyStep, e.Event.At)
		s.Mail.Last = 0
	}
	return s, nil
}
