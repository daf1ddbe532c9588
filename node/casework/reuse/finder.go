package reuse

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/store/quota"
	"motcua/replication"
)

// Finder finds earlier dossiers at all offices, and takes from them.
type Finder struct {
	*env.Env
	Asker    *peer.Asker
	Holder   *Holder
	Pointers *Pointers
	Tracks   interface {
		Mine(context.Context, directory.AccountID) ([]directory.Track, error)
	}
}

// Found are the dossiers of a claim, the newest first.
type Found struct {
	Dossiers []Past
	Partial  bool // the directory or an office did not answer
}

// Find asks the offices that hold dossiers of a claim, for [env.AskTime] in all.
func (f *Finder) Find(ctx context.Context, c Claim) (out Found) {
	asked, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	offices, complete := f.officesOf(asked, c)
	if len(offices) > 0 && f.Holder.counts(c) {
		f.Holder.Desks.Declare(asked, directory.ForList, c.Identity)
	}
	lists, errs := make([][]Past, len(offices)), make([]error, len(offices))
	peer.EachOffice(offices, func(i int, office directory.OfficeCode) {
		if office == f.Code {
			lists[i], errs[i] = f.Holder.List(ctx, string(f.Code), c)
		} else {
			lists[i], errs[i] = peer.Call[[]Past](asked, f.Asker, string(office), ListTopic, c)
		}
		for j := range lists[i] {
			lists[i][j].Office = office
		}
	})
	if err := errors.Join(errs...); err != nil {
		f.Log.Debug("earlier dossiers not all found", "err", err)
		complete = false
	}
	out = Found{slices.Concat(lists...), !complete}
	sorting.SortStableFunc(out.Dossiers, func(a, b Past) int { return cmp.Compare(b.At, a.At) })
	out.compareCopies()
	return out
}

// officesOf lists whom to ask. A desk has the papers of its own office already, as far as its officer may see them.
func (f *Finder) officesOf(ctx context.Context, c Claim) (offices []directory.OfficeCode, complete bool) {
	complete = true
	if c.Identity != "" {
		offices, complete = f.Pointers.holders(ctx, c.Identity)
	}
	if len(c.Accounts) > 0 {
		err := f.Reach.Consult(ctx, func(ctx context.Context) error {
			tracks, err := f.Tracks.Mine(ctx, c.Accounts[0])
			for _, t := range tracks {
				offices = append(offices, cmp.Or(t.Root, t.Holder))
			}
			return err
		})
		offices, complete = append(offices, f.Code), complete && err == nil
	}
	sorting.Sort(offices)
	return slices.DeleteFunc(slices.Compact(offices), func(o directory.OfficeCode) bool {
		return o == f.Code && len(c.Accounts) == 0 || f.Routes.IsGone(string(o))
	}), complete
}

// compareCopies makes what is known of a file hold for its copies in other dossiers: its age, and that it is void.
func (f Found) compareCopies() {
	void, oldest := map[digest.Digest]bool{}, map[digest.Digest]int64{}
	for _, d := range f.Dossiers {
		for _, plain := range d.Void {
			void[plain] = true
		}
		for _, p := range d.Papers {
			for _, file := range p.Files {
				oldest[file.Plain] = min(p.At, cmp.Or(oldest[file.Plain], p.At))
			}
		}
	}
	for i := range f.Dossiers {
		d := &f.Dossiers[i]
		d.Papers = slices.DeleteFunc(d.Papers, func(p Paper) bool {
			return len(p.Files) == 0 || slices.ContainsFunc(p.Files, func(file File) bool { return void[file.Plain] })
		})
		for j, p := range d.Papers {
			d.Papers[j].At = oldest[p.Files[0].Plain]
		}
	}
}

// Taken is what has come of the items that were picked.
type Taken struct {
	Papers []dossier.Attachment // sealed at this office
	Reused []dossier.Reused
	Values map[string]string // by the fields of the Need
	Failed Offer             // their office did not give them
	NoRoom error             // why the applicant may store no more here, if an item failed for that
}

// fetchTime bounds the way of one file.
const fetchTime = 5 * time.Minute

