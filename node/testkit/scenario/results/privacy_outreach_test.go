package results_test

import (
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/offer"
	"motcua/node/records/privacy"
	. "motcua/node/testkit/officetest"
)

// withResidents has a commune whose list has a woman who is due for the pension, and a man who is not.
func withResidents(t *testing.T) (*Province, *Node) {
	p := connect(NewProvince(t))
	for _, x := range khanhhoa.TwoTiers.Procedures() {
		if x.Code == "1.014027" {
			p.Procedures = append(p.Procedures, x)
		}
	}
	n := p.Offices[Commune]
	MustOf(n.Outreach.Bring(t.Context(), p.Officer(Commune), []byte("Họ và tên,Ngày sinh,CCCD,Điện thoại,Địa chỉ\n"+
		"Lê Văn Hải,03/04/1985,056085000002,,Thôn Đông\nVõ Thị Lành,02/11/1951,056151000102,0905000102,Thôn An Ninh\n")))
	return p, n
}

func TestARowAnOfferAndANoAreHeldToo(t *testing.T) {
	p, n := withResidents(t)
	ctx, officer, s := t.Context(), p.Officer(Commune), &p.Offices[Island].Personal
	_, due, err := n.Outreach.Items(ctx, officer)
	if err != nil || len(due) != 1 {
		t.Fatal(due, err)
	}
	MustOf(n.Outreach.Send(ctx, officer, []string{due[0].ID}, offer.ByLetter, "once"))
	Must(t, n.Outreach.Note(ctx, officer, due[0].ID, offer.DeclineAll, ""))
	held := func(identity, name string) (out privacy.Holding) {
		ctx := p.AtDesk(Island)
		who := MustOf(s.AtDesk(ctx, p.Officer(Island), privacy.Card{Identity: identity, Name: name}, privacy.View))
		for _, h := range MustOf(s.Survey(ctx, who)).Holdings {
			if h.Office == Commune {
				out = h
			}
		}
		return out
	}

	h, today := held("056151000102", "VO THI LANH").Outreach, n.Today()
	if h.Count() != 3 || h.Row.Address != "Thôn An Ninh" || h.Row.Until != today.AddDays(365) || h.Stop.Dead {
		t.Fatalf("her own: %+v", h)
	}
	if o := h.Offers[0]; o.Name.VI == "" || o.Way != offer.ByLetter || o.Answer != offer.No ||
		o.Until != today.AddDays(730) {
		t.Errorf("her offer: %+v", o)
	}
	if h := held("056151000102", "Võ Thị Sen"); h.Outreach.Count() != 0 || h.OtherName != 3 {
		t.Errorf("under another name: %+v", h)
	}
	if h := held("056085000002", "Lê Văn Hải").Outreach; h.Count() != 1 || h.Row.Born != "1985-04-03" {
		t.Errorf("her neighbour: %+v", h)
	}
	unproved := privacy.Person{Accounts: []directory.AccountID{"x"}, Name: "Võ Thị Lành"}
	if v := MustOf(s.Survey(ctx, unproved)); v.Holdings != nil {
		t.Errorf("without a proved number: %+v", v.Holdings)
	}
	Must(t, n.Outreach.RemoveList(ctx, officer))
	if h := held("056151000102", "Võ Thị Lành").Outreach; h.Row != nil || len(h.Offers) != 1 || h.Stop == nil {
		t.Errorf("after the list: %+v", h)
	}
}
