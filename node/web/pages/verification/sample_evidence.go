package verification

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/evidence"
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

const sampleFingerprint = "3f1e27b1-3ba30872-123e8881-87f4eed8-533091c6-ddb1ab10-ef89bdae-78fba0d0"

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleSigned(s, desk.SampleLateDossier(s))
	p := Verify{Once: "k1", Fields: VerifyFields(s.Lang), Fingerprint: sampleFingerprint}
	s.Add("verify", "", p)
	wrong := p
	wrong.Problems = ui.FaultAt(s.Lang, "evidence", "evidence.short")
	wrong.Fields = ui.Beside(wrong.Fields, wrong.Problems)
	s.Add("verify-wrong", "", wrong)

	r := sampleReport(s)
	p.Checked = &Checked{Told: r.Tell(s.Lang)}
	p.Checked.File, p.Checked.FileGood = r.TellFile(s.Lang, "QD-1207.pdf", digest.Of([]byte("1")))
	s.Add("verify-good", "", p)

	r.Events[1].Seen, r.Events[6].Seen = s.Now, time.Time{}
	r.Doubts = []evidence.Finding{
		{Code: evidence.DoubtDate, Event: 1, At: s.Now}, {Code: evidence.DoubtKey, Event: 6, At: s.Now},
	}
	p.Checked = &Checked{Told: r.Tell(s.Lang)}
	p.Checked.File, p.Checked.FileGood = r.TellFile(s.Lang, "QD-1207.pdf", digest.Of([]byte("1")))
	s.Add("verify-doubt", "", p)

	r = sampleReport(s)
	r.Good, r.Events[2].Good = false, false
	r.Faults = []evidence.Finding{{Code: evidence.BadGap, Event: 2, Count: 1}, {Code: evidence.BadKey, Event: 2}}
	p.Checked = &Checked{Told: r.Tell(s.Lang)}
	p.Checked.File, _ = r.TellFile(s.Lang, "QD-1207 (1).pdf", digest.Of([]byte("2")))
	s.Add("verify-bad", "", p)
}

// sampleReport is of a dossier that two offices have worked on.
func sampleReport(s *sampler.Sampler) evidence.Report {
	root := evidence.Office{Code: "H32.22327", Name: directory.Text{VI: "UBND xã Vĩnh Lương", EN: "Vĩnh Lương Commune"}}
	district := evidence.Office{
		Code: "H32.568", Name: directory.Text{VI: "UBND thành phố Nha Trang", EN: "Nha Trang City"},
	}
	at := func(quarter int) time.Time { // four a day, from Friday on
		return s.Now.AddDate(0, 0, quarter/4-3).Add(time.Duration(quarter%4*90-45) * time.Minute)
	}
	event := func(chain int, k action.Kind, quarter int, o evidence.Office, by string,
		role directory.Role) evidence.Event {
		return evidence.Event{
			Chain: chain, Kind: k, At: at(quarter), Office: o, By: by, Role: string(role), Good: true,
			Seen: at(quarter).Add(40 * time.Minute),
		}
	}
	r := evidence.Report{
		Good: true, Known: true, Province: directory.Text{VI: "tỉnh Khánh Hòa", EN: "Khánh Hòa Province"},
		Maker: root, Made: s.Now,
		Code: "H32.22327-261120-0007", Submission: "N4K7-Q2MX-8RTD", Applicant: "Nguyễn Văn Hải",
		Status: dossier.StatusReturned, Filed: at(-1), Portal: root,
		Procedure: directory.Text{VI: "Trợ cấp thờ cúng liệt sĩ", EN: "Worship allowance for martyrs"},
		Events: []evidence.Event{
			event(0, action.Accepted, 0, root, "Trần Thị Bích Ngọc", directory.DeskOfficer),
			event(0, action.StepDone, 1, root, "Lê Quang Minh", directory.Specialist),
			event(0, action.Requested, 2, root, "Lê Quang Minh", directory.Specialist),
			event(0, action.Noted, 11, root, "", ""),
			event(0, action.Returned, 12, root, "Trần Thị Bích Ngọc", directory.DeskOfficer),
			event(1, action.Received, 3, district, "Phạm Thu Hà", directory.Specialist),
			event(1, action.Decided, 9, district, "Võ Thành Long", directory.Signatory),
			event(1, action.Reported, 10, district, "Phạm Thu Hà", directory.Specialist),
		},
		Files: []evidence.File{
			{Name: "Bằng Tổ quốc ghi công.pdf", Digest: digest.Of([]byte("0")), Size: 812_000},
			{Name: "Quyết định trợ cấp.pdf", Digest: digest.Of([]byte("1")), Size: 245_000, Result: true, Event: 6},
		},
		Notes: []evidence.Finding{
			{Code: evidence.NoteLater, Event: -1, At: s.Now}, {Code: evidence.NoteKeys, Event: -1, At: s.Now},
			{Code: evidence.NoteUnseen, Event: -1, Count: 2},
		},
	}
	r.Events[1].Step, r.Events[2].To = directory.Text{VI: "Kiểm tra, xác nhận hồ sơ", EN: "Check and confirm"}, &district
	r.Events[6].Outcome, r.Events[4].Seen, r.Events[3].Seen = dossier.Approved, time.Time{}, time.Time{}
	f, err := directory.ParseFingerprint(sampleFingerprint)
	if err == nil {
		r.Fingerprint = f
	}
	return r
}
