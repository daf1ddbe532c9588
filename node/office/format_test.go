package office_test

import (
	"sync"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/office"
	"motcua/node/payment"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// formats are the bodies of every kind of parcel, and the messages between nodes.
func formats(t testing.TB) (out []golden.Format) {
	sub, ev := officetest.FixedRecord(t, dossier.SubmissionLabel, "submission"),
		officetest.FixedRecord(t, dossier.EventLabel, "event")
	tr := directory.Track{
		Code: "H32.22327-261125-0001", Alias: "0G30-G2GC-1R8B", Root: xa, Holder: huyen, State: "waiting", Due: 5,
		AsOf: 6, Applicant: "a1",
	}
	for _, c := range []struct {
		kind message.Kind
		body any
	}{
		{message.KindSubmission, message.Submission{Submission: sub}},
		{
			message.KindRequest,
			message.Request{
				Root: []signed.Record{ev}, Child: digest.Of([]byte("child")), Chains: [][]signed.Record{{ev}},
			},
		},
		{message.KindReport, message.Report{Child: []signed.Record{ev}}},
		{message.KindStatus, message.Status{Chain: []signed.Record{ev}, Track: tr, Bill: nil}},
		{message.KindHandOver,
			message.HandOver{
				Chain: []signed.Record{ev}, Root: []signed.Record{ev}, Chains: [][]signed.Record{{ev}},
				Looks: []overview.Look{{Chain: digest.Of([]byte("root")), At: 1, Account: "a1", Office: string(xa)}},
			}},
		{message.KindEnded, message.HandOver{Chain: []signed.Record{ev}}},
		{message.KindReply, message.Reply{Reply: sub}},
	} {
		b, err := message.Encode(c.kind, c.body)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, golden.Format{Name: c.kind.String(), Bytes: b})
	}
	file := overview.File{
		Blob: digest.Of([]byte("f")), Name: "đơn.pdf", MediaType: "application/pdf", Size: 9, Requirement: "form",
	}
	whole := overview.Overview{
		Version: 1, Chain: digest.Of([]byte("root")), Code: tr.Code, Alias: tr.Alias, Status: "waiting",
		ProcCode: "1.001776", ProcVersion: 2,
		Office: overview.Ref{Code: xa}, Holder: overview.Ref{Code: huyen}, Portal: overview.Ref{Code: bien},
		Applicant: dossier.Applicant{Name: "Ánh"}, Answers: []byte("{}"),
		Submitted: 1, Accepted: 2, Due: 3, Decided: 4, Returned: 5, Outcome: 1, Reason: "r",
		Papers: []overview.File{file}, Results: []overview.File{file},
		Steps: []overview.Step{{Office: overview.Ref{Code: xa}, State: overview.StepDone, At: 1, By: "b", Note: "n",
			For: ""}},
		History: []overview.Event{{
			At: 1, Office: overview.Ref{Code: xa}, Actor: "b", Role: "desk", Kind: 4, StepID: "check", Note: "n",
			Outcome: 1, To: overview.Ref{Code: huyen}, Due: 2, Method: "desk", Child: true,
		}}, Written: 7,
	}
	wants := []dossier.Want{{Requirement: "form", Reason: "r"}, {Field: "f", Reason: "r"}, {Title: "t", Reason: "r"}}
	bill := &dossier.Bill{
		Items: []dossier.Charge{{Name: "Phí", Amount: 8000, Fee: 1}}, Reason: "r",
		Said: true, Over: true,
		Payments: []dossier.Payment{
			{Paid: receipt("0000007", 8000), ID: digest.Of([]byte("p")), At: 5, Back: 6, Reason: "r", Office: string(xa)},
		},
	}
	for name, m := range map[string]any{
		"question": peer.Question{
			Version: 1, Kind: peer.AskFile, Code: tr.Code, LastFour: "4567", Blob: digest.Of([]byte("f")),
			Behalf: &peer.SignedBehalf{Body: []byte("b"), Signature: []byte("s")},
		},
		"answer": peer.Answer{
			Version: 1, Error: directory.Errorf("ask", directory.Denied, "no"), Track: &tr, Procedure: "1.001776",
			ProcVersion: 2, Sheet: &whole, File: &peer.File{Name: "đơn.pdf", MediaType: "application/pdf", Size: 9},
			Holding: nil, Chain: nil, Submission: nil,
		},
		"lost?": peer.Question{
			Version: 1, Kind: peer.AskHeld, Since: 5, After: "c", Chain: digest.Of([]byte("root")), Seq: 7,
			Parcels: []digest.Digest{digest.Of([]byte("p"))},
		},
		"held": peer.Answer{
			Version: 1, Chain: []signed.Record{ev}, Submission: &sub,
			Holding: &peer.Holding{
				Chains:  []peer.Kept{{Chain: digest.Of([]byte("root")), Length: 3, Head: digest.Of([]byte("h"))}},
				Parcels: []digest.Digest{digest.Of([]byte("p"))}, Next: "n",
			},
		},
		"behalf": peer.Behalf{
			Version: 1, Account: "a1", Code: tr.Code, To: replication.Name(xa), SignedInAt: bien, Expires: 5,
		},
		"draft": ledger.Draft{
			Version: 1, Code: tr.Alias, Procedure: "1.001776", ProcVersion: 2, Office: string(xa),
			Answers: []byte("{}"), Papers: nil, Reply: nil,
		},
		"draft-reply": ledger.Draft{
			Version: 1, Code: tr.Alias, Reply: &ledger.ReplyTo{
				Chain: digest.Of([]byte("root")), Ask: digest.Of([]byte("a")), Code: tr.Code, Wants: wants, Until: 5,
				Before: []byte("{}"),
			},
		},
		"sheet-asked": overview.Overview{
			Version: 1, Ask: overview.Ask{ID: digest.Of([]byte("a")), Since: 1, Until: 2, Wants: wants, Note: "n"},
			Cause: dossier.Withdrawn, Papers: []overview.File{{Added: 3}},
			History: []overview.Event{{Wants: wants, Cause: dossier.Withdrawn}},
		},
		"status-owed": message.Status{Chain: []signed.Record{ev}, Track: tr, Bill: bill},
		"sheet-owed": overview.Overview{
			Version: 1, Bill: bill, FeeAccount: &vietqr.Account{Bank: "970436", Number: "0123456789", Holder: "UBND"},
			History: []overview.Event{{Amount: 8000, Receipt: "AA/26P 0000007"}},
		},
		"accounts": []payment.AccountSet{
			{Bank: "970436", Number: "0123456789", Holder: "UBND", By: "b", At: 5, Who: "a1"},
		},
		"trouble": ledger.Trouble{
			Parcel: digest.Of([]byte("p")), To: string(xa), Kind: "request", About: digest.Of([]byte("c")),
			Refusal: "unwelcome", Note: "n", At: 8,
		},
	} {
		b, err := cbor.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, golden.Format{Name: name, Bytes: b})
	}
	return out
}

