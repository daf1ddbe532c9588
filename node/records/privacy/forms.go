package privacy

import (
	"motcua/directory"
	"motcua/node/casework/offer"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/overview"
	"motcua/node/oversight/complaint"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
)

// addInOwnForm adds a record of a kind that has its own field in [Holding]. Those fields are released. Every other
// kind is a [Record].
func (x *search) addInOwnForm(r lifecycle.Record) (added bool, _ error) {
	switch v := r.Value.(type) {
	case directory.Account:
		return true, x.addAccount(v)
	case complaint.Case:
		return true, x.addComplaint(v)
	case certentry.Entry:
		x.addEntry(v, r.From)
	case offer.Held:
		x.Holding.Outreach = v
	case ledger.Draft:
		at := Moment(r.At)
		keep := KeepOf(retention.Class{Days: x.schedule.DraftDays()}, directory.DateOf(at.Time()))
		x.Drafts = append(x.Drafts, Draft{r.Code, v.Procedure, v.ProcVersion, at, v.Answers, overview.Files(v.Papers), keep})
	case Visit:
		if r.From != "" { // a Visit cannot say at which desk it was
			return false, nil
		}
		x.Visits = append(x.Visits, Visit{At: v.At, Clerk: v.Clerk, ClerkName: v.ClerkName, Errand: v.Errand})
	default:
		return false, nil
	}
	return true, nil
}

func (x *search) addAccount(a directory.Account) error {
	x.Account = true
	all, err := x.service.Proofs.Accounts.SignIns.List(a)
	for _, in := range all {
		x.SignIns = append(x.SignIns, SignIn{Moment(in.At.UnixMilli()), in.Agent, in.Place})
	}
	return err
}

func (x *search) addEntry(e certentry.Entry, from string) {
	term := x.schedule.Year(retention.Certification, e.Ref.Year)
	out := Entry{
		Book: e.Ref.Book, Year: e.Ref.Year, Number: e.Ref.Number, At: Moment(e.At), Paper: e.Paper,
		Struck: e.Void() != nil, Keep: KeepOf(term.Class, term.Ended),
	}
	out.From = directory.OfficeCode(from)
	x.Entries = append(x.Entries, out)
}

func (x *search) addComplaint(k complaint.Case) (err error) {
	var ended directory.Date
	if !k.Open() {
		ended = directory.DateOf(env.Millis(k.Entries[len(k.Entries)-1].At))
	}
	out := Complaint{Filed: Moment(k.Entries[0].At), Kind: k.Kind}
	out.Keep = KeepOf(x.schedule.OfBook(retention.Complaints), ended)
	if !x.who.AtDesk() {
		out.Case = &k
		err = x.service.Store.View(func(t *store.Tx) (err error) {
			out.Looks, err = t.Looks(k.ID(), MaxListed)
			return err
		})
	}
	x.Holding.Complaints = append(x.Holding.Complaints, out)
	return err
}
