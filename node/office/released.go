package office

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/calendar"
	"motcua/node/dossier"
	"motcua/node/evidence"
	"motcua/node/figures"
	"motcua/node/form"
	"motcua/node/handover"
	"motcua/node/ledger"
	"motcua/node/letter"
	"motcua/node/lobby"
	"motcua/node/notify"
	"motcua/node/peer"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/proof"
	"motcua/node/regain"
	"motcua/node/report"
	"motcua/node/session"
	"motcua/node/sheet"
	"motcua/node/store"
	"motcua/node/till"
	"motcua/node/vietqr"
	"motcua/node/view"
	"motcua/replication"
)

// This file keeps the names of earlier releases for the programs that use them.
// It has aliases, then methods that forward to a service, then the views with the methods that fill them.

// Deprecated: use the types that these stand for.
type (
	Upload       = blob.Upload
	Asked        = figures.Query
	FigureLine   = figures.Line
	Figures      = figures.Table
	OfficeLine   = figures.OfficeLine
	Closure      = handover.Closure
	Bucket       = ledger.Bucket
	SentReply    = ledger.SentReply
	Hall         = lobby.Hall
	HallAct      = lobby.HallAct
	Telling      = notify.ChannelState
	ToldView     = notify.ToldView
	Answer       = peer.Answer
	Behalf       = peer.Behalf
	Complaint    = peer.Complaint
	FileHead     = peer.File
	FileInfo     = peer.File
	Grade        = peer.Grade
	Holding      = peer.Holding
	Kept         = peer.Kept
	Opinion      = peer.Opinion
	Peers        = peer.Peers
	Question     = peer.Question
	QuestionKind = peer.QuestionKind
	SignedBehalf = peer.SignedBehalf
	Contact      = people.Contact
	Doors        = people.Doors
	FactorView   = people.FactorView
	From         = people.Origin
	NotMine      = people.NotMine
	Passwords    = people.Passwords
	Registration = people.Registration
	SignInView   = people.SignInView
	Citizen      = premises.Citizen
	Directory    = premises.Directory
	Province     = proof.Province
	Witness      = proof.Witness
	Move         = sheet.Move
	Ref          = sheet.Ref
	Sheet        = sheet.Sheet
	SheetAsk     = sheet.Ask
	SheetEvent   = sheet.Event
	SheetFile    = sheet.File
	SheetStep    = sheet.Step
	StepState    = sheet.StepState
	AccountSet   = till.AccountSet
	Giro         = till.Giro
	Taking       = till.Taking
	ChildView    = view.Child
	Filter       = view.Filter
	Freshness    = view.Freshness
	Group        = view.Group
	Line         = view.Line
	Mine         = view.Track
	Page         = view.Page
	Sending      = view.Sending
	Source       = view.Source
	Strip        = view.Strip
	TodayView    = view.Today
	TrackView    = view.Track
	Trouble      = view.Trouble
)

// Deprecated: use the constants that these stand for.
const (
	MaxFigureDays  = figures.MaxDays
	BucketArrived  = ledger.BucketArrived
	BucketAsked    = ledger.BucketAsked
	BucketEnded    = ledger.BucketEnded
	BucketNew      = ledger.BucketNew
	BucketNone     = ledger.BucketNone
	BucketReturn   = ledger.BucketReturn
	BucketWait     = ledger.BucketWait
	BucketWork     = ledger.BucketWork
	AskAnew        = peer.AskAnew
	AskChain       = peer.AskChain
	AskEvidence    = peer.AskEvidence
	AskFile        = peer.AskFile
	AskHeld        = peer.AskHeld
	AskLine        = peer.AskLine
	AskRate        = peer.AskRate
	AskSealed      = peer.AskSealed
	AskSheet       = peer.AskSheet
	AskTrack       = peer.AskTrack
	Dissatisfied   = peer.Dissatisfied
	MaxAnswer      = peer.MaxAnswer
	MaxQuestion    = peer.MaxQuestion
	Protocol       = peer.Protocol
	Satisfied      = peer.Satisfied
	TooLate        = peer.TooLate
	TooManyVisits  = peer.TooManyVisits
	Unkind         = peer.Unkind
	UnlistedMoney  = peer.UnlistedMoney
	UnlistedPapers = peer.UnlistedPapers
	VerySatisfied  = peer.VerySatisfied
	AccountFresh   = people.AccountFresh
	FormGrace      = people.FormGrace
	SignFresh      = people.SignFresh
	StepAhead      = sheet.StepAhead
	StepCurrent    = sheet.StepCurrent
	StepDone       = sheet.StepDone
	StepSent       = sheet.StepSent
	StepSkipped    = sheet.StepSkipped
	MaxTakingDays  = till.MaxTakingDays
	FromCopy       = view.FromCopy
	FromDirectory  = view.FromDirectory
	FromHolder     = view.FromHolder
)

// Deprecated: packages peer, handover and people apply these values themselves.
const (
	BehalfLabel   = "motcua behalf v1"
	MaxHandedOver = 500
	ResetLife     = 24 * time.Hour
)

// Deprecated: use the errors of package people.
var (
	ErrClosed    = people.ErrClosed
	ErrNoRole    = people.ErrNoRole
	ErrOtherDoor = people.ErrOtherDoor
	ErrPassword  = people.ErrPassword
)

// Deprecated: use [ledger.Buckets].
func Buckets() []Bucket { return ledger.Buckets() }

