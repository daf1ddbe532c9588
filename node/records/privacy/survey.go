package privacy

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"sync"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/mandate"
	"motcua/node/dossier/overview"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/replication"
)

// Survey is what the province holds about a person, without the content of dossiers.
type Survey struct {
	Person
	At       Moment
	Asked    int       // offices
	Holdings []Holding // of those that hold something, by their codes
	Gaps     []Gap
	Dossiers []Dossier // the oldest first
	// Unfound are the codes of the account's dossiers that the directory knows, and their office has not listed.
	Unfound  []string
	Mandates []directory.Mandate
	// NoDirectory says that the directory did not answer. Account and mandates may then be old or missing.
	NoDirectory bool
	// ByNumber says that all who answered have sought by the identity number. A proof does not count everywhere at
	// once: see [directory.Account.SeenAt].
	ByNumber bool
}

// Complete tells whether everybody has answered in full.
func (v Survey) Complete() bool {
	cut := slices.ContainsFunc(v.Holdings, func(h Holding) bool { return h.Cut })
	return len(v.Gaps)+len(v.Unfound) == 0 && !v.NoDirectory && !cut
}

// Gap is an office that has not answered.
type Gap struct {
	Office directory.OfficeCode `json:"office"`
	Why    Why                  `json:"why"`
	// Codes are the account's dossiers that the directory knows to be there.
	Codes []string `json:"dossiers,omitempty"`
}

// Why is the cause of a [Gap].
type Why string

// The causes.
const (
	Unreachable Why = "unreachable"
	Older       Why = "older" // its version does not know the question
	Refused     Why = "refused"
	Closed      Why = "closed" // and no successor has its books
)

func whyOf(err error) Why {
	switch directory.CodeOf(err) {
	case directory.Newer, directory.NotFound:
		return Older
	case directory.Exhausted, directory.Denied, directory.Invalid:
		return Refused
	}
	return Unreachable
}

// Dossier is a line with the offices that hold it. The one that answers for it is first, if it has answered.
type Dossier struct {
	Line
	Holders []directory.OfficeCode
	Part    int // of the download, from 1
}

// Fresh tells whether the office that answers for it has answered.
func (d Dossier) Fresh() bool { return string(d.Holders[0]) == d.Root }

// The bounds of one part of a download. A dossier is never divided, so one that is larger has a part to itself.
const (
	MaxPartBytes    = 500 << 20
	MaxPartDossiers = 200
)

// Parts is how many files the download has.
func (v Survey) Parts() int {
	if len(v.Dossiers) == 0 {
		return 1
	}
	return v.Dossiers[len(v.Dossiers)-1].Part
}

// atOnce bounds the offices that are asked at the same time.
const atOnce = 64

// Survey asks all offices. It fails only where the person asks too often, or this office cannot read its own store.
func (s *Service) Survey(ctx context.Context, p Person) (Survey, error) {
	if !s.limits.Allow(s.Now(), surveys.Of(string(p.key()))) {
		return Survey{}, ErrTooOften
	}
	v := Survey{Person: p, At: Moment(s.Now().UnixMilli()), NoDirectory: p.AccountUnknown}
	tracks := s.askDirectory(ctx, &v)
	offices := s.officesFor(tracks)
	holdings, errs := make([]Holding, len(offices)), make([]error, len(offices))
	turns := make(chan struct{}, atOnce)
	var asking sync.WaitGroup
	for i, office := range offices {
		turns <- struct{}{}
		asking.Go(func() {
			holdings[i], errs[i] = s.askHolding(ctx, office, p.Subject)
			<-turns
		})
	}
	asking.Wait()

	v.ByNumber = p.Identity != "" && !slices.ContainsFunc(holdings, func(h Holding) bool { return h.AccountOnly })
	arrived := booksArrived(holdings)
	for i, office := range offices {
		holdings[i].Office = office
		switch gap := gapAt(office, errs[i], tracks); {
		case errs[i] != nil && office == s.Code:
			return v, errs[i]
		case errs[i] != nil && s.IsClosed(office) && arrived[office] && gap.Codes == nil:
			continue
		case errs[i] != nil && s.IsClosed(office) && gap.Why == Unreachable:
			gap.Why = Closed
			v.Gaps = append(v.Gaps, gap)
		case errs[i] != nil:
			v.Gaps = append(v.Gaps, gap)
		case !holdings[i].Empty():
			v.Holdings = append(v.Holdings, holdings[i])
		}
		v.Asked++
	}
	v.addStranded(arrived, offices)
	v.Dossiers = DossiersOf(v.Holdings)
	v.Unfound = Unaccounted(v, tracks)
	return v, nil
}

