package store

import (
	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/directory"
	"motcua/node/sheet"
	"motcua/replication"
)

// This file keeps the names of release 0.1 for the programs that use them.

// Deprecated: use [sheet.Look].
type Look = sheet.Look

// Deprecated: use [Accounts.ByID].
func (t *Tx) AccountByID(id directory.AccountID) (a directory.Account, provisional bool, err error) {
	return t.Accounts().ByID(id)
}

// Deprecated: use [Accounts.ByLogin].
func (t *Tx) AccountByLogin(login string) (a directory.Account, provisional bool, err error) {
	return t.Accounts().ByLogin(login)
}

// Deprecated: use [Accounts.ConfirmRefused].
func (t *Tx) ConfirmRefused(a directory.Account) error { return t.Accounts().ConfirmRefused(a) }

// Deprecated: use [Accounts.Provisional].
func (t *Tx) Provisional(n int) ([]directory.Account, error) { return t.Accounts().Provisional(n) }

// Deprecated: use [Accounts.Put].
func (t *Tx) PutAccount(a directory.Account) error { return t.Accounts().Put(a) }

// Deprecated: use [Accounts.PutProvisional].
func (t *Tx) PutProvisional(a directory.Account) error { return t.Accounts().PutProvisional(a) }

// Deprecated: use [Accounts.RefuseProvisional].
func (t *Tx) RefuseProvisional(id directory.AccountID) error {
	return t.Accounts().RefuseProvisional(id)
}

// Deprecated: use [Accounts.Refused].
func (t *Tx) Refused(id directory.AccountID) (bool, error) { return t.Accounts().Refused(id) }

// Deprecated: use [Rows.ByAccount].
func (t *Tx) ByAccount(account string, from Cursor, n int) ([]Row, Cursor, error) {
	return t.Rows().ByAccount(account, from, n)
}

// Deprecated: use [Rows.ByBucket].
func (t *Tx) ByBucket(bucket string, from Cursor, n int) ([]Row, Cursor, error) {
	return t.Rows().ByBucket(bucket, from, n)
}

// Deprecated: use [Rows.ByReceipt].
func (t *Tx) ByReceipt(number, office string) ([]digest.Digest, error) {
	return t.Rows().ByReceipt(number, office)
}

// Deprecated: use [Rows.Figures].
func (t *Tx) Figures(prefix, from []byte, fn func(figure []byte, chain digest.Digest) (more bool)) error {
	return t.Rows().Figures(prefix, from, fn)
}

// Deprecated: use [Rows.MoneyOf].
func (t *Tx) MoneyOf(office string, from, to int64) ([]digest.Digest, error) {
	return t.Rows().MoneyOf(office, from, to)
}

// Deprecated: use [Rows.Newest].
func (t *Tx) Newest(from Cursor, n int) ([]Row, Cursor, error) { return t.Rows().Newest(from, n) }

// Deprecated: use [Rows.Put].
func (t *Tx) PutRow(r Row) error { return t.Rows().Put(r) }

// Deprecated: use [Rows.Get].
func (t *Tx) Row(chain digest.Digest) (Row, error) { return t.Rows().Get(chain) }

// Deprecated: use [Rows.ByCode].
func (t *Tx) RowByCode(code string) (Row, error) { return t.Rows().ByCode(code) }

// Deprecated: use [Rows.AllByCode].
func (t *Tx) RowsByCode(code string, n int) ([]Row, error) { return t.Rows().AllByCode(code, n) }

// Deprecated: use [Drafts.Delete].
func (t *Tx) DeleteDraft(id string) error { return t.Drafts().Delete(id) }

// Deprecated: use [Drafts.Get].
func (t *Tx) Draft(id string) (Draft, error) { return t.Drafts().Get(id) }

// Deprecated: use [Drafts.Old].
func (t *Tx) OldDrafts(before int64, n int) ([]Draft, error) { return t.Drafts().Old(before, n) }

// Deprecated: use [Drafts.Put].
func (t *Tx) PutDraft(d Draft) error { return t.Drafts().Put(d) }