// Deprecated: use [regain.MarkRestored].
func MarkRestored(t *store.Tx, now time.Time) error { return regain.MarkRestored(t, now) }

// Deprecated: use [people.SignInID].
func SignInID(s session.Session) string { return people.SignInID(s) }

// Deprecated: use [view.Slot].
func Slot(i int, w dossier.Want) string { return view.Slot(i, w) }

// Deprecated: use Office.Acts.Accept.
func (o *Office) Accept(ctx context.Context, actor directory.Account, code, token string) (string, error) {
	return o.Acts.Accept(ctx, actor, code, token)
}

// Deprecated: use Office.Acts.Ask.
func (o *Office) Ask(
	ctx context.Context, actor directory.Account, chain digest.Digest, in Demand, token string,
) error {
	return o.Acts.Ask(ctx, actor, chain, in, token)
}

// Deprecated: use Office.Acts.Charge.
func (o *Office) Charge(
	ctx context.Context, actor directory.Account, chain digest.Digest, items []dossier.Charge, reason, token string,
) error {
	return o.Acts.Charge(ctx, actor, chain, items, reason, token)
}

// Deprecated: use Office.Acts.Decide.
func (o *Office) Decide(
	ctx context.Context, actor directory.Account, chain digest.Digest, outcome dossier.Outcome, reason string,
	result *Upload, token string,
) error {
	return o.Acts.Decide(ctx, actor, chain, outcome, reason, result, token)
}

// Deprecated: use Office.Acts.Extend.
func (o *Office) Extend(
	ctx context.Context, actor directory.Account, chain digest.Digest, to directory.Date, reason, token string,
) error {
	return o.Acts.Extend(ctx, actor, chain, to, reason, token)
}

// Deprecated: use Office.Acts.FinishStep.
func (o *Office) FinishStep(
	ctx context.Context, actor directory.Account, chain digest.Digest, note, token string,
) error {
	return o.Acts.FinishStep(ctx, actor, chain, note, token)
}

// Deprecated: use Office.Acts.Forward.
func (o *Office) Forward(ctx context.Context, actor directory.Account, chain digest.Digest, note, token string) error {
	return o.Acts.Forward(ctx, actor, chain, note, token)
}

// Deprecated: use Office.Acts.NextDay.
func (o *Office) NextDay(working int) directory.Date { return o.Acts.NextDay(working) }

// Deprecated: use Office.Acts.Pay.
func (o *Office) Pay(
	ctx context.Context, actor directory.Account, chain digest.Digest, in dossier.Paid, token string,
) error {
	return o.Acts.Pay(ctx, actor, chain, in, token)
}

// Deprecated: use Office.Acts.Receive.
func (o *Office) Receive(ctx context.Context, actor directory.Account, child digest.Digest, token string) error {
	return o.Acts.Receive(ctx, actor, child, token)
}

// Deprecated: use Office.Acts.Refund.
func (o *Office) Refund(
	ctx context.Context, actor directory.Account, chain, payment digest.Digest, reason, token string,
) error {
	return o.Acts.Refund(ctx, actor, chain, payment, reason, token)
}

// Deprecated: use Office.Acts.Refuse.
func (o *Office) Refuse(ctx context.Context, actor directory.Account, code, reason, token string) error {
	return o.Acts.Refuse(ctx, actor, code, reason, token)
}

// Deprecated: use Office.Acts.Report.
func (o *Office) Report(ctx context.Context, actor directory.Account, chain digest.Digest, note, token string) error {
	return o.Acts.Report(ctx, actor, chain, note, token)
}

// Deprecated: use Office.Acts.Return.
func (o *Office) Return(
	ctx context.Context, actor directory.Account, chain digest.Digest, method, token string,
) error {
	return o.Acts.Return(ctx, actor, chain, method, token)
}

// Deprecated: use Office.Acts.ReturnUnpaid.
func (o *Office) ReturnUnpaid(
	ctx context.Context, actor directory.Account, chain digest.Digest, method, reason, token string,
) error {
	return o.Acts.ReturnUnpaid(ctx, actor, chain, method, reason, token)
}

// Deprecated: use Office.Acts.SendBack.
func (o *Office) SendBack(
	ctx context.Context, actor directory.Account, chain digest.Digest, wants []dossier.Want, note, token string,
) error {
	return o.Acts.SendBack(ctx, actor, chain, wants, note, token)
}

// Deprecated: use Office.Acts.Stop.
func (o *Office) Stop(
	ctx context.Context, actor directory.Account, chain digest.Digest, cause dossier.Cause, reason, token string,
) error {
	return o.Acts.Stop(ctx, actor, chain, cause, reason, token)
}

// Brought is a paper that an applicant brings. See [Slot] for its slot.
//
// Deprecated: use [blob.Upload], whose Field is the slot.
type Brought struct {
	Slot string
	Upload
}

// Deprecated: use Office.Acts.Complete.
func (o *Office) Complete(
	ctx context.Context, actor directory.Account, chain digest.Digest, answers url.Values,
	papers func() (*Brought, error), token string,
) error {
	return o.Acts.Complete(ctx, actor, chain, answers, func() (*blob.Upload, error) {
		b, err := papers()
		if err != nil || b == nil {
			return nil, err
		}
		return &blob.Upload{Name: b.Name, Body: b.Body, Field: b.Slot}, nil
	}, token)
}

