package office_test

import (
	"testing"

	"motcua/directory"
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
	good, bad := peer.Opinion{Grade: peer.VerySatisfied}, peer.Opinion{
		Grade: peer.Dissatisfied, Complaints: peer.TooLate | peer.Unkind, Words: " Hẹn ba lần\u200b ",
	}
	for _, c := range []struct {
		what       string
		at         directory.OfficeCode
		code, last string
		say        peer.Opinion
		want       directory.Code
	}{
		{"before the end", xa, open, "4567", good, directory.Conflict},
		{"before the end, elsewhere", bien, open, "4567", good, directory.Conflict},
		{"a stranger", bien, code, "0000", good, directory.Denied},
		{"no grade", xa, code, "4567", peer.Opinion{}, directory.Invalid},
		{"an unknown complaint", xa, code, "4567",
			peer.Opinion{Grade: peer.Dissatisfied, Complaints: peer.UnlistedMoney << 1}, directory.Invalid},
		{"elsewhere", bien, code, "4567", good, ""},
		{"thought better of", xa, code, "4567", bad, ""},
	} {
		if err := p.Offices[c.at].Ratings.Rate(t.Context(), c.code, c.last, c.say); directory.CodeOf(err) != c.want &&
			(err != nil || c.want != "") {
			t.Errorf("%s: %v, want %q", c.what, err, c.want)
		}
	}
	p.Cut[bien] = true
	if err := p.Offices[bien].Ratings.Rate(t.Context(), code, "4567",
		good); directory.CodeOf(err) != directory.NoLeader {
		t.Errorf("with the line cut: %v", err)
	}
	a, _ := root.Answers.Serve(t.Context(), replication.Name(huyen), peer.Question{
		Version: 1, Kind: peer.AskRate, Code: code, LastFour: "4567",
	})
	if a.Error == nil || a.Error.Code != directory.Invalid {
		t.Errorf("no opinion: %+v", a.Error)
	}
	day := root.Today()
	all, err := root.Ratings.Opinions(p.Staff("ct", xa, directory.Signatory), day, day)
	if err != nil || len(all) != 1 || all[0].Code != code || all[0].Opinion != (peer.Opinion{Grade: peer.Dissatisfied,
		Complaints: peer.TooLate | peer.Unkind, Words: "Hẹn ba lần"}) {
		t.Errorf("%+v, %v", all, err)
	}
	must(t, root.Ratings.Rate(t.Context(), code, "4567", good)) // by an officer, who knows the digits
	must(t, root.Ratings.Rate(t.Context(), code, "4567", good))
	if all, err = root.Ratings.Opinions(p.Staff("ct", xa, directory.Signatory), day, day); err != nil ||
		len(all) != 1 || all[0].Grade != peer.VerySatisfied || all[0].Before != peer.Dissatisfied {
		t.Errorf("a complaint is hidden: %+v, %v", all, err)
	}
	if _, err := root.Ratings.Opinions(p.Staff("cb", xa, directory.DeskOfficer), day,
		day); directory.CodeOf(err) != directory.Denied {
		t.Errorf("who did the work: %v", err)
	}
}
