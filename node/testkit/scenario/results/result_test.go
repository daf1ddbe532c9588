package results_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"log/slog"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/clock"
	"motcua/node/base/i18n"
	"motcua/node/document/pades"
	"motcua/node/document/pdf"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/office"
	"motcua/node/result"
	"motcua/node/signing/signer"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/testkit/mock/trustmock"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/job"
)

// story is a dossier of the commune that the district is about to decide.
type story struct {
	*ot.Province
	district  *ot.Node
	leader    directory.Account
	citizen   env.Citizen
	code      string
	root, kid digest.Digest
	program   *signer.Program
	ca        *trustmock.Authority
	roots     string
}

func begin(t *testing.T) *story {
	p := ot.NewProvince(t)
	citizen, code, h, asked := p.UnderWay()
	s := &story{
		Province: p, district: p.Offices[ot.District], leader: p.Officer(ot.District), citizen: citizen, code: code,
		root: h.State.Chain, kid: asked.ID, roots: t.TempDir(),
	}
	p.Carry()
	s.program, s.ca = s.district.ConnectSigner()
	ot.Must(t, s.ca.WriteRoots(s.roots), s.district.Acts.Receive(t.Context(), s.leader, s.kid, "r"))
	for _, n := range p.Offices {
		n.Signing.TrustIn(s.roots)
	}
	return s
}

func typed(pin string) office.Given {
	d := result.Draft{Number: "1/QĐ", Title: "Quyết định", Role: "Chủ tịch", Text: "Cấp."}
	return office.Given{Draft: &d, PIN: pin}
}

func (s *story) decide(who directory.Account, pin string) error {
	return s.district.Results.Decide(s.T.Context(), who, s.kid, dossier.Approved, "", typed(pin), "d")
}

func (s *story) reported() (digest.Digest, []byte) {
	ot.Must(s.T, s.decide(s.leader, trustmock.PIN), s.district.Acts.Report(s.T.Context(), s.leader, s.kid, "", "e"))
	return s.last()
}

// last is the newest result.
func (s *story) last() (digest.Digest, []byte) {
	given := ot.MustOf(s.district.Desk.Dossier(s.T.Context(), s.leader, s.kid)).Given
	id := given[len(given)-1].Blob
	_, r, err := s.district.Desk.File(s.T.Context(), s.leader, s.kid, id)
	ot.Must(s.T, err)
	return id, ot.ReadAll(s.T, r)
}

func (s *story) checked(at directory.OfficeCode, file []byte) evidence.Signed {
	return ot.MustOf(s.Offices[at].Signatures.File(s.T.Context(), file))
}

// countedProgram counts how often the signing program sends its keys.
type countedProgram struct {
	*signer.Program
	listings int
}

func (p *countedProgram) Keys(ctx context.Context) ([]signer.Key, error) {
	p.listings++
	return p.Program.Keys(ctx)
}

func TestAResultAsksForTheKeysOnce(t *testing.T) {
	s := begin(t)
	p := &countedProgram{Program: s.program}
	s.district.Signing.Connect(p)
	if err := s.decide(s.leader, trustmock.PIN); err != nil || p.listings != 1 {
		t.Errorf("asked %d times: %v", p.listings, err)
	}
}

