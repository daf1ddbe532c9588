package office

import (
	"context"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/ledger"
)

// OnPaper, followed by the [query.Slot] of a paper, is set among the answers of [Acts.Complete] where that paper was
// brought on paper. Its value is a key of [PaperKinds].
const OnPaper = "on-paper-"

// PaperKinds are the ways in which a paper that was asked for can be handed in: as many as the procedure names of
// that sort, else one.
func PaperKinds(p directory.Procedure, w dossier.Want) map[string]dossier.Handed {
	r := attachment.Requirement(p, w.Requirement)
	id, title := w.Requirement, w.Title
	return map[string]dossier.Handed{
		"originals": {Requirement: id, Title: title, Originals: max(r.Originals, 1)},
		"certified": {Requirement: id, Title: title, Certified: max(r.Copies, 1)},
		"plain":     {Requirement: id, Title: title, Copies: max(r.Copies, 1)},
		"shown":     {Requirement: id, Title: title, Shown: true},
	}
}

// broughtOnPaper parts what was asked for into the papers that the officer has received on paper, and the rest.
func broughtOnPaper(
	p directory.Procedure, wants []dossier.Want, typed url.Values,
) (papers []dossier.Handed, rest []dossier.Want) {
	for i, w := range wants {
		if h, ok := PaperKinds(p, w)[typed.Get(OnPaper+query.Slot(i, w))]; ok && w.Field == "" {
			papers = append(papers, h)
		} else {
			rest = append(rest, w)
		}
	}
	return papers, rest
}

// recordBrought adds papers to those received, so that no page calls them missing. A paper that was asked for again
// takes the place of the earlier one.
func recordBrought(ctx context.Context, ac *Acts, b *ledger.Batch, by dossier.Act, papers []dossier.Handed) error {
	in := dossier.Rectified{Was: b.State.Details(), Now: b.State.Details(), Reason: i18n.VI.T("rectify.brought")}
	in.Now.Papers = slices.Clone(in.Now.Papers)
	for _, h := range papers {
		same := func(o dossier.Handed) bool { return o.Requirement == h.Requirement && o.Title == h.Title }
		if i := slices.IndexFunc(in.Now.Papers, same); i >= 0 {
			in.Now.Papers[i] = h
		} else {
			in.Now.Papers = append(in.Now.Papers, h)
		}
	}
	if in.Now.Equal(in.Was) {
		return nil
	}
	body, why := dossier.Correcting(b.State, in, func(who dossier.Applicant) directory.AccountID { return who.Account })
	if why != nil {
		return why
	}
	e, err := dossier.Rectify(b.State, by, body)
	if err != nil {
		return err
	}
	return ac.Add(ctx, b, e)
}