// Take fetches items to which the person has agreed. One that fails costs no other. Of two answers the first holds.
func (f *Finder) Take(ctx context.Context, c Claim, picked Offer) Taken {
	out := Taken{Values: map[string]string{}}
	if len(picked) > 0 && f.Holder.counts(c) {
		f.Holder.Desks.Declare(ctx, directory.ForPapers, c.Identity)
	}
	for _, it := range picked {
		take := f.takePaper
		if len(it.Fields) > 0 {
			take = f.takeAnswers
		}
		err := take(ctx, Wish{Claim: c, Code: it.From.Code}, it, &out)
		if err != nil {
			f.Log.Warn("nothing taken from an earlier dossier", "peer", it.From.Office, "err", err)
			out.Failed = append(out.Failed, it)
		}
		if refusal, ok := errors.AsType[*quota.Refusal](err); ok {
			out.NoRoom = refusal
		}
	}
	return out
}

func (f *Finder) takeAnswers(ctx context.Context, w Wish, it Item, out *Taken) (err error) {
	var values map[string]string
	if w.Fields = sorting.Sorted(slices.Collect(maps.Values(it.sources))); it.From.Office == f.Code {
		values, err = f.Holder.Answers(ctx, string(f.Code), w)
	} else {
		values, err = peer.Call[map[string]string](ctx, f.Asker, string(it.From.Office), AnswersTopic, w)
	}
	if err != nil {
		return err
	}
	for field, value := range it.implied {
		out.Values[field] = cmp.Or(out.Values[field], value)
	}
	for _, q := range it.Fields {
		if q.RowsIn(out.Values) > 0 { // the rows of two dossiers are never mixed
			continue
		}
		for field, source := range it.sources {
			if field == q.ID || strings.HasPrefix(field, q.ID+".") {
				out.Values[field] = cmp.Or(out.Values[field], values[source])
			}
		}
	}
	return nil
}

// takePaper takes all files of a paper, or none. A sweep removes those that nothing comes to name.
func (f *Finder) takePaper(ctx context.Context, w Wish, it Item, out *Taken) error {
	next := *out
	for _, file := range it.Paper.Files {
		w.Blob = file.Blob
		a, err := f.fetch(ctx, it.From.Office, w)
		if err != nil {
			return err
		}
		if a.Plain != file.Plain {
			return errors.New("the file that came is not the one that was offered")
		}
		a.Name, a.Requirement = env.FileName(file.Name, a.MediaType), it.For.ID
		next.Papers = append(next.Papers, a)
		next.Reused = append(next.Reused,
			dossier.Reused{Blob: a.Blob, Code: w.Code, Office: string(it.From.Office), Result: it.Paper.Result})
	}
	*out = next
	return nil
}

// fetch copies a file under a key of its own: that of the earlier dossier stays where it is.
func (f *Finder) fetch(ctx context.Context, office directory.OfficeCode, w Wish) (none dossier.Attachment, _ error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTime)
	defer cancel()
	_, r, err := f.open(ctx, office, w)
	if err != nil {
		return none, err
	}
	defer r.Close()
	return f.Blobs.PutCopy(ctx, r, dossier.MaxFile)
}

// open asks an office for a file. Close the reader.
func (f *Finder) open(ctx context.Context, office directory.OfficeCode, w Wish) (peer.File, io.ReadCloser, error) {
	raw, err := cbor.Marshal(w)
	if err != nil {
		return peer.File{}, nil, err
	}
	ask := func(ctx context.Context, _ replication.Name, q peer.Question) (peer.Answer, io.ReadCloser, error) {
		return f.Holder.ServeFile(ctx, string(f.Code), q)
	}
	if office != f.Code {
		ask = f.Asker.Peers.Ask
	}
	a, r, err := ask(ctx, replication.Name(office),
		peer.Question{Version: 1, Kind: peer.AskReused, Behalf: &peer.SignedBehalf{Body: raw}})
	if err = cmp.Or(err, a.Fault()); err == nil && r != nil && a.File != nil {
		return *a.File, r, nil
	}
	if r != nil {
		r.Close()
	}
	return peer.File{}, nil, cmp.Or(err, error(errNotHeld))
}
