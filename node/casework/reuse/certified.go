package reuse

import (
	"context"
	"errors"
	"io"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/dossier"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/tombstone"
)

// Copies keeps the certified electronic copies that an office has signed.
type Copies interface {
	CertifiedIn(chain digest.Digest) (attachment.Certified, error)
	// PickUp finds a copy by its pick-up code. It fails with directory.Conflict while the copy is not signed.
	PickUp(chain digest.Digest, code string) (dossier.Attachment, error)
}

// Certified tells whether a paper is a certified electronic copy.
func (p Paper) Certified() bool { return p.Requirement == attachment.CertifiedCopy }

// certifiedIn counts the copies of expired papers as void. It leaves out those that wait for their fee.
func (h *Holder) certifiedIn(chain digest.Digest) (out attachment.Certified, err error) {
	if h.Copies == nil {
		return out, nil
	}
	out, err = h.Copies.CertifiedIn(chain)
	for _, v := range out.Held {
		if v.Until != "" && v.Until < h.Today() {
			out.Void = append(out.Void, v.Sealed.Plain)
		}
	}
	if len(out.Held) > 0 && unpaid.OfChain(h.Ledger, chain).Holds() {
		out.Held = nil
	}
	return out, err
}

// withCertified adds the copies of a dossier. They change without an event, so they are never remembered.
func (h *Holder) withCertified(p Past, chain digest.Digest) (Past, error) {
	copies, err := h.certifiedIn(chain)
	for _, v := range copies.Held {
		p.Papers = append(p.Papers, paperOf(ledger.Tree{}, v))
	}
	p.Void = slices.Concat(p.Void, copies.Void)
	return p, err
}

// pickUp opens a copy for whoever has its slip. The person sees that in the dossier's access log.
func (h *Holder) pickUp(ctx context.Context, from string, w Wish) (none dossier.Attachment, _ io.ReadCloser, _ error) {
	if err := peer.RequireOffice(h.Env, from); err != nil && from != string(h.Code) {
		return none, nil, err
	}
	var a dossier.Attachment
	chain, err := h.chainOf(w.Code)
	if err == nil {
		a, err = h.Copies.PickUp(chain, w.PickUp)
	}
	if err == nil && unpaid.OfChain(h.Ledger, chain).Holds() {
		err = errNotHeld
	}
	if err == nil && h.mayLackStrikes() || directory.CodeOf(err) == directory.NotFound && h.lacksBooksOf(w.Code) {
		err = errSilent
	}
	if err != nil {
		return none, nil, err
	}
	bearer := directory.Account{ID: "pick-up", Name: i18n.VI.T("ecopy.bearer"), Kind: directory.Citizen}
	origin := ledger.LookOrigin{Office: from, Purpose: ledger.LookApplicant}
	if err := h.Looks.Record(ctx, chain, bearer, origin); err != nil {
		return none, nil, err
	}
	r, err := h.Mender.OpenWhole(ctx, a)
	return a, r, err
}

// mayLackStrikes tells whether the office has lost data, and still waits for what it had deposited.
func (h *Holder) mayLackStrikes() bool {
	status, err := tombstone.StatusOf(h.Store)
	return err != nil || status == tombstone.Waiting
}

// lacksBooksOf tells whether this office is to keep the books of the one that gave a code, and does not have them all.
func (h *Holder) lacksBooksOf(code string) bool {
	parsed, err := dossier.ParseCode(code)
	if err != nil || custody.Of(h.Env, parsed.Office).Keeper() != h.Code {
		return false
	}
	whole := false
	err = h.Store.View(func(t *store.Tx) error {
		whole, err = custody.IsWhole(h.Env, t, parsed.Office)
		return err
	})
	return err != nil || !whole
}

// Download opens a certified copy that was found for a claim, for its owner to keep. Close the reader.
func (f *Finder) Download(
	ctx context.Context, c Claim, found Found, blob digest.Digest,
) (peer.File, io.ReadCloser, error) {
	for _, d := range found.Dossiers {
		if slices.ContainsFunc(d.Papers, func(p Paper) bool { return p.Certified() && p.Files[0].Blob == blob }) {
			return f.open(ctx, d.Office, Wish{Claim: c, Code: d.Code, Blob: blob, Download: true})
		}
	}
	if found.Partial {
		return peer.File{}, nil, errSilent
	}
	return peer.File{}, nil, errNotHeld
}

var errSilent = directory.Errorf("reuse", directory.NoLeader, "the office that holds the copy does not answer")

// PickUp opens the certified copy of a dossier's code and a pick-up code, at whichever office keeps it. It fails
// with directory.NotFound for wrong codes, Conflict for a copy that is not signed yet, and NoLeader where that office
// does not answer. Close the reader.
func (f *Finder) PickUp(ctx context.Context, dossierCode, code string) (peer.File, io.ReadCloser, error) {
	parsed, err := dossier.ParseCode(dossierCode)
	if _, known := f.Directory.Office(parsed.Office); err != nil || !known || code == "" {
		return peer.File{}, nil, errNotHeld
	}
	// The keeper has the copies of a closed office. Any successor may have signed one for a dossier that it was handed.
	keeper := custody.Of(f.Env, parsed.Office).Keeper()
	others := slices.DeleteFunc(f.Routes.Holders(string(parsed.Office), dossierCode), func(o directory.OfficeCode) bool {
		return o == keeper || f.Routes.IsGone(string(o))
	})
	var why error = errNotHeld
	for _, office := range slices.Insert(others, 0, keeper) {
		info, r, err := f.open(ctx, office, Wish{Code: dossierCode, PickUp: code})
		switch cause := directory.CodeOf(err); {
		case err == nil || cause == directory.Conflict || IsDestroyed(err):
			return info, r, err
		case IsLost(err):
			why = &ledger.FileLost{Op: "certified copy"}
		case cause == directory.NotFound:
		case office == f.Code:
			why = err
		case office == keeper || !f.IsClosed(office):
			f.Log.Debug("a certified copy was not fetched", "peer", office, "err", err)
			why = errSilent
		}
	}
	return peer.File{}, nil, why
}

// IsDestroyed tells whether [Finder.PickUp] has failed because the copy was destroyed with its dossier.
func IsDestroyed(err error) bool { return failedIn(err, ledger.DestroyedDossierOp) }

// IsLost tells whether it has failed because the codes are right, and the file is lost.
func IsLost(err error) bool { return failedIn(err, ledger.LostFileOp) }

func failedIn(err error, op string) bool {
	e, ok := errors.AsType[*directory.Error](err)
	return ok && e.Op == op
}
