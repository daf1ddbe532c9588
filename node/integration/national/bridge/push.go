package bridge

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// PushPatterns are the routes of [Bridge.ServePush]: below /national, and below the paths that adapters forward to.
func PushPatterns() (out []string) {
	const forward = "Adapter/RestService/forward/"
	for _, folder := range []string{"/national/", "/Xrd" + forward, "/VXP" + forward} {
		for _, operation := range []string{national.PushPromotion, national.PushDossier, national.PushTaxNotice} {
			out = append(out, "POST "+folder+operation)
		}
	}
	return out
}

// keptPush is a push as a letter. The nation cannot be asked for it again, so it is stored while it is a stray.
type keptPush struct {
	Kind     string                        `cbor:"1,keyasint"`
	Code     string                        `cbor:"2,keyasint"`
	Body     []byte                        `cbor:"3,keyasint"`           // JSON
	Files    map[string]dossier.Attachment `cbor:"4,keyasint,omitempty"` // by the ID of their paper
	Received int64                         `cbor:"5,keyasint"`           // Unix milliseconds
}

const (
	keptPushes store.Book[keptPush] = "bridge/pushes" // by the ID of their stray
	seenPushes store.Book[string]   = "bridge/pushed" // their kinds, by code and ID

	kindTax = "ThueDat" // its body is a list of national.LandTax
)

func (k *keptPush) placing(n *Nation, id string) *placing {
	l := national.Letter{Number: PushedLetter, Kind: k.Kind, Code: k.Code, Body: k.Body}
	return &placing{Letter: l, nation: n, id: id, push: k}
}

// note records that a push has come, and stores it if it has not reached an office.
func (k *keptPush) note(t *store.Tx, id string, stray bool) error {
	err := seenPushes.Put(t, k.Code+"/"+id, k.Kind)
	if !stray {
		return err
	}
	for _, f := range k.Files {
		err = cmp.Or(err, t.HoldBlob(f.Blob, "push/"+id))
	}
	return cmp.Or(err, keptPushes.Put(t, id, *k))
}

func forgetPush(t *store.Tx, id string) error {
	k, kept, err := keptPushes.Get(t, id)
	if !kept {
		return err
	}
	for _, f := range k.Files {
		err = cmp.Or(err, t.ReleaseBlob(f.Blob, "push/"+id))
	}
	return cmp.Or(err, keptPushes.Delete(t, id))
}

// hasPushed tells whether the nation has pushed a filing with a code to this bridge.
func (b *Bridge) hasPushed(code string) (pushed bool, err error) {
	err = lifecycle.Each(b.Store, seenPushes, code+"/", func(_, kind string) (bool, error) {
		pushed = kind == national.KindFiling
		return !pushed, nil
	})
	return pushed, err
}

// ServePush takes what the nation posts. It answers "taken" only after the commit that stores it.
func (b *Bridge) ServePush(w http.ResponseWriter, r *http.Request) {
	status := http.StatusOK // the systems in use refuse under this status too
	reply, err := b.takePush(r)
	bad, isBad := errors.AsType[national.BadPush](err)
	switch {
	case isBad:
		reply = national.Reply{Code: national.Faulty, Message: string(bad)}
		b.Log.Warn("a push of the nation is refused")
	case errors.Is(err, national.ErrStranger):
		status, reply = http.StatusForbidden, replyOf(national.Faulty, "national.reply.stranger")
	case err != nil:
		status, reply = http.StatusServiceUnavailable, replyOf(national.Faulty, "national.reply.later")
		b.Log.Error("a push of the nation is not stored", "err", err)
	}
	w.Header().Set("Content-Type", "application/json; charset=utf-8")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	json.NewEncoder(w).Encode(reply) // without it the nation sends the push again
}

func replyOf(code int, key string, args ...any) national.Reply {
	return national.Reply{Code: code, Message: i18n.VI.T(key, args...)}
}

func (b *Bridge) takePush(r *http.Request) (national.Reply, error) {
	n, err := b.connected()
	if err != nil {
		return national.Reply{}, national.ErrStranger
	}
	p, err := n.client.ReadPush(r)
	if err != nil {
		return national.Reply{}, err
	}
	m := mailOf(b)
	m.pushing.Lock()
	defer m.pushing.Unlock()
	if p.Taxes != nil {
		return m.takeTaxes(r.Context(), n, p.Taxes)
	}
	return m.takeFiling(r.Context(), n, p)
}

func jsonOf(v any) []byte {
	b, _ := json.Marshal(v) // it holds texts and numbers
	return b
}