// Deprecated: use [Notices.Due].
func (t *Tx) NoticesDue(channel uint8, before int64, n int) ([]Notice, error) {
	return t.Notices().Due(channel, before, n)
}

// Deprecated: use [Notices.Failed].
func (t *Tx) NoticesFailed(channel uint8, after int64, n int) ([]Notice, error) {
	return t.Notices().Failed(channel, after, n)
}

// Deprecated: use [Notices.Put].
func (t *Tx) PutNotice(n Notice) error { return t.Notices().Put(n) }

// Deprecated: use [Parcels.Extend].
func (t *Tx) Extend(id digest.Digest, until int64) error { return t.Parcels().Extend(id, until) }

// Deprecated: use [Parcels.Outgoing].
func (t *Tx) Outgoing(id digest.Digest) (Outgoing, error) { return t.Parcels().Outgoing(id) }

// Deprecated: use [Parcels.OutgoingPeers].
func (t *Tx) OutgoingPeers() ([]replication.Name, error) { return t.Parcels().OutgoingPeers() }

// Deprecated: use [Parcels.Get].
func (t *Tx) Parcel(id digest.Digest) (replication.Parcel, error) { return t.Parcels().Get(id) }

// Deprecated: use [Parcels.PutLast].
func (t *Tx) PutLast(p replication.Parcel, about digest.Digest, kind string) error {
	return t.Parcels().PutLast(p, about, kind)
}

// Deprecated: use [Parcels.PutOutgoing].
func (t *Tx) PutOutgoing(p replication.Parcel, about digest.Digest, kind string) error {
	return t.Parcels().PutOutgoing(p, about, kind)
}

// Deprecated: use [Parcels.PutReceipt].
func (t *Tx) PutReceipt(receipt record.Record, r replication.Receipt) error {
	return t.Parcels().PutReceipt(receipt, r)
}

// Deprecated: use [Parcels.Receipt].
func (t *Tx) Receipt(parcel digest.Digest) (record.Record, bool, error) {
	return t.Parcels().Receipt(parcel)
}

// Deprecated: use [Parcels.ReceiptPeers].
func (t *Tx) ReceiptPeers() (out []replication.Name, err error) {
	return t.Parcels().ReceiptPeers()
}

// Deprecated: use [Parcels.ReceiptsTo].
func (t *Tx) ReceiptsTo(to replication.Name, n int) ([]record.Record, error) {
	return t.Parcels().ReceiptsTo(to, n)
}

// Deprecated: use [Parcels.Settle].
func (t *Tx) Settle(receipt record.Record, r replication.Receipt) (bool, error) {
	return t.Parcels().Settle(receipt, r)
}

// Deprecated: use [Parcels.Settlement].
func (t *Tx) Settlement(id digest.Digest) (record.Record, bool, error) {
	return t.Parcels().Settlement(id)
}

// Deprecated: use [Parcels.Supersede].
func (t *Tx) Supersede(id, anew digest.Digest) error { return t.Parcels().Supersede(id, anew) }

// Deprecated: use [Parcels.WaitingFor].
func (t *Tx) WaitingFor(to replication.Name, n int) ([]Waiting, error) {
	return t.Parcels().WaitingFor(to, n)
}

// Deprecated: use [Parcels.Waiting].
func (t *Tx) WaitingParcels(to replication.Name, n int) ([]replication.Parcel, error) {
	return t.Parcels().Waiting(to, n)
}

// Deprecated: use [Tracks.Pending].
func (t *Tx) PendingTracks(after string, n int) ([]directory.Track, error) {
	return t.Tracks().Pending(after, n)
}

// Deprecated: use [Tracks.Queue].
func (t *Tx) QueueTrack(tr directory.Track) error { return t.Tracks().Queue(tr) }

// Deprecated: use [Tracks.Requeue].
func (t *Tx) RequeueTracks(after string, n int) (next string, err error) {
	return t.Tracks().Requeue(after, n)
}

// Deprecated: use [Tracks.Sent].
func (t *Tx) TracksSent(sent []directory.Track) error { return t.Tracks().Sent(sent) }
