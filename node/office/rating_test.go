package office_test

import (
	"fmt"
	"testing"

	"motcua/directory"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// TestAnApplicantSaysWhatHeThinks at any portal, once the dossier has ended, and whoever leads the office reads it.
func TestAnApplicantSaysWhatHeThinks(t *testing.T) {
	p := officetest.NewProvince(t)
	root := p.Offices[xa]
	citizen, code, _ := p.Returned()
	open := p.Submit(bien, citizen)
	p.Carry()

	good := peer.Opinion{Grade: peer.VerySatisfied}
	bad := peer.Opinion{Grade: peer.Dissatisfied, Complaints: peer.TooLate | peer.Unkind, Words: " Hẹn ba lần\u200b "}
	stranger := env.Citizen{ID: directory.GuestPrefix + "stranger"}
	for _, c := range []struct {
		what string
		at   directory.OfficeCode
		who  env.Citizen
		code string
		say  peer.Opinion
		want directory.Code
	}{
		{"before the end", xa, citizen, open, good, directory.Conflict},
		{"before the end, elsewhere", bien, citizen, open, good, directory.Conflict},
		{"a stranger", bien, stranger, code, good, directory.NotFound},
		{"no grade", xa, citizen, code, peer.Opinion{}, directory.Invalid},
		{"an unknown complaint", xa, citizen, code,
			peer.Opinion{Grade: peer.Dissatisfied, Complaints: peer.UnlistedMoney << 1}, directory.Invalid},
		{"elsewhere", bien, citizen, code, good, ""},
		{"thought better of", xa, citizen, code, bad, ""},
	} {
		err := p.Offices[c.at].Ratings.Rate(p.As(c.who), c.who, c.code, c.say)
		if directory.CodeOf(err) != c.want {
			t.Errorf("%s: %v, want %q", c.what, err, c.want)
		}
	}

	p.Cut[bien] = true
	err := p.Offices[bien].Ratings.Rate(p.As(citizen), citizen, code, good)
	if directory.CodeOf(err) != directory.NoLeader {
		t.Errorf("with the line cut: %v", err)
	}
	a, _ := root.Answers.Serve(t.Context(), replication.Name(huyen), peer.Question{
		Version: 1, Kind: peer.AskRate, Code: code, LastFour: "4567", Opinion: &good,
	})
	if a.Error == nil {
		t.Error("four digits rate a dossier")
	}

	day := root.Today()
	if _, err := root.Ratings.Opinions(p.Staff("cb", xa, directory.DeskOfficer), day,
		day); directory.CodeOf(err) != directory.Denied {
		t.Errorf("who did the work: %v", err)
	}
}

// Staff can read the secret on a slip.
func TestNoRatingDeletesOrImprovesAnother(t *testing.T) {
	p := officetest.NewProvince(t)
	root := p.Offices[xa]
	citizen, code, _ := p.Returned()
	clerk := root.SlipHolder(code)

	for i := range 10 {
		must(t, root.Ratings.Rate(t.Context(), clerk, code, peer.Opinion{Grade: peer.VerySatisfied, Words: fmt.Sprint(i)}))
	}
	bribe := peer.Opinion{Grade: peer.Dissatisfied, Complaints: peer.UnlistedMoney, Words: "Đòi thêm tiền"}
	must(t, root.Ratings.Rate(t.Context(), citizen, code, bribe))

	err := root.Ratings.Rate(t.Context(), clerk, code, peer.Opinion{Grade: peer.Dissatisfied})
	if directory.CodeOf(err) != directory.Exhausted {
		t.Errorf("a twelfth rating: %v, want it refused", err)
	}

	all, err := root.Ratings.Opinions(p.Staff("ct", xa, directory.Signatory), root.Today(), root.Today())
	must(t, err)
	if len(all) != 1 || all[0].Opinion != bribe {
		t.Fatalf("counted = %+v, want %+v", all, bribe)
	}
	if n := len(all[0].Others); n != 10 {
		t.Errorf("other ratings = %d, want 10", n)
	}
}