// Deprecated: use Office.Drafts.Attach.
func (o *Office) Attach(ctx context.Context, c Citizen, id, requirement string, u Upload) error {
	return o.Drafts.Attach(ctx, c, id, requirement, u)
}

// Deprecated: use Office.Drafts.Delete.
func (o *Office) DeleteDraft(ctx context.Context, c Citizen, id string) error {
	return o.Drafts.Delete(ctx, c, id)
}

// Deprecated: use Office.Drafts.Detach.
func (o *Office) Detach(ctx context.Context, c Citizen, id string, blob digest.Digest) error {
	return o.Drafts.Detach(ctx, c, id, blob)
}

// Deprecated: use Office.Drafts.File.
func (o *Office) DraftFile(
	ctx context.Context, c Citizen, id string, blob digest.Digest,
) (FileInfo, io.ReadCloser, error) {
	return o.Drafts.File(ctx, c, id, blob)
}

// Deprecated: use Office.Drafts.InCharge.
func (o *Office) InCharge(p directory.Procedure, code directory.OfficeCode) bool {
	return o.Drafts.InCharge(p, code)
}

// Deprecated: use Office.Drafts.LostReply.
func (o *Office) LostReply(c Citizen, chain digest.Digest) (SentReply, bool, error) {
	return o.Drafts.LostReply(c, chain)
}

// Deprecated: use Office.Drafts.Replied.
func (o *Office) Replied(c Citizen, ask digest.Digest) (bool, error) {
	return o.Drafts.Replied(c, ask)
}

// Deprecated: use Office.Drafts.SaveAnswers.
func (o *Office) SaveAnswers(
	ctx context.Context, c Citizen, id string, values url.Values,
) (problems []form.Problem, err error) {
	return o.Drafts.SaveAnswers(ctx, c, id, values)
}

// Deprecated: use Office.Drafts.Start.
func (o *Office) StartDraft(
	ctx context.Context, c Citizen, procedure string, office directory.OfficeCode,
) (string, error) {
	return o.Drafts.Start(ctx, c, procedure, office)
}

// Deprecated: use Office.Drafts.StartReply.
func (o *Office) StartReply(ctx context.Context, c Citizen, code string) (string, error) {
	return o.Drafts.StartReply(ctx, c, code)
}

// Deprecated: use Office.Drafts.Submit.
func (o *Office) Submit(ctx context.Context, c Citizen, id, lang string) (string, error) {
	return o.Drafts.Submit(ctx, c, id, lang)
}

// Deprecated: use Office.Drafts.Submitted.
func (o *Office) Submitted(c Citizen, id string) (code string, reply, ok bool, err error) {
	return o.Drafts.Submitted(c, id)
}

// Deprecated: use Office.Drafts.Withdraw.
func (o *Office) Withdraw(ctx context.Context, c Citizen, code, reason, token string) error {
	return o.Drafts.Withdraw(ctx, c, code, reason, token)
}

// Deprecated: use Office.Ratings.Opinions.
func (o *Office) Opinions(actor directory.Account, from, to directory.Date) (out []Rated, err error) {
	return o.Ratings.Opinions(actor, from, to)
}

// Deprecated: use Office.Ratings.Rate.
func (o *Office) Rate(ctx context.Context, code, lastFour string, v Opinion) error {
	return o.Ratings.Rate(ctx, code, lastFour, v)
}

// Deprecated: use Office.Post.KeepSending.
func (o *Office) KeepSending(ctx context.Context, actor directory.Account, parcel digest.Digest) error {
	return o.Post.KeepSending(ctx, actor, parcel)
}

// Deprecated: use Office.Post.Outbox.
func (o *Office) Outbox() Outbox { return o.Post.Outbox() }

// Deprecated: use Office.Post.Retry.
func (o *Office) Retry(ctx context.Context, actor directory.Account, to directory.OfficeCode) error {
	return o.Post.Retry(ctx, actor, to)
}

// Deprecated: use Office.Post.RetryAll.
func (o *Office) RetryAll(ctx context.Context, to directory.OfficeCode) error {
	return o.Post.RetryAll(ctx, to)
}

// Deprecated: use Office.Arrivals.Inbox.
func (o *Office) Inbox() Inbox { return o.Arrivals.Inbox() }

// Deprecated: use Office.Answers.Serve.
func (o *Office) Serve(ctx context.Context, from replication.Name, q Question) (Answer, io.ReadCloser) {
	return o.Answers.Serve(ctx, from, q)
}

// Deprecated: use Office.Accounts.Account.
func (o *Office) Account(ctx context.Context, id directory.AccountID) (a directory.Account, err error) {
	return o.Accounts.Account(ctx, id)
}

// Deprecated: use Office.Accounts.AddFactor.
func (o *Office) AddFactor(
	ctx context.Context, actor directory.Account, f directory.Factor, step int64,
) (codes []string, err error) {
	return o.Accounts.AddFactor(ctx, actor, f, step)
}

// Deprecated: use Office.Accounts.Authenticate.
func (o *Office) Authenticate(ctx context.Context, login, password string, staff bool) (directory.Account, error) {
	return o.Accounts.Authenticate(ctx, login, password, staff)
}

// Deprecated: use Office.Accounts.AuthenticateFrom.
func (o *Office) AuthenticateFrom(
	ctx context.Context, login, password string, staff bool, from client.Device,
) (directory.Account, error) {
	return o.Accounts.AuthenticateFrom(ctx, login, password, staff, from)
}

