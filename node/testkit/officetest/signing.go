package officetest

import (
	"bytes"
	"context"
	"io"
	"sync"
	"testing"

	"motcua/node/casework/attachment"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
)

// officeKey is made once: an RSA key takes a tenth of a second.
var officeKey = sync.OnceValue(trustmock.RSA)

// ConnectSigner gives the office a signing program, with an RSA key for the office and a P-256 key for its
// [Province.Officer], whose PIN is [trustmock.PIN].
func (n *Node) ConnectSigner() (*signer.Program, *trustmock.Authority) {
	ca := trustmock.NewAuthority(trustmock.ECDSA(), n.Province.now)
	officer := n.Province.Officer(n.Code)
	program := ca.Program(
		ca.Issue(string(n.Code), officeKey()).Slot(signer.Office),
		ca.Issue(officer.Name, trustmock.ECDSA()).Slot(string(officer.ID)),
	)
	n.Signing.Connect(program)
	Trust(n.Province.T, &n.Signing, ca)
	return program, ca
}

// Trust makes an authority the only one that an office trusts.
func Trust(t *testing.T, keys *signing.Keys, ca *trustmock.Authority) {
	folder := t.TempDir()
	Must(t, ca.WriteRoots(folder))
	keys.TrustIn(folder)
}

// SignedMark is a comment that makes a PDF pass for signed at the offices of [AcceptMark].
const SignedMark = "% /ByteRange\n"

// AcceptMark spares tests a signature on each of their results. The office judges any other file as it always does.
func AcceptMark(o *office.Office) {
	o.Acts.Signatures = markedSignatures{o}
	o.Desk.Signatures = markedSignatures{o}
}

type markedSignatures struct{ o *office.Office }

func (m markedSignatures) IsSigned(ctx context.Context, f dossier.Attachment, by attachment.Signers) (bool, error) {
	r, err := m.o.Blobs.Open(ctx, f.Blob, f.Key)
	if err != nil {
		return false, err
	}
	defer r.Close()

	file, err := io.ReadAll(r)
	if err != nil || bytes.Contains(file, []byte(SignedMark)) {
		return err == nil, err
	}
	return m.o.Signatures.IsSigned(ctx, f, by)
}
