package filing

import (
	"context"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
)

// Mover lists the drafts that other offices hold, and brings one here.
type Mover struct {
	*env.Env
	Asker    *peer.Asker
	Pointers *Pointers
	Drafts   Drafts
}

const (
	topicList    = "filing/list"
	topicFetch   = "filing/fetch"
	topicCase    = "filing/case"
	topicRelease = "filing/release"
)

// Listed is a draft at another office.
type Listed struct {
	Holder      string `cbor:"-"`
	ID          string `cbor:"1,keyasint"`
	Procedure   string `cbor:"2,keyasint"`
	ProcVersion uint32 `cbor:"3,keyasint"`
	Updated     int64  `cbor:"4,keyasint"` // Unix milliseconds
}

func owner(id directory.AccountID) env.Citizen {
	return env.Citizen{ID: id}
}

// Elsewhere lists somebody's drafts at other offices. An office that may hold some and does not answer is listed
// without an ID.
func (m *Mover) Elsewhere(ctx context.Context, c env.Citizen) []Listed {
	if c.Local {
		return nil
	}
	all, _, _ := env.Glance(ctx, m.Reach, "drafts "+string(c.ID), func(ctx context.Context) ([]Listed, error) {
		return m.elsewhere(ctx, c), nil
	})
	return slices.Clone(all)
}

func (m *Mover) elsewhere(ctx context.Context, c env.Citizen) []Listed {
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	return slices.Concat(atOnce(m.Pointers.where(ctx, string(c.ID)), func(office string) []Listed {
		all, err := ask(ctx, m.Asker, office, topicList, listQuestion(c.ID), m.list)
		if err != nil {
			all = make([]Listed, 1)
		}
		for i := range all {
			all[i].Holder = office
		}
		return all[:min(len(all), ledger.MaxDrafts)]
	})...)
}

// listQuestion asks for the drafts of an account.
type listQuestion directory.AccountID

// About lets any agent ask. The portal shows what the mandate covers.
func (q listQuestion) About() vouched.Subject {
	return vouched.Account(directory.AccountID(q), vouched.Power(directory.MayFollow))
}

// draftQuestion names one draft.
type draftQuestion ledger.DraftPlace

// About leaves the check to demandVoucher, which needs the draft. A release is proved by the draft's digest.
func (draftQuestion) About() vouched.Subject { return vouched.Subject{Exempt: true} }

// demandVoucher lets the owner of a draft pass, an agent who may write it, and an office that has opened it.
func (m *Mover) demandVoucher(ctx context.Context, account directory.AccountID, draft string) error {
	s := vouched.Account(account, func(mandate directory.Mandate) bool {
		d, _ := m.Drafts.Load(owner(account), draft) // the caller reports one that is missing
		p, _ := m.Catalogue.Procedure(d.Procedure, d.ProcVersion)
		return mandate.Power >= directory.MayPrepare && mandate.Covers(p)
	})
	s.Draft = draft
	return vouched.Demand(ctx, s)
}

func admit(k *peer.Asker, from string, id directory.AccountID) error {
	if from == string(k.Code) || k.Admit(replication.Name(from), id) {
		return nil
	}
	return directory.Errorf("ask", directory.Exhausted, "office %s asks for too many people; try again later", from)
}

func (m *Mover) list(_ context.Context, from string, q listQuestion) (out []Listed, err error) {
	id := directory.AccountID(q)
	if err := admit(m.Asker, from, id); err != nil {
		return nil, err
	}
	err = m.Store.View(func(t *store.Tx) error {
		all, err := t.Drafts().Of(string(id), ledger.MaxDrafts)
		for _, k := range all {
			if d, _, err := ledger.GetDraft(t, owner(id), k.ID); err == nil {
				out = append(out,
					Listed{ID: k.ID, Procedure: d.Procedure, ProcVersion: d.ProcVersion, Updated: k.Updated})
			}
		}
		return err
	})
	return out, err
}

func (m *Mover) fetch(ctx context.Context, from string, at draftQuestion) (ledger.Draft, error) {
	if err := m.demandVoucher(ctx, at.Owner, at.ID); err != nil {
		return ledger.Draft{}, err
	}
	if err := admit(m.Asker, from, at.Owner); err != nil {
		return ledger.Draft{}, err
	}
	d, err := m.Drafts.Load(owner(at.Owner), at.ID)
	d.Pieces = nil
	return d, err
}

func (m *Mover) fetchCase(ctx context.Context, from string, at draftQuestion) (map[string]string, error) {
	d, err := m.fetch(ctx, from, at)
	return d.Case, err
}

// ServeFile answers a question of the kind [peer.AskDraftFile].
func (m *Mover) ServeFile(ctx context.Context, from replication.Name,
	q peer.Question) (peer.Answer, io.ReadCloser, error) {
	b, err := m.Asker.VerifyBehalf(from, q.Code, q.Behalf)
	if err != nil {
		return peer.Answer{}, nil, err
	}
	if err := m.demandVoucher(ctx, b.Account, q.After); err != nil {
		return peer.Answer{}, nil, err
	}
	info, r, err := m.Drafts.File(ctx, owner(b.Account), q.After, q.Blob)
	return peer.Answer{File: &info}, r, err
}