// Deprecated: use Office.Accounts.ChangePassword.
func (o *Office) ChangePassword(ctx context.Context, actor directory.Account, present, next string) error {
	return o.Accounts.ChangePassword(ctx, actor, present, next)
}

// Deprecated: use Office.Accounts.ChooseLogin.
func (o *Office) ChooseLogin(ctx context.Context, actor directory.Account, login string) error {
	return o.Accounts.ChooseLogin(ctx, actor, login)
}

// Deprecated: use Office.Accounts.Conflicted.
func (o *Office) Conflicted(ctx context.Context, id directory.AccountID) (refused bool) {
	return o.Accounts.Conflicted(ctx, id)
}

// Deprecated: use Office.Accounts.EditSelf.
func (o *Office) EditSelf(ctx context.Context, actor directory.Account, in Contact) error {
	return o.Accounts.EditSelf(ctx, actor, in)
}

// Deprecated: use Office.Accounts.History.
func (o *Office) History(ctx context.Context, actor directory.Account) (out []directory.Change, err error) {
	return o.Accounts.History(ctx, actor)
}

// Deprecated: use Office.Accounts.MustAddFactor.
func (o *Office) MustAddFactor(a directory.Account) bool { return o.Accounts.MustAddFactor(a) }

// Deprecated: use Office.Accounts.NeedsFactor.
func (o *Office) NeedsFactor(a directory.Account) (from directory.Date) {
	return o.Accounts.NeedsFactor(a)
}

// Deprecated: use Office.Accounts.NewRecovery.
func (o *Office) NewRecovery(ctx context.Context, actor directory.Account) ([]string, error) {
	return o.Accounts.NewRecovery(ctx, actor)
}

// Deprecated: use Office.Accounts.Register.
func (o *Office) Register(ctx context.Context, in Registration) (a directory.Account, provisional bool, err error) {
	return o.Accounts.Register(ctx, in)
}

// Deprecated: use Office.Accounts.RemoveFactor.
func (o *Office) RemoveFactor(ctx context.Context, actor directory.Account, factor string) error {
	return o.Accounts.RemoveFactor(ctx, actor, factor)
}

// Deprecated: use Office.Accounts.ResetPassword.
func (o *Office) ResetPassword(ctx context.Context, login string, from client.Device, code, next string) error {
	return o.Accounts.ResetPassword(ctx, login, from, code, next)
}

// Deprecated: use Office.SignIns.End.
func (o *Office) EndSignIn(ctx context.Context, id directory.AccountID, which string) error {
	return o.SignIns.End(ctx, id, which)
}

// Deprecated: use Office.SignIns.EndAll.
func (o *Office) EndSignIns(ctx context.Context, id directory.AccountID) error {
	return o.SignIns.EndAll(ctx, id)
}

// Deprecated: use Office.SignIns.Factors.
func (o *Office) Factors(a directory.Account) (out []FactorView, left int, err error) {
	return o.SignIns.Factors(a)
}

// Deprecated: use Office.SignIns.Over.
func (o *Office) Over(a directory.Account, s session.Session) bool { return o.SignIns.Over(a, s) }

// Deprecated: use Office.SignIns.ShowCode.
func (o *Office) ShowCode(ctx context.Context, a directory.Account, code string) (bool, error) {
	return o.SignIns.ShowCode(ctx, a, code)
}

// Deprecated: use Office.SignIns.ShowKey.
func (o *Office) ShowKey(ctx context.Context, a directory.Account, factor string, count uint32) (bool, error) {
	return o.SignIns.ShowKey(ctx, a, factor, count)
}

// Deprecated: use Office.SignIns.ShowRecovery.
func (o *Office) ShowRecovery(ctx context.Context, a directory.Account, code string) (bool, error) {
	return o.SignIns.ShowRecovery(ctx, a, code)
}

// Deprecated: use Office.SignIns.SignedIn.
func (o *Office) SignedIn(ctx context.Context, s session.Session, from From) error {
	return o.SignIns.SignedIn(ctx, people.NewSessions(&o.Accounts).Account(s), s, from)
}

// Deprecated: use Office.Staff.Colleagues.
func (o *Office) Colleagues(a directory.Account) (out []directory.Account, err error) {
	return o.Staff.Colleagues(a)
}

// Deprecated: use Office.Staff.Delegable.
func (o *Office) Delegable(actor directory.AccountID, from directory.Account) []directory.Grant {
	return o.Staff.Delegable(actor, from)
}

// Deprecated: use Office.Staff.Delegate.
func (o *Office) Delegate(ctx context.Context, actor directory.Account, d directory.Delegation) error {
	return o.Staff.Delegate(ctx, actor, d)
}

// Deprecated: use Office.Staff.EndDelegation.
func (o *Office) EndDelegation(
	ctx context.Context, actor directory.Account, from directory.AccountID, delegation, reason string,
) error {
	return o.Staff.EndDelegation(ctx, actor, from, delegation, reason)
}

// Deprecated: use Office.Staff.Grant.
func (o *Office) Grant(
	ctx context.Context, actor directory.Account, id directory.AccountID, add, remove []directory.Grant,
	reason string,
) error {
	return o.Staff.Grant(ctx, actor, id, add, remove, reason)
}

// Deprecated: use Office.Staff.Member.
func (o *Office) Member(actor directory.Account, id directory.AccountID) (directory.Account, error) {
	return o.Staff.Member(actor, id)
}