func (s *Service) askHolding(ctx context.Context, office directory.OfficeCode, who Subject) (Holding, error) {
	who.WithScope, who.WithSummary, who.WithGoesOn, who.AllTables = true, true, true, true
	return ask(ctx, s, office, HeldTopic, who, s.holding)
}

// Unaccounted are the tracks that neither a dossier nor a gap stands for. Their office may have lost data.
func Unaccounted(v Survey, tracks []directory.Track) (codes []string) {
	known := map[string]bool{}
	for _, d := range v.Dossiers {
		known[d.Code], known[cmp.Or(d.Alias, d.Code)] = true, true
	}
	for _, g := range v.Gaps {
		for _, code := range g.Codes {
			known[code] = true
		}
	}
	for _, tr := range tracks {
		if !known[tr.Code] && !known[tr.Alias] {
			codes = append(codes, tr.Code)
		}
	}
	return codes
}

func ask[Q, A any](ctx context.Context, s *Service, office directory.OfficeCode, topic string, q Q,
	here func(context.Context, string, Q) (A, error)) (A, error) {
	if office == s.Code {
		return here(ctx, string(office), q)
	}
	return peer.Call[A](ctx, s.Asker, string(office), topic, q)
}

// askDirectory adds the person's mandates, and returns the tracks of their account.
func (s *Service) askDirectory(ctx context.Context, v *Survey) (tracks []directory.Track) {
	a := v.Account
	if v.AtDesk() { // the card proves number and name
		a.Identity, a.Name, a.Proofs.Identity = v.Identity, v.Name, directory.ByDesk
	}
	list := s.Mandates.Of(ctx, a)
	v.Mandates = slices.DeleteFunc(list.All, func(m directory.Mandate) bool { // of an organisation's other people
		return !mandate.Is(a, m.Giver) && !mandate.Is(a, m.Agent)
	})
	var err error
	if a.ID != "" {
		err = s.Reach.Consult(ctx, func(ctx context.Context) (err error) {
			tracks, err = s.Portal.Tracks.Mine(ctx, a.ID)
			return err
		})
	}
	v.NoDirectory = v.NoDirectory || list.Stale || err != nil
	accepted := map[string]bool{} // a portal may report a submission after its office has reported the dossier
	for _, tr := range tracks {
		accepted[tr.Alias] = tr.Alias != tr.Code
	}
	return slices.DeleteFunc(tracks, func(tr directory.Track) bool { return !a.Is(tr.Applicant) || accepted[tr.Code] })
}

func (s *Service) officesFor(tracks []directory.Track) []directory.OfficeCode {
	all := []directory.OfficeCode{s.Code}
	for _, tr := range tracks {
		all = append(all, cmp.Or(tr.Root, tr.Holder), tr.Holder)
	}
	if s.Offices != nil {
		for _, name := range s.Offices() {
			all = append(all, directory.OfficeCode(name))
		}
	}
	sorting.Sort(all)
	return slices.DeleteFunc(slices.Compact(all), func(o directory.OfficeCode) bool { return o == "" })
}

func gapAt(office directory.OfficeCode, err error, tracks []directory.Track) Gap {
	g := Gap{Office: office, Why: whyOf(err)}
	for _, tr := range tracks {
		if cmp.Or(tr.Root, tr.Holder) == office {
			g.Codes = append(g.Codes, tr.Code)
		}
	}
	return g
}