func TestEachUseOfAKeyIsRecorded(t *testing.T) {
	s := begin(t)
	specialist := s.Staff("cv", ot.District, directory.Specialist)
	if err := s.decide(specialist, trustmock.PIN); !ot.Forbidden(err, dossier.RuleRole) {
		t.Errorf("a specialist: %v", err)
	}
	if err := s.decide(s.Staff("pho", ot.District, directory.Signatory), trustmock.PIN); !errors.Is(err,
		signer.ErrNoKey) {
		t.Errorf("a colleague who knows the PIN: %v", err)
	}
	if err := s.decide(s.leader, "0"); !errors.Is(err, signer.ErrPIN) {
		t.Errorf("a wrong PIN: %v", err)
	}
	ot.Must(t, s.decide(s.leader, trustmock.PIN), s.decide(s.leader, trustmock.PIN)) // the repeat signs nothing
	_, file := s.last()
	got := s.checked(ot.Island, file)
	first, second := got.Signatures[0], got.Signatures[1]
	if got.Verdict() != pades.Valid || first.Signer != s.leader.Name || second.Signer != string(ot.District) ||
		!first.Stamped || !second.Stamped {
		t.Errorf("%+v", got)
	}
	if s.checked(ot.Island, file[:first.Length]).Verdict() != pades.Invalid {
		t.Error("a result without the office's signature is taken")
	}
	s.district.Close()
	s.district.Open(ot.District)
	var uses []string
	for _, u := range ot.MustOf(s.district.Signing.Uses(math.MaxInt64, 9)) {
		uses = append(uses, u.Holder+string(u.Refusal))
	}
	if id := string(s.leader.ID); !slices.Equal(uses, []string{"office", id, id + "wrong_pin", id}) {
		t.Errorf("uses, the newest first: %q", uses)
	}
}

func TestNobodyElseSealsAResult(t *testing.T) {
	s := begin(t)
	_, file := s.reported()
	first, k := s.checked(ot.Island, file).Signatures[0], s.ca.Issue("Công ty", trustmock.ECDSA())
	o := pades.Options{Key: k.Private, Chain: k.Chain, At: s.Now, Mark: first.Mark}
	if got := s.checked(ot.Island, ot.MustOf(pades.Sign(file[:first.Length], o))); !got.Unsealed {
		t.Errorf("a company's signature counts as the office's: %v", got.Verdict())
	}
}

func TestADraftThatWouldGiveAVoidResultIsRefused(t *testing.T) {
	s := begin(t)
	old, file := s.reported()
	for _, draft := range [][]byte{file, bytes.Replace(file, []byte("PDF-1.7"), []byte("PDF-1.6"), 1)} {
		g := typed(trustmock.PIN)
		g.Draft.Text, g.Draft.PDF = "", draft
		err := s.district.Results.Correct(t.Context(), s.leader, s.kid, old, "Sai", g, "c")
		if !errors.Is(err, result.ErrSignedDraft) {
			t.Error("it is signed:", err)
		}
	}
}

func TestSigningNeedsAGoodCertificateButNoTimeStamp(t *testing.T) {
	s := begin(t)
	ot.Must(t, s.ca.WriteRoots(s.roots, s.program.Slots[0].Device.(*trustmock.Key)))
	if err := s.decide(s.leader, trustmock.PIN); !errors.Is(err, signer.ErrCertificate) ||
		s.district.Signing.Status(t.Context()).Keys[0].Problem == "" {
		t.Errorf("with a revoked certificate: %v", err)
	}
	ot.Must(t, s.ca.WriteRoots(s.roots))
	s.program.Stamps = func(context.Context, []byte) ([]byte, error) { return nil, io.EOF }
	_, file := s.reported()
	if got := s.checked(ot.District, file); got.Verdict() != pades.Valid || got.Signatures[0].Stamped {
		t.Errorf("%+v", got)
	}
}

func TestARecallIsKnownAtOtherNodesAsOfATime(t *testing.T) {
	s, ctx := begin(t), t.Context()
	id, file := s.reported()
	s.Carry()
	commune, heard := s.Offices[ot.Commune], s.Now
	ot.Must(t, commune.Acts.Return(ctx, s.Officer(ot.Commune), s.root, dossier.AtDesk, "r"))
	s.checked(ot.Island, file)
	if err := commune.Results.Recall(ctx, s.Officer(ot.Commune), s.root, id, "Sai", "x"); err == nil {
		t.Error("an office recalls another's result")
	}
	s.Now = s.Now.Add(time.Hour)
	ot.Must(t, s.district.Results.Recall(ctx, s.leader, s.kid, id, "Sai thẩm quyền", "x"))
	for i, c := range []struct{ cut, void bool }{{true, false}, {false, true}, {true, true}} {
		if s.Cut[ot.District], s.Now = c.cut, s.Now.Add(time.Hour); !c.cut {
			heard = s.Now
		}
		if got := s.checked(ot.Island, file); (got.Verdict() == pades.Invalid) != c.void || !got.AsOf.Equal(heard) {
			t.Errorf("check %d: %+v, want as of %v", i, got.Standing, heard)
		}
	}
}

