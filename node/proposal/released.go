package proposal

import (
	"context"
	"errors"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/form"
)

// Refusal is why something was not saved or signed. Key names its words in package text, which take Detail if it is
// not empty.
//
// Deprecated: Look for [form.Problems], which it wraps.
type Refusal struct{ Control, Key, Detail string }

func (r Refusal) Error() string { return "refused: " + r.Key }

func (r Refusal) Unwrap() error {
	if r.Detail == "" {
		return form.Wrong(r.Control, r.Key)
	}
	return form.Wrong(r.Control, r.Key, r.Detail)
}

// wrongField is [form.Wrong] with at most one argument, in the type that released programs look for.
func wrongField(field, key string, detail ...string) Refusal {
	return Refusal{field, key, strings.Join(detail, "")}
}

// atField moves an error of [wrongField] to another field. Other errors stay as they are.
func atField(field string, err error) error {
	if r, ok := errors.AsType[Refusal](err); ok {
		return wrongField(field, r.Key, r.Detail)
	}
	return err
}

// ProposeEntry proposes to approve a dossier with the file that was recorded from its register.
//
// Deprecated: recording the entry gives the result, without a second approval.
func (ds *Drafts) ProposeEntry(ctx context.Context, actor directory.Account, chain digest.Digest, token string) error {
	c, err := ds.Case(actor, chain)
	if err != nil {
		return err
	}
	return ds.Save(ctx, actor, chain, Edit{
		Content: Content{Outcome: dossier.Approved, Source: FromRegister, Note: c.Origin.Entry.Reference()},
		Version: c.Proposal.Version, Checks: c.Checks, Propose: true, Token: token,
	})
}
