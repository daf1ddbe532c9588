package office

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// StartCorrection begins the correction of a submission that waits for its acceptance, and returns its draft's id.
// There is one for each state of the submission: while it is on its way, [Drafts.Submitted] is true of the id.
func (dr *Drafts) StartCorrection(ctx context.Context, c env.Citizen, code string) (string, error) {
	v, err := dr.correctable(ctx, c, code)
	if err != nil {
		return "", err
	}
	v.DropMessages()
	if len(v.History) == 1 && v.History[0].Kind == action.Submitted { // a message has begun the chain
		v.History = nil
	}
	first := replyDraft(digest.Of(fmt.Appendln(nil, "correction", c.ID, v.Chain, len(v.History))))
	id, sent, err := dr.currentAttempt(c, v.Chain, digest.Digest{}, first)
	if err != nil || sent {
		return id, err
	}
	d := ledger.Draft{
		Version: 1, Code: v.Alias, Procedure: v.ProcCode, ProcVersion: v.ProcVersion, Office: string(v.Office.Code),
		Answers: v.Answers, Reply: &ledger.ReplyTo{Chain: v.Chain, Code: v.Alias, Before: v.Answers, Had: v.Papers},
		Case: v.Terms.Chosen(),
	}
	if v.Filer != nil {
		d.For = &ledger.Whom{Subject: v.Applicant, Filer: *v.Filer}
	}
	return id, dr.Add(ctx, c, id, d)
}

func (dr *Drafts) correctable(ctx context.Context, c env.Citizen, code string) (query.Dossier, error) {
	v, err := dr.Portal.MyDossier(ctx, c, code)
	switch {
	case err != nil || v.Correctable():
		return v, err
	case v.Chain.IsZero(), v.LacksForm():
		return v, env.NoAnswerFrom("office " + string(v.Office.Code))
	}
	return v, &dossier.Rule{Code: dossier.RuleBegun, Message: directory.Text{
		VI: "Cơ quan đã xem xét hồ sơ nên ông/bà không tự sửa được nữa. Hãy mở hồ sơ, hoặc gọi cho cơ quan.",
		EN: "The office has dealt with the submission, so you cannot correct it yourself. Open it, or call the office.",
	}}
}

// Explain notes why a reply lacks something. With that the office gets the dossier back, and judges.
func (dr *Drafts) Explain(ctx context.Context, c env.Citizen, id, why string) error {
	return dr.Edit(ctx, c, id, func(d *ledger.Draft) error {
		if d.Reply != nil {
			d.Reply.Note = strings.TrimSpace(env.Visible(why))
		}
		return nil
	})
}

// leftOpen is what a reply from a portal neither brings nor explains. For the desk see [KeepRest].
func leftOpen(s dossier.State, reply signed.Record) []dossier.Want {
	r, err := dossier.ReadReply(reply)
	if err != nil || r.Account == "" || r.Note != "" {
		return nil
	}
	return lacking(s.Pause.Wants, s.Submission.Answers, r.Answers, r.Attachments)
}

// lacking are the wants without a file or a changed answer. Answers that are asked for with one reason belong
// together, and a change of any mends them. The files are [titled].
func lacking(wants []dossier.Want, before, after []byte, files []dossier.Attachment) []dossier.Want {
	mended := map[string]bool{}
	for _, w := range wants {
		if w.Field != "" && len(after) > 0 && form.At(before, w.Field) != form.At(after, w.Field) {
			mended[w.Reason] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(wants), func(w dossier.Want) bool {
		if w.Field != "" {
			return mended[w.Reason]
		}
		return slices.ContainsFunc(files, func(f dossier.Attachment) bool {
			named := f.Name == env.FileName(strings.ReplaceAll(w.Title, "/", "-"), f.MediaType)
			return f.Requirement == w.Requirement && (w.Title == "" || named)
		})
	})
}