// Deprecated: use Office.Staff.NameOf.
func (o *Office) NameOf(id directory.AccountID) string { return o.Staff.NameOf(id) }

// Deprecated: use Office.Staff.OwnGrants.
func (o *Office) OwnGrants(a directory.Account) (out []directory.Grant) {
	return o.Staff.OwnGrants(a)
}

// Deprecated: use Office.Staff.SetDisabled.
func (o *Office) SetDisabled(
	ctx context.Context, actor directory.Account, id directory.AccountID, disable bool, reason string,
) error {
	return o.Staff.SetDisabled(ctx, actor, id, disable, reason)
}

// Deprecated: use Office.Staff.IssueReset.
func (o *Office) IssueReset(
	ctx context.Context, actor directory.Account, id directory.AccountID, login string,
) (code string, until time.Time, err error) {
	reset, err := o.Staff.IssueReset(ctx, actor, id, login)
	return reset.Code, reset.Until, err
}

// Deprecated: use Office.Rights.IsAdmin.
func (o *Office) IsAdmin(a directory.Account) bool { return o.Rights.IsAdmin(a) }

// Deprecated: use Office.Rights.Leads.
func (o *Office) Leads(a directory.Account) bool { return o.Rights.Leads(a) }

// Deprecated: use Office.Rights.Sees.
func (o *Office) Sees(a directory.Account, p directory.Procedure) bool {
	return o.Rights.Sees(a, p)
}

// Deprecated: use Office.Rights.Unlimited.
func (o *Office) SeesOnlyOwn(a directory.Account) bool { return o.Rights.Unlimited(a) }

// Deprecated: use Office.Till.FeeAccount.
func (o *Office) FeeAccount() (v AccountSet, ok bool, err error) { return o.Till.FeeAccount() }

// Deprecated: use Office.Till.FeeAccounts.
func (o *Office) FeeAccounts() (all []AccountSet, doubtful bool, err error) {
	return o.Till.FeeAccounts()
}

// Deprecated: use Office.Till.SetFeeAccount.
func (o *Office) SetFeeAccount(ctx context.Context, actor directory.Account, a vietqr.Account) error {
	return o.Till.SetFeeAccount(ctx, actor, a)
}

// Deprecated: use Office.Till.Takings.
func (o *Office) Takings(actor directory.Account, from, to directory.Date) (out []Taking, whole bool, err error) {
	return o.Till.Takings(actor, from, to)
}

// Deprecated: use Office.Lobby.ActInHall.
func (o *Office) ActInHall(ctx context.Context, actor directory.Account, act HallAct, token string) error {
	return o.Lobby.ActInHall(ctx, actor, act, token)
}

// Deprecated: use Office.Lobby.CloseKiosks.
func (o *Office) CloseKiosks(ctx context.Context, actor directory.Account) error {
	return o.Lobby.CloseKiosks(ctx, actor)
}

// Deprecated: use Office.Lobby.Hall.
func (o *Office) Hall() (h Hall, err error) { return o.Lobby.Hall() }

// Deprecated: use Office.Lobby.Kiosk.
func (o *Office) Kiosk(key string) (ok bool, err error) { return o.Lobby.Kiosk(key) }

// Deprecated: use Office.Lobby.OpenKiosk.
func (o *Office) OpenKiosk(ctx context.Context, actor directory.Account) (key string, err error) {
	return o.Lobby.OpenKiosk(ctx, actor)
}

// Deprecated: use Office.Lobby.SetHallLines.
func (o *Office) SetHallLines(ctx context.Context, actor directory.Account, names []string) error {
	return o.Lobby.SetHallLines(ctx, actor, names)
}

// Deprecated: use Office.Lobby.TakeNumber.
func (o *Office) TakeNumber(ctx context.Context, line uint8, priority bool, token string) (name string, err error) {
	return o.Lobby.TakeNumber(ctx, line, priority, token)
}

// Deprecated: use Office.Notifier.Wake.
func (o *Office) TellNow() { o.Notifier.Wake() }

// Deprecated: use Office.Notifier.Channels.
func (o *Office) Telling() (out []Telling, err error) { return o.Notifier.Channels() }

// Deprecated: use Office.Lists.List.
func (o *Office) List(ctx context.Context, actor directory.Account, f Filter) (p Page, err error) {
	return o.Lists.List(ctx, actor, f)
}

// Deprecated: use Office.Lists.Untold.
func (o *Office) Untold(actor directory.Account) (out []Line, err error) {
	return o.Lists.Untold(actor)
}

// Deprecated: use Office.Sendings.Strip.
func (o *Office) Strip() (Strip, error) { return o.Sendings.Strip() }

// Deprecated: use Office.Sendings.Unsettled.
func (o *Office) Unsettled() (out []Sending, bad []Trouble, err error) {
	return o.Sendings.Unsettled()
}

// Deprecated: use Office.Desk.File.
func (o *Office) OfficeFile(
	ctx context.Context, actor directory.Account, chain, blob digest.Digest,
) (FileInfo, io.ReadCloser, error) {
	return o.Desk.File(ctx, actor, chain, blob)
}

// Deprecated: use Office.Portal.File.
func (o *Office) File(
	ctx context.Context, c Citizen, code string, blob digest.Digest,
) (FileInfo, io.ReadCloser, error) {
	return o.Portal.File(ctx, c, code, blob)
}

