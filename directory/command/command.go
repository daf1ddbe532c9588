// Package command defines the commands of the replicated log: one type for each change that the directory accepts,
// with its encoding. It is pure.
//
// # Adding a command
//
// Kinds and keys are append-only. A server stops at a kind or key that it does not know, and says which version it
// needs. If it skipped the entry, the servers' tables would differ. So a new kind is proposed only when every server
// understands it.
//
// # Time and identity
//
// Applying a command uses no clock and no randomness. The leader puts the time into the envelope before it proposes.
// The caller chooses the request id, by which a repeat is recognised.
package command

import (
	"fmt"

	"motcua/crypto/wire"
	"motcua/directory"
)

// Kind is the kind of a command. Append only.
type Kind uint16

// The kinds. Numbers are given out in tens to what belongs together.
const (
	KindFound           Kind = 1
	KindPublish         Kind = 2
	KindPutAccount      Kind = 3
	KindRegisterAccount Kind = 4
	KindIssueToken      Kind = 5
	KindEnrol           Kind = 6
	KindRevoke          Kind = 7
	KindAnnounce        Kind = 8
	KindReport          Kind = 9
	KindCutEdition      Kind = 10
	KindCosignEdition   Kind = 11
)

// Version is the version of the envelope that this program writes and reads.
const Version = 1

// MaxBytes bounds an encoded command. A larger publication is split: see [Publish.Split].
const MaxBytes = 256 << 10

// RequestID names a request for ever; whoever asks chooses it at random, and repeats it with a repeat.
type RequestID [16]byte

// Command is one change.
type Command interface {
	Kind() Kind
	// Validate checks what can be told without the tables. Below [LevelCodes] it is also run when a
	// command is applied, so it must judge a command of a lower level as it always has: see [Check] for more.
	Validate() error
}

// Envelope is a command as it stands in the log.
type Envelope struct {
	Version uint8     `cbor:"1,keyasint"`
	Kind    Kind      `cbor:"2,keyasint"`
	Request RequestID `cbor:"3,keyasint"`
	At      int64     `cbor:"4,keyasint"` // Unix milliseconds of the leader's clock when it proposed
	Body    []byte    `cbor:"5,keyasint"`
}

// Encode returns the bytes for the log. The time is Unix milliseconds.
func Encode(id RequestID, at int64, c Command) ([]byte, error) {
	body, err := Body(c)
	if err != nil {
		return nil, err
	}
	return Seal(id, at, c.Kind(), body)
}

// Body validates a command and returns its own bytes, as they travel to the leader.
func Body(c Command) ([]byte, error) {
	if err := Check(c); err != nil {
		return nil, err
	}
	b, err := wire.Marshal(c)
	if err == nil && len(b) > MaxBytes {
		err = directory.Errorf("propose", directory.Exhausted, "command of %d bytes, at most %d; send less at once",
			len(b), MaxBytes)
	}
	return b, err
}

// Seal puts the bytes of a command into its envelope.
func Seal(id RequestID, at int64, k Kind, body []byte) ([]byte, error) {
	return wire.Marshal(Envelope{Version: Version, Kind: k, Request: id, At: at, Body: body})
}

// Decode reads an entry of the log. Nothing gets into the log but what this package has encoded, or [Open] has read
// before, so the form is not looked at again. The error has the code Newer when a later version wrote it.
func Decode(b []byte) (Envelope, Command, error) {
	var e Envelope
	if err := wire.UnmarshalKept(b, &e); err != nil {
		return e, nil, directory.Errorf("read command", directory.Newer,
			"%v; a later version wrote it or the log is damaged: upgrade this server", err)
	}
	if e.Version != Version {
		return e, nil, directory.Errorf("read command", directory.Newer,
			"envelope of format %d, this version reads %d: upgrade this server", e.Version, Version)
	}
	c, err := open(e.Kind, e.Body, wire.UnmarshalKept)
	return e, c, err
}

// Open reads the bytes of one command, as others have sent them.
func Open(k Kind, body []byte) (Command, error) { return open(k, body, wire.Unmarshal) }

func open(k Kind, body []byte, read func(b []byte, v any) error) (Command, error) {
	known, ok := kinds[k]
	if !ok {
		return nil, directory.Errorf("read command", directory.Newer,
			"kind %d is not known to this version: upgrade this server", k)
	}
	if len(body) > MaxBytes {
		return nil, fmt.Errorf("read command: %d bytes, at most %d: %w", len(body), MaxBytes, wire.ErrMalformed)
	}
	c := known.empty()
	if err := read(body, c); err != nil {
		return nil, directory.Errorf("read command", directory.Newer,
			"%v; a later version wrote it: upgrade this server", err)
	}
	return c, nil
}

