package officetest

import (
	"sync"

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
	return program, ca
}
