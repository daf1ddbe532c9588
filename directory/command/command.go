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

	"motcua/crypto/cbor"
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
	b, err := cbor.Marshal(c)
	if err == nil && len(b) > MaxBytes {
		err = directory.Errorf("propose", directory.Exhausted, "command of %d bytes, at most %d; send less at once",
			len(b), MaxBytes)
	}
	return b, err
}

// Seal puts the bytes of a command into its envelope.
func Seal(id RequestID, at int64, k Kind, body []byte) ([]byte, error) {
	return cbor.Marshal(Envelope{Version: Version, Kind: k, Request: id, At: at, Body: body})
}

// Decode reads an entry of the log. Nothing gets into the log but what this package has encoded, or [Open] has read
// before, so the form is not looked at again. The error has the code Newer when a later version wrote it.
func Decode(b []byte) (Envelope, Command, error) {
	var e Envelope
	if err := cbor.UnmarshalKept(b, &e); err != nil {
		return e, nil, directory.Errorf("read command", directory.Newer,
			"%v; a later version wrote it or the log is damaged: upgrade this server", err)
	}
	if e.Version != Version {
		return e, nil, directory.Errorf("read command", directory.Newer,
			"envelope of format %d, this version reads %d: upgrade this server", e.Version, Version)
	}
	c, err := open(e.Kind, e.Body, cbor.UnmarshalKept)
	return e, c, err
}

// Open reads the bytes of one command, as others have sent them.
func Open(k Kind, body []byte) (Command, error) { return open(k, body, cbor.Unmarshal) }

func open(k Kind, body []byte, read func(b []byte, v any) error) (Command, error) {
	known, ok := kinds[k]
	if !ok {
		return nil, directory.Errorf("read command", directory.Newer,
			"kind %d is not known to this version: upgrade this server", k)
	}
	if len(body) > MaxBytes {
		return nil, fmt.Errorf("read command: %d bytes, at most %d: %w", len(body), MaxBytes, cbor.ErrMalformed)
	}
	c := known.empty()
	if err := read(body, c); err != nil {
		return nil, directory.Errorf("read command", directory.Newer,
			"%v; a later version wrote it: upgrade this server", err)
	}
	return c, nil
}

// empty returns an empty command of the type T.
func empty[T any, P interface {
	*T
	Command
}]() Command {
	return P(new(T))
}

// kinds is what belongs to each kind: its name, and an empty command to read one into.
var kinds = map[Kind]struct {
	name  string
	empty func() Command
}{
	KindFound:           {"found", empty[Found]},
	KindPublish:         {"publish", empty[Publish]},
	KindPutAccount:      {"put account", empty[PutAccount]},
	KindRegisterAccount: {"register account", empty[RegisterAccount]},
	KindIssueToken:      {"issue token", empty[IssueToken]},
	KindEnrol:           {"enrol", empty[Enrol]},
	KindRevoke:          {"revoke", empty[Revoke]},
	KindAnnounce:        {"announce", empty[Announce]},
	KindReport:          {"report", empty[Report]},
	KindCutEdition:      {"cut edition", empty[CutEdition]},
	KindCosignEdition:   {"cosign edition", empty[CosignEdition]},
	// Members.
	KindAdmit:            {"admit server", empty[Admit]},
	KindDismiss:          {"dismiss server", empty[Dismiss]},
	KindSucceed:          {"draw up succession", empty[Succeed]},
	KindCosignSuccession: {"cosign succession", empty[CosignSuccession]},
	KindForget:           {"forget server", empty[Forget]},
	KindSetLevel:         {"set upgrade level", empty[SetLevel]},
	KindRotate:           {"rotate keys", empty[Rotate]},
	KindRelocate:         {"relocate server", empty[Relocate]},

	// The catalogue.
	KindWithdraw:   {"withdraw", empty[Withdraw]},
	KindReportOpen: {"report open dossiers", empty[ReportOpen]},

	KindReportFigures: {"report figures", empty[ReportFigures]},
	KindReportSought:  {"report words sought", empty[ReportSought]},

	// Mandates and pointers.
	KindGiveMandate:   {"give mandate", empty[GiveMandate]},
	KindChangeMandate: {"change mandate", empty[ChangeMandate]},
	KindPoint:         {"point", empty[Point]},

	// Offices and calendars.
	KindSetContact:      {"set contact", empty[SetContact]},
	KindChangeOffices:   {"change offices", empty[ChangeOffices]},
	KindReform:          {"reform", empty[Reform]},
	KindFollowReform:    {"follow reform", empty[FollowReform]},
	KindPublishCalendar: {"publish calendar", empty[PublishCalendar]},

	// Accounts.
	KindMakeAccount:   {"make account", empty[MakeAccount]},
	KindEditAccount:   {"edit account", empty[EditAccount]},
	KindSetPassword:   {"set password", empty[SetPassword]},
	KindChangeFactor:  {"change factor", empty[ChangeFactor]},
	KindChangeGrants:  {"change grants", empty[ChangeGrants]},
	KindDelegate:      {"delegate", empty[Delegate]},
	KindAddColleague:  {"add colleague", empty[AddColleague]},
	KindAppoint:       {"appoint", empty[Appoint]},
	KindEraseAccount:  {"erase account", empty[EraseAccount]},
	KindRestrictAgain: {"restrict again", empty[RestrictAgain]},
	KindEndSessions:   {"end sessions", empty[EndSessions]},
	KindCloseAccount:  {"close account", empty[CloseAccount]},
	KindIssueReset:    {"issue reset", empty[IssueReset]},
	KindMergeAccounts: {"merge accounts", empty[MergeAccounts]},
	KindAccountRules:  {"account rules", empty[AccountRules]},

	KindDemandVouchers: {"demand vouchers", empty[DemandVouchers]},

	// What is destroyed.
	KindFileDestruction: {"file destruction", empty[FileDestruction]},
	KindChangeDeposits:  {"change deposits", empty[ChangeDeposits]},
	KindUnpoint:         {"unpoint", empty[Unpoint]},

	KindRetire:    {"retire", empty[Retire]},
	KindStoreFile: {"store file", empty[StoreFile]},
	KindDeposit:   {"deposit", empty[Deposit]},

	// Stewards.
	KindPropose:       {"propose", empty[Propose]},
	KindApprove:       {"approve", empty[Approve]},
	KindReturn:        {"return proposal", empty[Return]},
	KindOperate:       {"operate", empty[Operate]},
	KindAdmitMachine:  {"admit machine", empty[AdmitMachine]},
	KindRevokeMachine: {"revoke machine", empty[RevokeMachine]},
	KindRecordTyped:   {"record typed commands", empty[RecordTyped]},

	// Proofs.
	KindProveIdentity: {"prove identity", empty[ProveIdentity]},
	KindChangeAccess:  {"change access", empty[ChangeAccess]},
	KindRecover:       {"recover account", empty[Recover]},
	KindIndexContacts: {"index contacts", empty[IndexContacts]},
	KindDeclare:       {"declare request", empty[Declare]},
	KindNoticeSent:    {"notice sent", empty[NoticeSent]},
	KindUndo:          {"undo recovery", empty[Undo]},

	// Keys.
	KindTakeKeys:    {"take new keys", empty[TakeKeys]},
	KindRevokeAgain: {"revoke again", empty[RevokeAgain]},
	KindVoidToken:   {"void token", empty[VoidToken]},
}

func (k Kind) String() string {
	if known, ok := kinds[k]; ok {
		return known.name
	}
	return fmt.Sprintf("kind %d", uint16(k))
}
