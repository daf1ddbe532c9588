package sample

import (
	"net/url"

	"motcua/node/dossier"
	"motcua/node/evidence"
	"motcua/node/pades"
	"motcua/node/page"
	"motcua/node/sheet"
)

// someSigned is a result with its two signatures.
func someSigned(s *sampler) evidence.Signed {
	official := pades.Signature{
		Signer: "Võ Thành Long", Issuer: "CA phục vụ các cơ quan Nhà nước G2", Integrity: pades.Intact,
		From: s.now.AddDate(-1, 0, 0), Until: s.now.AddDate(4, 0, 0), At: s.now.AddDate(0, 0, -1), Stamped: true,
		Judgement: pades.Judgement{Standing: pades.Trusted, ListedAt: s.now},
	}
	office := official
	office.Signer = "UBND thành phố Nha Trang"
	return evidence.Signed{
		Signatures: []pades.Signature{official, office}, Ref: "A", Standing: evidence.Standing{AsOf: s.now},
		ConfirmedBy: office.Signer,
	}
}

// sampleSigning is the page on which a result is signed.
func sampleSigning(s *sampler, decide page.Do) {
	decide.Fields = append(page.DecideFields(s.l, "approved", ""),
		page.SignFields(s.l, url.Values{"role": {"CHỦ TỊCH"}})...)
	decide.Preview, decide.Problems = true, []page.Problem{{Field: "pin", Text: s.l.T("signer.wrong_pin")}}
	decide.Fields = page.Beside(decide.Fields, decide.Problems)
	s.addDesk("act-sign", decide)
}

// sampleSigned are the pages that tell of signatures.
func sampleSigned(s *sampler, desk page.DeskDossier) {
	good, void, changed := someSigned(s), someSigned(s), someSigned(s)
	void.Amended = dossier.Amendment{At: s.now.UnixMilli(), Corrected: true}
	changed.Signatures[0].Integrity, changed.Signatures[1].Standing = pades.Amended, pades.UnknownIssuer
	old, unknown := someSigned(s), someSigned(s)
	old.Ref, old.Signatures = "", old.Signatures[:1]
	old.Signatures[0].SHA1, old.Signatures[0].Weak = true, true
	unknown.Ref, unknown.Signatures = "", unknown.Signatures[:1]
	unknown.Signatures[0].Judgement = pades.Judgement{Standing: pades.UnknownIssuer, Missing: pades.Issuer{
		Name: unknown.Signatures[0].Issuer, Address: "http://ca.gov.vn/pki/pub/crt/cpcag2.crt",
	}}
	file := func(name string, worth page.FileStanding) page.Download {
		return page.Download{File: sheet.File{Name: name, Size: 91000}, URL: "#", Type: "PDF", Worth: worth}
	}
	desk.Results = []page.Download{
		file("Quyết định 125.pdf", page.FileStanding{Warning: void.Words(s.l)}),
		file("Quyết định 131.pdf", page.FileStanding{ToldSigned: good.Tell(s.l), Proof: "#"}),
		file("Phụ lục.pdf", page.FileStanding{ToldSigned: changed.Tell(s.l)}),
		file("Công văn 88.pdf", page.FileStanding{ToldSigned: old.Tell(s.l)}),
		file("Tờ trình 12.pdf", page.FileStanding{ToldSigned: unknown.Tell(s.l)}),
	}
	s.addDesk("case-signed", desk)

	p := page.Verify{Form: page.Form{Once: "k1"}, Fields: page.VerifyFields(s.l), Fingerprint: sampleFingerprint}
	for i, checked := range []evidence.Signed{good, void, changed, old, unknown} {
		p.Signed = new(checked.Tell(s.l))
		s.add("verify-"+[]string{"signed", "void", "changed", "sha1", "issuer"}[i], "", p)
	}
}
