package results_test

import (
	"context"
	"errors"
	"testing"

	"motcua/node/result/approval"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
)

// watchedProgram counts how often it sends its keys, and calls sealed when the office has signed.
type watchedProgram struct {
	*signer.Program
	listings int
	sealed   func()
}

func (p *watchedProgram) Keys(ctx context.Context) ([]signer.Key, error) {
	p.listings++
	return p.Program.Keys(ctx)
}

func (p *watchedProgram) Sign(ctx context.Context, r signer.Request) ([]byte, error) {
	if r.Holder == signer.Office && p.sealed != nil {
		defer p.sealed()
	}
	return p.Program.Sign(ctx, r)
}

func TestABatchAsksForTheKeysOnce(t *testing.T) {
	c := newCommune(t)
	program, _ := c.ConnectSigner()
	first, second, p := c.proposed(), c.proposed(), &watchedProgram{Program: program}
	c.Signing.Connect(p)
	if c.signs(2, first, second); p.listings != 1 {
		t.Errorf("asked %d times", p.listings)
	}
}

func TestARevocationStopsABatch(t *testing.T) {
	c, roots := newCommune(t), t.TempDir()
	program, ca := c.ConnectSigner()
	must(t, ca.WriteRoots(roots))
	c.Signing.TrustIn(roots)
	key := &trustmock.Key{Chain: officetest.MustOf(program.Slots[0].Chain())}
	c.Signing.Connect(&watchedProgram{Program: program, sealed: func() { must(t, ca.WriteRoots(roots, key)) }})
	out, err := c.Proposals.Sign(t.Context(), c.head, []approval.Choice{c.proposed(), c.proposed()}, trustmock.PIN)
	if len(out.Decided) != 1 || !errors.Is(err, signer.ErrCertificate) {
		t.Errorf("%d signed: %v", len(out.Decided), err)
	}
}