// Deprecated: use Office.Portal.MyDossiers.
func (o *Office) MyDossiers(ctx context.Context, c Citizen) (out []Mine, complete bool, err error) {
	return o.Portal.MyDossiers(ctx, c)
}

// Deprecated: use Office.Portal.Track.
func (o *Office) Track(ctx context.Context, code, lastFour string) (TrackView, error) {
	return o.Portal.Track(ctx, code, lastFour)
}

// Deprecated: use Office.Prover.ClockAhead.
func (o *Office) Ahead() *time.Duration { return o.Prover.ClockAhead() }

// Deprecated: use Office.Prover.CheckEvidence.
func (o *Office) CheckEvidence(ctx context.Context, b []byte) (r evidence.Report, err error) {
	return o.Prover.CheckEvidence(ctx, b)
}

// Deprecated: use Office.Prover.Evidence.
func (o *Office) Evidence(
	ctx context.Context, actor directory.Account, chain digest.Digest,
) (FileInfo, io.ReadCloser, error) {
	return o.Prover.Evidence(ctx, actor, chain)
}

// Deprecated: use Office.Prover.MyEvidence.
func (o *Office) MyEvidence(ctx context.Context, c Citizen, code string) (FileInfo, io.ReadCloser, error) {
	return o.Prover.MyEvidence(ctx, c, code)
}

// Deprecated: use Office.Figures.Beneath.
func (o *Office) Beneath(
	ctx context.Context, actor directory.Account, t report.Term,
) (out []OfficeLine, asOf time.Time, err error) {
	return o.Figures.Beneath(ctx, actor, t)
}

// Deprecated: use Office.Figures.MaySee.
func (o *Office) SeesFigures(actor directory.Account) bool { return o.Figures.MaySee(actor) }

// Deprecated: use Office.Regainer.PutBack.
func (o *Office) PutBack(ctx context.Context, until time.Time) error {
	return o.Regainer.PutBack(ctx, until)
}

// Deprecated: use Office.Giver.Closure.
func (o *Office) Closure() (c Closure, closes bool, err error) { return o.Giver.Closure() }

// Deprecated: use Office.Giver.Give.
func (o *Office) HandOver(
	ctx context.Context, actor directory.Account, to directory.OfficeCode, codes []string,
) error {
	return o.Giver.Give(ctx, actor, to, codes)
}

// Deprecated: use Office.Giver.GiveHere.
func (o *Office) HandOverHere(ctx context.Context, to directory.OfficeCode, codes []string) error {
	return o.Giver.GiveHere(ctx, to, codes)
}

// Deprecated: use Office.Giver.Order.
func (o *Office) OrderHandOver(ctx context.Context, actor directory.Account, to directory.OfficeCode) error {
	return o.Giver.Order(ctx, actor, to)
}

// Deprecated: use Office.Giver.OrderHere.
func (o *Office) OrderHandOverHere(ctx context.Context, to directory.OfficeCode) error {
	return o.Giver.OrderHere(ctx, to)
}

// Deprecated: use Office.Taker.TookOver.
func (o *Office) TookOver() bool { return o.Taker.TookOver() }

// Deprecated: use Office.Reach.Heard.
func (o *Office) Heard() { o.Reach.Heard() }

// Deprecated: use Office.Reach.SetRecovery.
func (o *Office) Recovered(epoch uint64) { o.Reach.SetRecovery(epoch) }

// Deprecated: use [view.Dossier].
type DossierView struct {
	Freshness
	Chain, Root            digest.Digest
	IsChild                bool
	Code, Alias            string
	Status                 dossier.Status
	Procedure              directory.Procedure
	Office, Holder, Portal Ref
	Applicant              dossier.Applicant
	Answers                []byte

	Submitted, Accepted, Due, Decided, Returned time.Time

	Explanation     calendar.Explanation
	Moves           []Move
	Ask             AskView
	Cause           dossier.Cause
	Bill            *dossier.Bill
	Giro            *Giro
	FeeHelp         Ref
	Outcome         dossier.Outcome
	Reason          string
	Papers, Results []FileView
	Steps           []StepView
	History         []EventView
	Looks           []LookView

	Allowed  []dossier.Action
	Next     *StepView
	Forward  Ref
	Sending  []Sending
	Children []ChildView
	Forks    int
	Wished   []dossier.Want
	SentBack bool
	Told     []ToldView
	EndedAt  Ref

	withdrawable bool
}

// Withdrawable tells whether the applicant may withdraw the dossier.
func (v DossierView) Withdrawable() bool { return v.withdrawable }

func dossierView(d view.Dossier, err error) (DossierView, error) {
	v := DossierView{
		Freshness: d.Freshness, Chain: d.Chain, Root: d.Root, IsChild: d.IsChild, Code: d.Code, Alias: d.Alias,
		Status: d.Status, Procedure: d.Procedure, Office: d.Office, Holder: d.Holder, Portal: d.Portal,
		Applicant: d.Applicant, Answers: d.Answers, Submitted: d.Submitted.Time(), Accepted: d.Accepted.Time(),
		Due: d.Due.Time(), Decided: d.Decided.Time(), Returned: d.Returned.Time(), Explanation: d.Explanation,
		Moves: d.Moves, Ask: askView(d.Ask), Cause: d.Cause, Bill: d.Bill, Giro: d.Giro, FeeHelp: d.FeeHelp,
		Outcome: d.Outcome, Reason: d.Reason, Papers: views(d.Papers, fileView), Results: views(d.Results, fileView),
		Steps: views(d.Steps, stepView), History: views(d.History, eventView), Looks: views(d.Looks, lookView),
		Allowed: d.Allowed, Forward: d.Forward, Sending: d.Sending, Children: d.Children, Forks: d.Forks,
		Wished: d.Wished, SentBack: d.SentBack, Told: d.Told, EndedAt: d.EndedAt, withdrawable: d.Withdrawable(),
	}
	if d.Next != nil {
		v.Next = new(stepView(*d.Next))
	}
	return v, err
}

