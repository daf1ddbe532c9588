package server

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"motcua/directory/health"
	"motcua/node/backup/scrub"
	"motcua/node/casework/dualcontrol"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/replication/storage/disk"
	"motcua/replication/transport"
)

const (
	pulseTime  = 10 * time.Second
	signerTime = 2 * time.Second // a token that hangs must not silence the node
)

// servePulse tells a server of the directory how this node is. Other offices are told nothing.
func (n *parts) servePulse(ctx context.Context, from transport.Caller, st *transport.Stream) {
	if !slices.Contains(n.servers(), from.Peer.Name) {
		return
	}
	p := health.Pulse{
		Version: n.cfg.Version, Edition: n.replica.Number(), Running: int64(running(n.folder).Seconds()),
	}
	err := cmp.Or(n.pulseOfPost(&p), n.pulseOfWork(&p), n.pulseOfData(&p), pulseOfDrills(n, &p))
	if err != nil {
		n.log.Error("the node's numbers could not all be read", "err", err)
		p.Damaged++
	}
	n.pulseOfSigning(ctx, &p)
	pulseOfHTTPS(n, &p)
	pulseOfStandby(n, &p)
	pulseOfUpdates(&p, n.updates.Status())
	p.Clock = n.clock.Status().Machine.UnixMilli()
	st.SetDeadline(time.Now().Add(pulseTime))
	b := n.backup.Status()
	kept := health.Guarded{Guardian: string(b.Guardian), MovingTo: string(b.MovingTo), Bytes: b.Bytes, FullIn: b.FullIn}
	if err := cmp.Or(st.Send(p), st.Send(kept), st.Send(b.Problem != "" && b.Key > 0)); err != nil {
		n.log.Debug("pulse not sent", "peer", from.Peer.Name, "err", err)
	}
}

func (n *parts) pulseOfPost(p *health.Pulse) (err error) {
	if p.Unsent, err = n.store.Waiting(); err != nil {
		return err
	}
	return n.store.View(func(t *store.Tx) error {
		head, errLog := t.LogHead()
		refused, errRefused := ledger.Troubles(t)
		oldest, err := t.Parcels().WaitingFor("", 1)
		for _, w := range oldest {
			p.OldestUnsent = max(p.OldestUnsent, n.cfg.Now().Unix()-w.Created)
		}
		p.Signed, p.Refused = head.Size, len(refused)
		return cmp.Or(errLog, errRefused, err)
	})
}

func (n *parts) pulseOfWork(p *health.Pulse) error {
	rows, err := n.office.Ledger.InProgress()
	now := n.cfg.Now()
	for _, r := range rows {
		if p.Open++; ledger.Late(r, now) {
			p.Overdue++
		}
	}
	if err == nil {
		p.Alone, err = dualcontrol.CountAlone(n.store, now)
	}

	c, _, errClosure := n.office.Giver.Closure()
	if c.Past && c.Counted && errClosure == nil {
		rest, errRest := n.office.Giver.Remainder()
		if errRest != nil {
			return cmp.Or(err, errRest)
		}
		p.Unhanded = new(c.Left + c.UnderWay + c.Ended + rest.Tasks())
	}
	return cmp.Or(err, errClosure)
}

func (n *parts) pulseOfData(p *health.Pulse) error {
	if free, err := disk.Free(n.cfg.Dir); err == nil && free != math.MaxUint64 {
		p.DiskFree = &free
	}
	if b := n.backup.Status(); !b.Until.IsZero() {
		p.BackupAge = new(max(0, n.cfg.Now().Unix()-max(b.Until.Unix(), b.Files.Unix())))
	}
	r, err := scrub.ReportOf(n.store, n.cfg.Now())
	for _, g := range r.Damage {
		if g.State == damage.Open && !g.Replayed {
			p.Damaged += g.Count
		}
	}
	return err
}

func (n *parts) pulseOfSigning(ctx context.Context, p *health.Pulse) {
	ctx, cancel := context.WithTimeout(ctx, signerTime)
	defer cancel()
	s := n.office.Signing.Status(ctx)
	p.CannotSign = s.Problem != ""
	for _, k := range s.Keys {
		// An official takes his or her token home.
		p.CannotSign = p.CannotSign || k.Problem != "" && k.Holder == signer.Office
		if !k.Until.IsZero() {
			p.CertificateEnds = min(cmp.Or(p.CertificateEnds, math.MaxInt64), k.Until.Unix())
		}
	}
}
