package signing

import (
	"context"
	"crypto/x509"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/document/pades"
	"motcua/node/signing/signer"
)

// Listing is the keys of the signing program, as one request has read and judged them. The documents of a batch share
// it: the program's answer has all pictures, and a judgement searches whole revocation lists. The zero Listing has
// asked for nothing. It is not safe for concurrent use.
type Listing struct {
	program Program
	at      time.Time     // of its answer
	roots   digest.Digest // their version then
	keys    []signer.Key
	usable  map[string]judgedKey // by holder
}

type judgedKey struct {
	signer.Key
	pades.Judgement
	chain []*x509.Certificate
}

// listingLife bounds the age of a judgement: a certificate may expire during a batch.
const listingLife = time.Second

// renew asks the program, unless its last answer is fresh and nothing has been revoked since.
func (l *Listing) renew(ctx context.Context, ks *Keys) error {
	program := ks.connected()
	if program == nil {
		return signer.ErrNotSetUp
	}
	roots := ks.Roots().Version
	if l.program != nil && l.roots == roots && ks.Now().Sub(l.at).Abs() < listingLife {
		return nil
	}
	keys, err := program.Keys(ctx)
	ks.noteTitles(keys)
	if err == nil {
		*l = Listing{program, ks.Now(), roots, keys, map[string]judgedKey{}}
	}
	return err
}

// find returns a holder's key if it may sign.
func (l *Listing) find(ctx context.Context, ks *Keys, holder string) (k judgedKey, err error) {
	if err := l.renew(ctx, ks); err != nil {
		return k, err
	}
	if k, ok := l.usable[holder]; ok {
		return k, nil
	}
	i := slices.IndexFunc(l.keys, func(k signer.Key) bool { return k.Holder == holder })
	if i < 0 {
		return k, signer.ErrNoKey
	}
	k.Key = l.keys[i]
	if k.chain, k.Judgement, err = ks.judge(k.Key); err == nil {
		l.usable[holder] = k
	}
	return k, err
}
