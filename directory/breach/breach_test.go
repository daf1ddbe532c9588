package breach_test

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/breach"
)

type rows map[string]any

func (r rows) Get(key string) ([]byte, error) {
	if v, ok := r[key]; ok {
		return cbor.Marshal(v)
	}
	return nil, nil
}

func (r rows) Scan(prefix string, f func(string, []byte) error) error {
	for _, key := range slices.Sorted(maps.Keys(r)) {
		if b, _ := r.Get(key); strings.HasPrefix(key, prefix) {
			if err := f(key, b); err != nil {
				return err
			}
		}
	}
	return nil
}

var (
	anh = directory.Account{
		ID: "anh", Login: "anh", Name: "Nguyễn Thị Ánh", Identity: "056199000001", Phone: "0901234567",
	}
	hai = directory.Account{ID: "hai", Login: "hai", Name: "Lê Văn Hải", Identity: "056085000002", Email: "h@example.vn"}
)

func province() rows {
	r := rows{
		"account/anh": anh, "account/hai": hai, "identity/" + anh.Identity: anh.ID,
		"account/gone": directory.Account{ID: "gone"}.Tombstone(1, directory.Actor{}),
		"office/H32.1": directory.Office{Code: "H32.1"}, "alias/AAAA-BBBB-CCCC": "H32.1-261102-0001",
		"mine/anh/H32.1-261102-0001": true, "mandates/" + hai.Identity: []string{"m"},
		"mandate/m": directory.Mandate{
			Giver: directory.Party{Account: anh.ID, Name: anh.Name, Identity: anh.Identity},
			Agent: directory.Party{Account: hai.ID}, Valid: directory.Period{From: "2026-01-01", To: "2026-11-05"},
		},
	}
	for _, tr := range []directory.Track{
		{Code: "AAAA-BBBB-CCCC", Holder: "H32.1", Applicant: anh.ID},
		{Code: "H32.1-261102-0001", Alias: "AAAA-BBBB-CCCC", Root: "H32.1", Holder: "H32.1", Applicant: anh.ID},
		{Code: "H32.1-261103-0001", Root: "H32.1", Holder: "H32.1"},
		{Code: "H32.1-261104-0001", Root: "H32.1", Holder: "H32.1", Applicant: "gone"},
		{Code: "H32.1-261201-0001", Root: "H32.1", Holder: "H32.1"},
		{Code: "H32.2-261102-0001", Root: "H32.2", Holder: "H32.1", Applicant: hai.ID},
		{Code: "H32.2-261102-0002", Root: "H32.2", Holder: "H32.2", Applicant: hai.ID},
		// These describe no dossier.
		directory.Reservation("H32.1", "H32.1-261105-0001", "DDDD-EEEE-FFFF"), directory.Bookmark("H32.1", 1),
		directory.Revocations("H32.1", "password anh", 1, 1), directory.Lease("H32.1", 1, "2026-11-05", 10),
	} {
		r["track/"+tr.Code] = tr
	}
	return r
}

func codes(r breach.Report) string {
	var out []string
	for _, p := range r.Persons {
		for _, x := range p.Items {
			if x.Kind == breach.Dossier {
				out = append(out, p.LastFour+" "+x.Code)
			}
		}
	}
	for _, x := range r.Unnamed {
		out = append(out, x.Code)
	}
	return strings.Join(out, ", ")
}

func TestTheDirectoryKnowsOfALostMachine(t *testing.T) {
	q := breach.Query{Machine: "H32.1", From: "2026-11-01", To: "2026-11-30"}
	r, err := breach.FromTables(province(), q, directory.Account{}, breach.Source{Name: "directory"})
	const want = "0001 H32.1-261102-0001, 0002 H32.2-261102-0001, H32.1-261103-0001, H32.1-261104-0001"
	if err != nil || codes(r) != want || r.Persons[0].Phone != anh.Phone {
		t.Fatalf("%s, %v", codes(r), err)
	}

	node := breach.Builder{Query: q, Subject: r.Subject}
	looked := breach.Item{Kind: breach.Dossier, Code: "H32.2-261102-0001"}
	looked.AddLook(time.Unix(1_793_600_000, 0), "file")
	node.Add(hai.Identity, breach.Contact{Name: "LE VAN HAI", Phone: "0905123456"}, looked)
	node.Add("056150000123", breach.Contact{Name: "Sáu"}, breach.Item{Kind: breach.Dossier, Code: "H32.1-261103-0001"})
	both, err := breach.Merge(r, node.Done())
	if first := both.Persons[0]; err != nil || len(both.Persons) != 3 || len(both.Unnamed) != 1 || !first.Seen ||
		len(first.Items) != 1 || first.Items[0].Looks != 1 || first.Phone == "" || first.Email == "" {
		t.Errorf("merged: %+v, %v", both, err)
	}
	node.Query.To = "2026-12-01"
	if _, err := breach.Merge(r, node.Done()); !errors.Is(err, breach.ErrOtherInquiry) {
		t.Errorf("other days: %v", err)
	}
}

func TestAMandateCountsWhileItHeld(t *testing.T) {
	for from, want := range map[directory.Date]string{"2026-11-05": "0001 H32.1-261102-0001", "2026-11-06": ""} {
		q := breach.Query{Account: "hai", From: from, To: "2026-11-30"}
		if r, err := breach.FromTables(province(), q, hai, breach.Source{}); err != nil || codes(r) != want {
			t.Errorf("from %s: %s, %v", from, codes(r), err)
		}
	}
}