func TestARecallComesBackToAnOldDisk(t *testing.T) {
	s := begin(t)
	id, file := s.reported()
	rollBack := s.district.DiskImage()
	ot.Must(t, s.district.Results.Recall(t.Context(), s.leader, s.kid, id, "Sai thẩm quyền", "x"))
	s.Report()
	rollBack()
	portals := []directory.OfficeCode{ot.District, ot.Island}
	for _, at := range portals {
		if got := s.checked(at, file); !got.AsOf.IsZero() || !got.Amended.IsZero() {
			t.Errorf("%s, before the recall is back: %+v, want nothing known", at, got.Standing)
		}
	}
	s.Report()
	for _, at := range portals {
		if got := s.checked(at, file); got.Verdict() != pades.Invalid || !got.AsOf.Equal(s.Now) {
			t.Errorf("%s: %+v, want it recalled", at, got.Standing)
		}
	}
}

func TestACorrectionReachesTheApplicantInAnyOrder(t *testing.T) {
	for _, late := range []bool{true, false} {
		s, ctx := begin(t), t.Context()
		old, _ := s.reported()
		if late {
			s.Carry()
			ot.Must(t, s.Offices[ot.Commune].Acts.Return(ctx, s.Officer(ot.Commune), s.root, dossier.AtDesk, "r"))
		}
		s.Now = s.Now.Add(-time.Minute) // its parcel goes before a report that still waits
		scan := office.Given{File: &blob.Upload{Name: "b.pdf", Body: bytes.NewReader(ot.PDF)}}
		ot.Must(t, s.district.Results.Correct(ctx, s.leader, s.kid, old, "Sai tên", scan, "c"))
		for s.Now = s.Now.Add(time.Hour); s.Carry() > 0; {
		}
		v := ot.MustOf(s.Offices[ot.Island].Portal.MyDossier(ctx, s.citizen, s.code))
		if len(v.Results) != 2 || !v.Results[0].Amended.Corrected || !v.Results[1].Amended.IsZero() {
			t.Fatalf("%+v", v.Results)
		}
		_, r, err := s.Offices[ot.Island].Portal.File(ctx, s.citizen, s.code, v.Results[1].Blob)
		if err != nil || !bytes.Equal(ot.ReadAll(t, r), ot.PDF) {
			t.Error("the replacement is not given:", err)
		}
		s.SameEverywhere(s.kid)
		s.SameEverywhere(s.root)
	}
}

func TestASlimProofHasOneEventAndCannotBeRearranged(t *testing.T) {
	s := begin(t)
	old, file := s.reported()
	ot.Must(t, s.district.Results.Correct(t.Context(), s.leader, s.kid, old, "Sai tên", typed(trustmock.PIN), "c"))
	fresh, _ := s.last()
	s.Carry()
	known := evidence.Known{Province: new(s.Chart())}
	prove := func(id digest.Digest) *evidence.Evidence {
		_, r, err := s.Offices[ot.Island].Prover.MyProof(t.Context(), s.citizen, s.code, id)
		ot.Must(t, err)
		b := ot.ReadAll(t, r)
		if bytes.Contains(b, []byte(s.citizen.Identity)) || bytes.Contains(b, []byte(s.citizen.Name)) {
			t.Error("the proof names the applicant")
		}
		return ot.MustOf(evidence.Read(b))
	}
	void, good := prove(old), prove(fresh)
	if r := ot.MustOf(void.Check(known)); !r.Void() || r.Files[0].Digest != digest.Of(file) || len(r.Doubts) > 0 {
		t.Errorf("of the old result: %+v", r)
	}
	if r := ot.MustOf(good.Check(known)); !r.Good || r.Void() || len(r.Events) != 1 || r.Events[0].By != s.leader.Name {
		t.Errorf("of its replacement: %+v", r)
	}
	void.Statement = good.Statement
	good.Result.Signature[9]++
	if ot.MustOf(void.Check(known)).Good || ot.MustOf(good.Check(known)).Good {
		t.Error("a changed proof is good")
	}
}

