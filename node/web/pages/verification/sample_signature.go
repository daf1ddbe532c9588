package verification

import (
	"motcua/node/document/pades"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/web/pages/desk"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

// someSigned is a result with its two signatures.
func someSigned(s *sampler.Sampler) evidence.Signed {
	official := pades.Signature{
		Signer: "Võ Thành Long", Issuer: "CA phục vụ các cơ quan Nhà nước G2", Integrity: pades.Intact,
		From: s.Now.AddDate(-1, 0, 0), Until: s.Now.AddDate(4, 0, 0), At: s.Now.AddDate(0, 0, -1), Stamped: true,
		Standing: pades.Trusted, ListedAt: s.Now,
	}
	office := official
	office.Signer = "UBND thành phố Nha Trang"
	return evidence.Signed{
		Signatures: []pades.Signature{official, office}, Ref: "A", AsOf: s.Now,
		ConfirmedBy: office.Signer,
	}
}

// sampleSigned are the pages that tell of signatures.
func sampleSigned(s *sampler.Sampler, desk desk.DeskDossier) {
	good, void, changed := someSigned(s), someSigned(s), someSigned(s)
	void.Amended = dossier.Amendment{At: s.Now.UnixMilli(), Corrected: true}
	changed.Signatures[0].Integrity, changed.Signatures[1].Standing = pades.Amended, pades.UnknownIssuer
	old, unknown := someSigned(s), someSigned(s)
	old.Ref, old.Signatures = "", old.Signatures[:1]
	old.Signatures[0].SHA1, old.Signatures[0].Weak = true, true
	unknown.Ref, unknown.Signatures = "", unknown.Signatures[:1]
	unknown.Signatures[0].Judgement = pades.Judgement{Standing: pades.UnknownIssuer, Missing: pades.Issuer{
		Name: unknown.Signatures[0].Issuer, Address: "http://ca.gov.vn/pki/pub/crt/cpcag2.crt",
	}}
	file := func(name string, worth ui.FileStanding) ui.Download {
		return ui.Download{Name: name, Size: 91000, URL: "#", Type: "PDF", Worth: worth}
	}
	desk.Results = []ui.Download{
		file("Quyết định 125.pdf", ui.FileStanding{Warning: void.Words(s.Lang)}),
		file("Quyết định 131.pdf", ui.FileStanding{ToldSigned: good.Tell(s.Lang), Proof: "#"}),
		file("Phụ lục.pdf", ui.FileStanding{ToldSigned: changed.Tell(s.Lang)}),
		file("Công văn 88.pdf", ui.FileStanding{ToldSigned: old.Tell(s.Lang)}),
		file("Tờ trình 12.pdf", ui.FileStanding{ToldSigned: unknown.Tell(s.Lang)}),
	}
	s.AddDesk("case-signed", desk)

	p := Verify{Once: "k1", Fields: VerifyFields(s.Lang), Fingerprint: sampleFingerprint}
	for i, checked := range []evidence.Signed{good, void, changed, old, unknown} {
		p.Signed = new(checked.Tell(s.Lang))
		s.Add("verify-"+[]string{"signed", "void", "changed", "sha1", "issuer"}[i], "", p)
	}
}
