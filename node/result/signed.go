package result

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/casework/attachment"
	"motcua/node/document/pades"
	"motcua/node/dossier"
	"motcua/node/store/blob"
)

// IsSigned is that of [attachment.Signatures]. SHA-1 does not count against a file: most State documents rest on it.
func (ck *Checker) IsSigned(ctx context.Context, f dossier.Attachment, by attachment.Signers) (bool, error) {
	if f.MediaType != blob.PDF || ck.Blobs.IsUnsigned(f.Blob) {
		return false, nil
	}

	p, err := ck.paper(ctx, ctx, f)
	if err != nil {
		return false, fmt.Errorf("check the signatures of file %s: %w", f.Blob.Short(), err)
	}
	if p.Verdict() == pades.Invalid {
		return false, nil
	}

	trusted := slices.DeleteFunc(slices.Clone(p.Signatures), func(s pades.Signature) bool {
		return s.OnlyStamp || s.Verdict() != pades.Valid && !s.OnlySHA1()
	})
	issuer := by.Body
	if issuer == "" {
		issuer = ck.Ref(string(ck.Code), ck.Today()).Name.VI
	}
	if slices.ContainsFunc(trusted, func(s pades.Signature) bool { return namesOneOf(s, issuer, by) }) {
		return true, nil
	}

	for _, own := range ck.Keys.Certificates(ctx, by.Accounts) {
		if slices.ContainsFunc(trusted, func(s pades.Signature) bool { return s.By(own) }) {
			return true, nil
		}
	}
	return false, nil
}

// namesOneOf tells whether a certificate is that of a document's issuer, or of one of its signers. That of an office
// often leaves the province to its organisation.
func namesOneOf(s pades.Signature, issuer string, by attachment.Signers) bool {
	holder, whole := plainName(s.Signer), plainName(s.Signer+" "+s.Organisation)
	isHolder := func(name string) bool { return name != "" && strings.Contains(holder, plainName(name)) }

	isIssuer := isHolder(issuer) || strings.HasPrefix(whole, plainName(issuer))
	isOfficial := by.AnyOfficial && strings.Contains(whole, plainName(issuer))
	return isIssuer || isOfficial || slices.ContainsFunc(by.Names, isHolder)
}

// plainName has the words of a name without case and accents, each between spaces.
func plainName(name string) string {
	words := " " + strings.Join(normalize.Words(name), " ") + " "
	return strings.ReplaceAll(words, " ubnd ", " uy ban nhan dan ")
}