func TestTheCodeOnARecalledResultSaysSo(t *testing.T) {
	s, ctx := begin(t), t.Context()
	id, file := s.reported()
	s.Chart()
	f, elsewhere := ot.MustOf(pdf.Open(file)), &s.Offices[ot.Island].Checker
	code := []byte(f.Str(f.Dict(f.Trailer["Info"])["Subject"]).Text())
	if r := ot.MustOf(elsewhere.Check(ctx, code)); r.Verdict != signedqr.Genuine || !r.Heard.Equal(s.Now) {
		t.Errorf("before: %+v", r)
	}
	ot.Must(t, s.district.Results.Recall(ctx, s.leader, s.kid, id, "Sai", "x"))
	atNode := ot.MustOf(elsewhere.Check(ctx, code))
	offline := ot.MustOf(ot.MustOf(ot.MustOf(elsewhere.KeyFile()).Open()).Examine(code))
	if atNode.Verdict != signedqr.Recalled || offline.Verdict != signedqr.Recalled {
		t.Errorf("after: %s, and by the key file %s", atNode.Verdict, offline.Verdict)
	}
}

func TestANodeLearnsOfRecallsThatNobodyChecksThere(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := begin(t)
		id, _ := s.reported()
		ot.Must(t, s.district.Results.Recall(t.Context(), s.leader, s.kid, id, "Sai", "x"))
		rc := &s.Offices[ot.Island].Recalls
		rc.Offices = func() []replication.Name { // one of forty turns
			return append([]replication.Name{s.district.Self()}, slices.Repeat([]replication.Name{rc.Self()}, 39)...)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 40*time.Minute)
		defer cancel()
		job.Run(ctx, rc.Log, rc.Jobs()...)
		if all := ot.MustOf(rc.ForStamps()); len(all) != 1 || all[0].Office != ot.District {
			t.Errorf("it knows %v", all)
		}
	})
}

func TestNobodyElseGivesAResultInAnOfficesName(t *testing.T) {
	s := begin(t)
	_, file := s.reported()
	s.Chart()
	good, k := s.checked(ot.Island, file), s.ca.Issue("Công ty", trustmock.ECDSA())
	if good.Verdict() != pades.Valid || !strings.Contains(good.Tell(i18n.EN).Standing, "confirms that it has issued") {
		t.Errorf("the office's own: %+v", good.Tell(i18n.EN).Verdict)
	}
	blank := ot.MustOf(s.district.Issuer.Preview(s.leader, result.Case{}, *typed("").Draft))
	bare := string(ot.District) + " " + good.Ref
	for _, mark := range []string{bare, good.Signatures[0].Mark} {
		o := pades.Options{Key: k.Private, Chain: k.Chain, At: s.Now, Mark: mark, Next: k.Chain[0]}
		got := s.checked(ot.Island, ot.MustOf(pades.Sign(ot.MustOf(pades.Sign(blank, o)), o)))
		if told := got.Tell(i18n.EN); got.Verdict() != pades.Doubtful || told.Standing != "" {
			t.Errorf("a company's: %v %s", told.Verdict, told.Standing)
		}
	}
}

func TestSigningGoesByTheOfficesTime(t *testing.T) {
	s := begin(t)
	s.district.Clock = clock.Open(clock.Config{
		Path: filepath.Join(t.TempDir(), "clock"), LastRecord: s.Now, Log: slog.New(slog.DiscardHandler),
		Machine: func() time.Time { return s.Now.AddDate(-16, 0, 0) },
	})
	s.program.Now = func() time.Time { return s.district.Clock.Status().Machine }
	ot.Must(t, s.district.Clock.Confirm(s.Now, s.leader.Name))
	for _, k := range s.district.Signing.Status(t.Context()).Keys {
		if k.Problem != "" {
			t.Errorf("key of %s: %s", k.Holder, k.Problem)
		}
	}
	if _, file := s.reported(); s.checked(ot.District, file).Verdict() != pades.Valid {
		t.Error("the result is not valid")
	}
}