// kinds is what belongs to each kind: its name, and an empty command to read one into.
var kinds = map[Kind]struct {
	name  string
	empty func() Command
}{
	KindFound:           {"found", func() Command { return new(Found) }},
	KindPublish:         {"publish", func() Command { return new(Publish) }},
	KindPutAccount:      {"put account", func() Command { return new(PutAccount) }},
	KindRegisterAccount: {"register account", func() Command { return new(RegisterAccount) }},
	KindIssueToken:      {"issue token", func() Command { return new(IssueToken) }},
	KindEnrol:           {"enrol", func() Command { return new(Enrol) }},
	KindRevoke:          {"revoke", func() Command { return new(Revoke) }},
	KindAnnounce:        {"announce", func() Command { return new(Announce) }},
	KindReport:          {"report", func() Command { return new(Report) }},
	KindCutEdition:      {"cut edition", func() Command { return new(CutEdition) }},
	KindCosignEdition:   {"cosign edition", func() Command { return new(CosignEdition) }},
	// Members.
	KindAdmit:            {"admit server", func() Command { return new(Admit) }},
	KindDismiss:          {"dismiss server", func() Command { return new(Dismiss) }},
	KindSucceed:          {"draw up succession", func() Command { return new(Succeed) }},
	KindCosignSuccession: {"cosign succession", func() Command { return new(CosignSuccession) }},
	KindForget:           {"forget server", func() Command { return new(Forget) }},
	KindSetLevel:         {"set upgrade level", func() Command { return new(SetLevel) }},
	KindRotate:           {"rotate keys", func() Command { return new(Rotate) }},
	KindRelocate:         {"relocate server", func() Command { return new(Relocate) }},

	// The catalogue.
	KindWithdraw:   {"withdraw", func() Command { return new(Withdraw) }},
	KindReportOpen: {"report open dossiers", func() Command { return new(ReportOpen) }},

	KindReportFigures: {"report figures", func() Command { return new(ReportFigures) }},
	KindReportSought:  {"report words sought", func() Command { return new(ReportSought) }},

	// Mandates and pointers.
	KindGiveMandate:   {"give mandate", func() Command { return new(GiveMandate) }},
	KindChangeMandate: {"change mandate", func() Command { return new(ChangeMandate) }},
	KindPoint:         {"point", func() Command { return new(Point) }},

	// Offices and calendars.
	KindChangeOffices:   {"change offices", func() Command { return new(ChangeOffices) }},
	KindReform:          {"reform", func() Command { return new(Reform) }},
	KindFollowReform:    {"follow reform", func() Command { return new(FollowReform) }},
	KindPublishCalendar: {"publish calendar", func() Command { return new(PublishCalendar) }},

	// Accounts.
	KindMakeAccount:   {"make account", func() Command { return new(MakeAccount) }},
	KindEditAccount:   {"edit account", func() Command { return new(EditAccount) }},
	KindSetPassword:   {"set password", func() Command { return new(SetPassword) }},
	KindChangeFactor:  {"change factor", func() Command { return new(ChangeFactor) }},
	KindChangeGrants:  {"change grants", func() Command { return new(ChangeGrants) }},
	KindDelegate:      {"delegate", func() Command { return new(Delegate) }},
	KindAddColleague:  {"add colleague", func() Command { return new(AddColleague) }},
	KindAppoint:       {"appoint", func() Command { return new(Appoint) }},
	KindEraseAccount:  {"erase account", func() Command { return new(EraseAccount) }},
	KindRestrictAgain: {"restrict again", func() Command { return new(RestrictAgain) }},
	KindEndSessions:   {"end sessions", func() Command { return new(EndSessions) }},
	KindCloseAccount:  {"close account", func() Command { return new(CloseAccount) }},
	KindIssueReset:    {"issue reset", func() Command { return new(IssueReset) }},
	KindMergeAccounts: {"merge accounts", func() Command { return new(MergeAccounts) }},
	KindAccountRules:  {"account rules", func() Command { return new(AccountRules) }},

	KindDemandVouchers: {"demand vouchers", func() Command { return new(DemandVouchers) }},

	// What is destroyed.
	KindFileDestruction: {"file destruction", func() Command { return new(FileDestruction) }},
	KindChangeDeposits:  {"change deposits", func() Command { return new(ChangeDeposits) }},
	KindUnpoint:         {"unpoint", func() Command { return new(Unpoint) }},

	KindRetire:    {"retire", func() Command { return new(Retire) }},
	KindStoreFile: {"store file", func() Command { return new(StoreFile) }},
	KindDeposit:   {"deposit", func() Command { return new(Deposit) }},

	// Stewards.
	KindPropose:       {"propose", func() Command { return new(Propose) }},
	KindApprove:       {"approve", func() Command { return new(Approve) }},
	KindReturn:        {"return proposal", func() Command { return new(Return) }},
	KindOperate:       {"operate", func() Command { return new(Operate) }},
	KindAdmitMachine:  {"admit machine", func() Command { return new(AdmitMachine) }},
	KindRevokeMachine: {"revoke machine", func() Command { return new(RevokeMachine) }},
	KindRecordTyped:   {"record typed commands", func() Command { return new(RecordTyped) }},

	// Proofs.
	KindProveIdentity: {"prove identity", func() Command { return new(ProveIdentity) }},
	KindChangeAccess:  {"change access", func() Command { return new(ChangeAccess) }},
	KindRecover:       {"recover account", func() Command { return new(Recover) }},
	KindIndexContacts: {"index contacts", func() Command { return new(IndexContacts) }},
	KindDeclare:       {"declare request", func() Command { return new(Declare) }},
	KindNoticeSent:    {"notice sent", func() Command { return new(NoticeSent) }},
	KindUndo:          {"undo recovery", func() Command { return new(Undo) }},

	// Keys.
	KindTakeKeys:    {"take new keys", func() Command { return new(TakeKeys) }},
	KindRevokeAgain: {"revoke again", func() Command { return new(RevokeAgain) }},
	KindVoidToken:   {"void token", func() Command { return new(VoidToken) }},
}

func (k Kind) String() string {
	if known, ok := kinds[k]; ok {
		return known.name
	}
	return fmt.Sprintf("kind %d", uint16(k))
}