// views converts each element of a list.
func views[T, V any](list []T, convert func(T) V) (out []V) {
	for _, element := range list {
		out = append(out, convert(element))
	}
	return out
}

// Deprecated: use Office.Desk.Dossier.
func (o *Office) Dossier(ctx context.Context, actor directory.Account, chain digest.Digest) (DossierView, error) {
	return dossierView(o.Desk.Dossier(ctx, actor, chain))
}

// Deprecated: use Office.Desk.Submission.
func (o *Office) Submission(ctx context.Context, actor directory.Account, code string) (DossierView, error) {
	return dossierView(o.Desk.Submission(ctx, actor, code))
}

// Deprecated: use Office.Portal.MyDossier.
func (o *Office) MyDossier(ctx context.Context, c Citizen, code string) (DossierView, error) {
	return dossierView(o.Portal.MyDossier(ctx, c, code))
}

// Deprecated: use [sheet.Ask].
type AskView struct {
	ID           digest.Digest
	Since, Until time.Time
	Wants        []dossier.Want
	Note         string
}

func askView(a sheet.Ask) AskView {
	return AskView{ID: a.ID, Since: a.Since.Time(), Until: a.Until.Time(), Wants: a.Wants, Note: a.Note}
}

// Deprecated: use [sheet.File].
type FileView struct {
	Blob            digest.Digest
	Name, MediaType string
	Size            int64
	Requirement     string
	Here            bool
	Added           time.Time
}

func fileView(f sheet.File) FileView {
	return FileView{
		Blob: f.Blob, Name: f.Name, MediaType: f.MediaType, Size: f.Size, Requirement: f.Requirement, Here: f.Here,
		Added: f.Added.Time(),
	}
}

// Deprecated: use [sheet.Step].
type StepView struct {
	Step          directory.Step
	Office        Ref
	State         StepState
	At            time.Time
	By, For, Note string
}

func stepView(s sheet.Step) StepView {
	return StepView{
		Step: s.Step, Office: s.Office, State: s.State, At: s.At.Time(), By: s.By, For: s.For, Note: s.Note,
	}
}

// Deprecated: use [sheet.Event].
type EventView struct {
	At            time.Time
	Office        Ref
	Actor, Role   string
	Kind          act.Kind
	Step          directory.Text
	Note          string
	Outcome       dossier.Outcome
	To            Ref
	Due           time.Time
	Method        string
	Child         bool
	Wants         []dossier.Want
	Cause         dossier.Cause
	For, Decision string
	Amount        uint64
	Receipt       string
}

func eventView(e sheet.Event) EventView {
	return EventView{
		At: e.At.Time(), Office: e.Office, Actor: e.Actor, Role: e.Role, Kind: e.Kind, Step: e.Step, Note: e.Note,
		Outcome: e.Outcome, To: e.To, Due: e.Due.Time(), Method: e.Method, Child: e.Child, Wants: e.Wants,
		Cause: e.Cause, For: e.For, Decision: e.Decision, Amount: e.Amount, Receipt: e.Receipt,
	}
}

// Deprecated: use [view.Look].
type LookView struct {
	At                  time.Time
	Office              Ref
	Name, Role, Purpose string
	SignedIn            Ref
}

func lookView(l view.Look) LookView {
	return LookView{
		At: premises.Millis(l.At), Office: l.ShownBy, Name: l.Name, Role: l.Role, Purpose: l.Purpose,
		SignedIn: l.SignedInAt,
	}
}

// Deprecated: use [view.Draft].
type DraftView struct {
	ID          string
	Procedure   directory.Procedure
	Office      Ref
	Answers     []byte
	FormDone    bool
	Papers      []FileView
	Missing     []directory.Requirement
	Updated     time.Time
	Ask         AskView
	Code        string
	Changed     bool
	IfToday     time.Time
	Explanation calendar.Explanation
}

// Deprecated: use Office.Drafts.View.
func (o *Office) Draft(ctx context.Context, c Citizen, id string) (DraftView, error) {
	d, err := o.Drafts.View(ctx, c, id)
	return DraftView{
		ID: d.ID, Procedure: d.Procedure, Office: d.Office, Answers: d.Answers, FormDone: d.FormDone,
		Papers: views(d.Papers, fileView), Missing: d.Missing, Updated: d.Updated, Ask: askView(d.Ask), Code: d.Code,
		Changed: d.Changed, IfToday: d.IfToday, Explanation: d.Explanation,
	}, err
}

// Deprecated: use [view.Receipt].
type ReceiptView struct {
	Code, DossierCode string
	Status            dossier.Status
	Reason            string
	Procedure         directory.Procedure
	Office, Portal    Ref
	At                time.Time
	Applicant         dossier.Applicant
	Papers            []FileView
	Delivered         bool
	Due               time.Time
	Explanation       calendar.Explanation
	Digest            digest.Digest
}