// DossiersOf lists each dossier once, and divides them among the parts of the download.
func DossiersOf(holdings []Holding) (out []Dossier) {
	at, bytes := map[digest.Digest]int{}, int64(0)
	for _, h := range holdings {
		for _, l := range h.Dossiers {
			switch i, known := at[l.Chain]; {
			case !known:
				at[l.Chain], out = len(out), append(out, Dossier{Line: l, Holders: []directory.OfficeCode{h.Office}})
			case l.Root == string(h.Office):
				out[i].Line, out[i].Holders = l, slices.Insert(out[i].Holders, 0, h.Office)
			default:
				out[i].Holders = append(out[i].Holders, h.Office)
			}
		}
		// The first part has the files of records and drafts.
		for _, r := range h.Records {
			for _, f := range r.Files {
				bytes += f.Size
			}
		}
		for _, d := range h.Drafts {
			for _, f := range d.Papers {
				bytes += f.Size
			}
		}
	}
	sorting.SortStableFunc(out, func(a, b Dossier) int {
		return cmp.Or(cmp.Compare(a.Submitted, b.Submitted), cmp.Compare(a.Code, b.Code))
	})
	part, count := 1, 0
	for i, d := range out {
		if bytes > 0 && bytes+d.Bytes > MaxPartBytes || count == MaxPartDossiers {
			part, count, bytes = part+1, 0, 0
		}
		out[i].Part, count, bytes = part, count+1, bytes+d.Bytes
	}
	return out
}

// Content fetches a dossier from the first of its holders that answers, with the looks that all of them have recorded.
// Answered are those that did. The error is that of the first holder, if none did.
func (s *Service) Content(ctx context.Context, p Person, d Dossier) (
	out Content, answered []directory.OfficeCode, err error,
) {
	var looks []overview.Look
	known := map[overview.Look]bool{}
	for _, office := range d.Holders {
		c, fault := ask(ctx, s, office, DossierTopic, wish{Subject: p.Subject, Chain: d.Chain}, s.content)
		if fault != nil {
			err = cmp.Or(err, fault)
			continue
		}
		if answered = append(answered, office); len(answered) == 1 {
			out = c
		}
		for _, l := range c.Sheet.LookLog {
			if !known[l] {
				known[l], looks = true, append(looks, l)
			}
		}
	}
	if answered == nil {
		return out, nil, err
	}
	sorting.SortStableFunc(looks, func(a, b overview.Look) int { return cmp.Compare(b.At, a.At) })
	out.Sheet.LookLog = looks
	return out, answered, nil
}

// maxFile bounds a file, which is read whole so that no download has half of one.
const maxFile = 64 << 20

// File fetches a file of a dossier from the first of some offices that has it.
func (s *Service) File(
	ctx context.Context, p Person, chain digest.Digest, f overview.File, offices []directory.OfficeCode,
) (b []byte, err error) {
	for _, office := range offices {
		if b, err = s.fetch(ctx, office, wish{Subject: p.Subject, Chain: chain, Blob: f.Blob}, f.Size); err == nil {
			break
		}
	}
	return b, err
}

// DraftFile fetches a paper of a draft.
func (s *Service) DraftFile(
	ctx context.Context, p Person, office directory.OfficeCode, draft string, f overview.File,
) ([]byte, error) {
	return s.fetch(ctx, office, wish{Subject: p.Subject, Draft: draft, Blob: f.Blob}, f.Size)
}

// RecordFile fetches a file of a record.
func (s *Service) RecordFile(
	ctx context.Context, p Person, office directory.OfficeCode, r Record, f overview.File,
) ([]byte, error) {
	return s.fetch(ctx, office, wish{Subject: p.Subject, Kind: r.Kind, Blob: f.Blob}, f.Size)
}

func (s *Service) fetch(ctx context.Context, office directory.OfficeCode, w wish, size int64) ([]byte, error) {
	if size < 0 || size > maxFile {
		return nil, fmt.Errorf("a file of %d bytes, at most %d", size, maxFile)
	}
	r, err := s.open(ctx, office, w)
	if err != nil {
		return nil, err
	}
	defer r.Close()
	b := make([]byte, size)
	_, err = io.ReadFull(r, b)
	return b, err
}

func (s *Service) open(ctx context.Context, office directory.OfficeCode, w wish) (io.ReadCloser, error) {
	if office == s.Code {
		_, r, err := s.file(ctx, string(office), w)
		return r, err
	}
	body, err := cbor.Marshal(w)
	if err != nil {
		return nil, err
	}
	turn, ok := s.Reach.Begin(replication.Name(office))
	if !ok {
		return nil, env.NoAnswerFrom("office " + string(office))
	}
	q := peer.Question{Version: 1, Kind: peer.AskOwnFile, Behalf: &peer.SignedBehalf{Body: body}}
	a, r, err := s.Asker.Peers.Ask(ctx, replication.Name(office), q)
	s.Reach.End(ctx, turn, err)
	if err = cmp.Or(err, a.Fault()); err == nil && r == nil {
		err = env.NoAnswerFrom("office " + string(office))
	}
	return r, err
}