func TestGoldenFormats(t *testing.T) { golden.List(t, formats(t)) }

// FuzzContent: whatever a peer puts in a parcel, judging it refuses or fails, and neither panics nor stores.
func FuzzContent(f *testing.F) {
	for _, g := range formats(f) {
		f.Add(g.Bytes)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		c, err := message.Decode(b)
		if err != nil {
			return
		}
		know := func(string, int64, digest.Digest) (*signed.PublicKey, error) { return nil, replication.ErrUnknown }
		if v, err := message.BodyOf[message.Request](c); err == nil {
			if chain, err := dossier.ReadChain(v.Root); err == nil && dossier.Verify(chain, know) == nil {
				t.Fatal("a chain without keys verified")
			}
		}
		message.BodyOf[message.Submission](c)
		message.BodyOf[message.Report](c)
		message.BodyOf[message.Status](c)
		message.BodyOf[message.HandOver](c)
	})
}

// fuzzIdentity is made once: it takes long.
var fuzzIdentity = sync.OnceValue(func() *machinekey.Private {
	id, err := machinekey.Generate()
	if err != nil {
		panic(err)
	}
	return id
})

func FuzzQuestion(f *testing.F) {
	for _, g := range formats(f) {
		f.Add(g.Bytes)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var q peer.Question
		var a peer.Answer
		cbor.Unmarshal(b, &q)
		cbor.Unmarshal(b, &peer.Behalf{})
		if cbor.Unmarshal(b, &a) != nil {
			return
		}
		p := &officetest.Province{Version: 1, Book: replicationtest.NewBook()}
		o := office.Assemble(office.Config{
			Code: xa, Directory: p.Tables(), Catalogue: p.Tables(), Now: time.Now, Ring: machinekey.NewRing(fuzzIdentity()),
		})
		if a.Sheet != nil {
			o.Sheets.View(*a.Sheet) // a peer's sheet never breaks a page
		}
	})
}