// Deprecated: use Office.Portal.Receipt.
func (o *Office) Receipt(ctx context.Context, c Citizen, code string) (ReceiptView, error) {
	r, err := o.Portal.Receipt(ctx, c, code)
	return ReceiptView{
		Code: r.Alias, DossierCode: r.Code, Status: r.Status, Reason: r.Reason, Procedure: r.Procedure,
		Office: r.Office, Portal: r.Portal, At: r.Submitted.Time(), Applicant: r.Applicant,
		Papers: views(r.Papers, fileView), Delivered: r.Delivered, Due: r.Due.Time(), Explanation: r.Explanation,
		Digest: r.Digest,
	}, err
}

// Deprecated: use [view.Slip].
type SlipView struct {
	Code, Alias   string
	Office        directory.Office
	OfficeName    directory.Text
	Procedure     directory.Procedure
	Applicant     dossier.Applicant
	Papers        []FileView
	Received, Due time.Time
	Explanation   calendar.Explanation
	Officer       string
	Event         digest.Digest
	Bill          *dossier.Bill
	Giro          *Giro
}

// Deprecated: use Office.Desk.Slip.
func (o *Office) Slip(ctx context.Context, actor directory.Account, code string) (SlipView, error) {
	s, err := o.Desk.Slip(ctx, actor, code)
	if err != nil {
		return SlipView{}, err
	}
	_, state, err := o.Ledger.ChainHere(s.Chain)
	office, _ := o.Directory.Office(s.Office.Code)
	return SlipView{
		Code: s.Code, Alias: state.Submission.Code, Office: office,
		OfficeName: o.Ref(string(s.Office.Code), directory.DateOf(s.Received)).Name, Procedure: s.Procedure,
		Applicant: s.Applicant, Papers: views(s.Papers, fileView), Received: s.Received, Due: s.Due,
		Explanation: s.Explanation, Officer: s.Officer, Event: s.Event, Bill: s.Bill, Giro: s.Giro,
	}, err
}

// Deprecated: use [letter.Letter].
type LetterView struct {
	Kind       act.Kind
	Code       string
	Accepted   bool
	Office     directory.Office
	OfficeName directory.Text
	Procedure  directory.Procedure
	Applicant  dossier.Applicant
	Officer    string
	At         time.Time
	Wants      []dossier.Want
	Reason     string
	Until, Was time.Time
}

// Letter returns the last letter of a dossier that asks for a supplement, refuses it, or extends its due date.
//
// Deprecated: use the Letters of Office.Desk.Dossier.
func (o *Office) Letter(
	ctx context.Context, actor directory.Account, chain digest.Digest, k act.Kind,
) (LetterView, error) {
	d, err := o.Desk.Dossier(ctx, actor, chain)
	if err != nil {
		return LetterView{}, err
	}
	l, ok := letter.Find(d.Letters, letter.Kind(act.Of(k).Letter), 0)
	if !ok || !slices.Contains([]act.Kind{act.Asked, act.Refused, act.Extended}, k) {
		return LetterView{}, directory.Errorf("letter", directory.NotFound, "the dossier has no such letter")
	}
	office, _ := o.Directory.Office(directory.OfficeCode(l.Office))
	return LetterView{
		Kind: k, Code: cmp.Or(d.Code, d.Alias), Accepted: d.Code != "", Office: office,
		OfficeName: o.Ref(l.Office, directory.DateOf(l.At)).Name, Procedure: d.Procedure, Applicant: d.Applicant,
		Officer: l.Officer, At: l.At, Wants: l.Wants, Reason: l.Reason, Until: l.Until, Was: l.Due,
	}, nil
}

// Deprecated: use [figures.CountedLine].
type CountedLine struct {
	Line
	report.Item
	Late  bool
	Holds []HeldBy
}

// HeldBy is how long an office has had a dossier, in working time. Code is "" for anybody who is not an office.
//
// Deprecated: use [report.Hold].
type HeldBy struct {
	Ref
	Time time.Duration
}

// Deprecated: use Office.Figures.Counted.
func (o *Office) Counted(
	actor directory.Account, in Asked, cell report.Cell, skip, n int,
) (out []CountedLine, total int, err error) {
	heldBy := func(h report.Hold) HeldBy {
		if h.Party != report.Here && h.Party != report.Another {
			return HeldBy{Time: h.Time}
		}
		return HeldBy{Ref: o.Ref(h.Name, o.Today()), Time: h.Time}
	}
	lines, total, err := o.Figures.Counted(actor, in, cell, skip, n)
	return views(lines, func(l figures.CountedLine) CountedLine {
		return CountedLine{Line: l.Line, Item: l.Item, Late: l.Late, Holds: views(l.Holds, heldBy)}
	}), total, err
}

// BadAnswers are answers of a form that cannot be taken, with what is wrong.
//
// Deprecated: Look for [form.Problems], which it wraps.
type BadAnswers struct{ Problems []form.Problem }

func (e *BadAnswers) Error() string { return fmt.Sprintf("%d answers are wrong", len(e.Problems)) }
func (e *BadAnswers) Unwrap() error { return form.Problems(e.Problems) }

// wrongAnswers returns problems as an error, in the type that released programs look for.
func wrongAnswers(problems form.Problems) error { return &BadAnswers{problems} }