// copyOf reads a draft and seals its papers here. Its From names the version that was read.
func (m *Mover) copyOf(ctx context.Context, at ledger.DraftPlace) (ledger.Draft, error) {
	d, err := ask(ctx, m.Asker, at.Office, topicFetch, draftQuestion(at), m.fetch)
	at.Mark = d.Mark()
	if d.From = &at; err != nil || at.Office == string(m.Code) {
		return d, err
	}

	// A node of release 0.4 does not answer this. The case is then asked again.
	d.Case, _ = ask(ctx, m.Asker, at.Office, topicCase, draftQuestion(at), m.fetchCase)

	who := owner(at.Owner)
	who.SignedInAt, d.Papers = m.Code, d.Papers[:min(len(d.Papers), ledger.MaxPapers)]
	for i, f := range d.Papers {
		q := peer.Question{Version: 1, Kind: peer.AskDraftFile, Code: d.Code, After: at.ID, Blob: f.Blob}
		_, r, err := m.Asker.FileFrom(ctx, who, at.Office, q)
		if err != nil {
			return d, err
		}
		d.Papers[i], err = seal(ctx, m.Env, r, f)
		if r.Close(); lacksRoom(err) {
			return d, err
		}
		if err != nil || d.Papers[i].Plain != f.Plain {
			return d, directory.Errorf("fetch draft", directory.NoLeader, "a document broke off on its way; try again")
		}
		if j := slices.IndexFunc(d.Reused, func(r dossier.Reused) bool { return r.Blob == f.Blob }); j >= 0 {
			d.Reused[j].Blob = d.Papers[i].Blob
		}
	}
	return d, nil
}

// seal stores a paper that an office has taken or made, under the name and for the requirement of another.
func seal(ctx context.Context, here *env.Env, r io.Reader,
	like dossier.Attachment) (dossier.Attachment, error) {
	f, err := here.Blobs.PutCopy(ctx, r, ledger.MaxPaper)
	f.Name, f.Requirement = env.FileName(like.Name, f.MediaType), like.Requirement
	return f, err
}

// Bring moves a draft here from another office and returns its id. Where that office does not let go of it, both
// have one, each with its own code.
func (m *Mover) Bring(ctx context.Context, c env.Citizen, office, id string) (string, error) {
	if office == string(m.Code) {
		return id, nil
	}
	d, err := m.copyOf(ctx, ledger.DraftPlace{Office: office, Owner: c.ID, ID: id})
	if _, missing := m.Drafts.Load(c, id); missing == nil {
		if err != nil || d.Reply != nil { // it was brought already, or the same reply was begun here
			return id, nil
		}
		id = idOf(d.From.Mark)
	}
	if err != nil {
		return "", err
	}
	from, code := *d.From, d.Code
	if d.From = nil; d.Reply == nil {
		d.Code = dossier.SubmissionCode([8]byte(from.Mark[24:]))
	}
	if err := m.Drafts.Add(ctx, c, id, d); err != nil {
		return "", err
	}
	// A crash here leaves the draft at both offices, and one after the release leaves it here with another code.
	ctx = context.WithoutCancel(ctx)
	if !m.Release(ctx, from) {
		return id, nil
	}
	return id, m.Drafts.Edit(ctx, c, id, func(d *ledger.Draft) error { d.Code = code; return nil })
}

func idOf(d digest.Digest) string { return d.String()[:32] }

// Release asks an office to drop a draft that goes on here, and tells whether it did. One that has changed stays.
func (m *Mover) Release(ctx context.Context, at ledger.DraftPlace) bool {
	done, err := ask(ctx, m.Asker, at.Office, topicRelease, draftQuestion(at), m.release)
	return done && err == nil
}

func (m *Mover) release(ctx context.Context, from string, at draftQuestion) (done bool, err error) {
	err = m.Store.Update(ctx, func(t *store.Tx) error {
		d, _, err := ledger.GetDraft(t, owner(at.Owner), at.ID)
		if done = err == nil && d.Mark() == at.Mark; !done {
			return err
		}
		if err := moves.Put(t, string(at.Owner)+"/"+at.ID, from); err != nil {
			return err
		}
		return ledger.DropDraft(t, at.ID, d)
	})
	return done, err
}

// moves hold the office to which a draft went, by owner and id.
const moves = store.Book[string]("filing/moves")

// Moved tells whether a draft went on at another office or at a desk.
func (m *Mover) Moved(c env.Citizen, id string) (moved bool) {
	err := m.Store.View(func(t *store.Tx) (err error) { _, moved, err = moves.Get(t, string(c.ID)+"/"+id); return err })
	return moved && err == nil
}