// takeFiling passes a filing on. The same code with other content is the filer's supplement.
func (m *mailReader) takeFiling(ctx context.Context, n *Nation, p national.Push) (national.Reply, error) {
	switch {
	case !codeForm().MatchString(p.Code):
		return replyOf(national.Faulty, "national.reply.bad_code"), nil
	case len(p.Filing.Papers) > dossier.MaxAttachments:
		return replyOf(national.Faulty, "national.reply.many_files", dossier.MaxAttachments), nil
	}
	p.Filing.Code = p.Code
	id := filingID(p)
	kind, r, err := m.kindOf(p.Code, id)
	switch {
	case err != nil || kind == "":
		return replyOf(national.Repeated, "national.reply.repeated", p.Code), err
	case r.Dossier.State.Ended():
		return replyOf(national.Faulty, "national.reply.ended", p.Code), nil
	}
	k := &keptPush{Kind: kind, Code: p.Code, Received: m.Now().UnixMilli()}
	if k.Files, err = m.storeFiles(ctx, p); err != nil {
		return national.Reply{}, err
	}
	p.Filing.Filed = cmp.Or(p.Filing.Filed, national.TimeOf(k.Received))
	if k.Body = jsonOf(p.Filing); kind == national.KindWish {
		k.Body = jsonOf(national.Wish{ID: id[:32], Papers: p.Filing.Papers})
	}
	placing := k.placing(n, id)
	placing.fresh = true
	stray, err := m.place(ctx, placing)
	if stray != nil && stray.Cause == NotFetched {
		m.hurry()
	}
	return replyOf(national.Taken, "national.reply.taken", p.Code), err
}

// filingID is the same for a repeat.
func filingID(p national.Push) string {
	content := jsonOf(p.Filing)
	for _, id := range sorting.Keys(p.Files) {
		content = append(content, digest.Of(p.Files[id]).String()...)
	}
	return digest.Of(content).String()
}

// kindOf is the kind of letter that a pushed filing is, "" for a repeat. It also returns the record under its code.
func (m *mailReader) kindOf(code, id string) (kind string, r record, _ error) {
	seen, errSeen := lifecycle.Get(m.Store, seenPushes, code+"/"+id)
	origin, errPassed := lifecycle.Get(m.Store, passed, aliasOf(code))
	here, errHere := m.hasPushed(code)
	r, err := lifecycle.Get(m.Store, records, code)
	switch {
	case seen != "":
	case origin == "":
		kind = national.KindFiling
	case here || r.Dossier.State == national.Supplement: // else a former bridge may have had this very push
		kind = national.KindWish
	}
	return kind, r, cmp.Or(err, errSeen, errPassed, errHere)
}

// storeFiles refuses the whole push for a file that is no paper, for its filer can still send another. The sweep of
// the file store removes what nobody comes to hold.
func (m *mailReader) storeFiles(ctx context.Context, p national.Push) (map[string]dossier.Attachment, error) {
	files := map[string]dossier.Attachment{}
	for _, paper := range p.Filing.Papers {
		if paper.URL != "" {
			continue
		}
		f, err := m.Blobs.PutPaper(ctx, bytes.NewReader(p.Files[paper.ID]), maxPaper)
		if isBadPaper(err) {
			return nil, national.BadPush(i18n.VI.T("national.reply.bad_file", paper.Name, maxPaper>>20))
		}
		if err != nil {
			return nil, err
		}
		files[paper.ID] = f
	}
	return files, nil
}

// takeTaxes passes on each notice or payment by itself. One for an unknown dossier is a fault, but is kept: its office
// may only be cut off.
func (m *mailReader) takeTaxes(ctx context.Context, n *Nation, lines []national.LandTax) (national.Reply, error) {
	if slices.ContainsFunc(lines, func(t national.LandTax) bool { return !codeForm().MatchString(t.Dossier) }) {
		return replyOf(national.Faulty, "national.reply.bad_code"), nil
	}
	var taken, unknown []string
	for _, lines := range byNotice(lines) {
		k := &keptPush{Kind: kindTax, Code: lines[0].Dossier, Body: jsonOf(lines), Received: m.Now().UnixMilli()}
		id := digest.Of(k.Body).String()
		seen, err := lifecycle.Get(m.Store, seenPushes, k.Code+"/"+id)
		kept, errKept := lifecycle.Get(m.Store, keptPushes, id)
		var stray *Stray
		if err = cmp.Or(err, errKept); err == nil && (seen == "" || kept.Kind != "") {
			stray, err = m.place(ctx, k.placing(n, id))
			taken = append(taken, k.Code)
		}
		if err != nil {
			return national.Reply{}, err
		}
		if stray != nil && stray.Cause == NoDossier {
			unknown = append(unknown, k.Code)
		}
	}
	codes := func(all []string) string { return input.Cut(strings.Join(slices.Compact(all), ", "), 1000) }
	switch {
	case unknown != nil:
		return replyOf(national.Faulty, "national.reply.unknown", codes(unknown)), nil
	case taken == nil:
		return replyOf(national.Repeated, "national.reply.repeated", lines[0].Dossier), nil
	}
	return replyOf(national.Taken, "national.reply.taken", codes(taken)), nil
}

// byNotice groups lines that have dossier, number and taxpayer in common.
func byNotice(lines []national.LandTax) (out [][]national.LandTax) {
	place := map[[3]string]int{}
	for _, t := range lines {
		key := [3]string{t.Dossier, t.Number, t.TaxCode}
		if _, known := place[key]; !known {
			place[key], out = len(out), append(out, nil)
		}
		out[place[key]] = append(out[place[key]], t)
	}
	return out
}
