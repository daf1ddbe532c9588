package page

import (
	"net/url"
	"time"

	"motcua/directory"
	"motcua/node/damage"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/feature/account"
	"motcua/node/internal/feature/counter"
	"motcua/node/internal/feature/delivery"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/feature/integration"
	"motcua/node/internal/feature/oversight"
	"motcua/node/internal/feature/payment"
	"motcua/node/internal/feature/portal"
	"motcua/node/internal/feature/printing"
	"motcua/node/internal/feature/queue"
	"motcua/node/internal/feature/result"
	"motcua/node/internal/feature/scanning"
	"motcua/node/internal/feature/search"
	"motcua/node/internal/feature/verification"
	"motcua/node/internal/ui"
	"motcua/node/report"
	"motcua/node/text"
)

// Deprecated: these are internal to the node's pages.
type (
	Account        = account.Account
	AccountPass    = account.AccountPass
	Act            = ui.Act
	AddFactor      = account.AddFactor
	AddKey         = account.AddKey
	AddTOTP        = account.AddTOTP
	Alarm          = ui.Alarm
	Answered       = search.Answered
	Around         = ui.Around
	Ask            = ui.Ask
	Asked          = ui.Asked
	Away           = portal.Away
	Bar            = ui.Bar
	Begun          = portal.Begun
	Bill           = ui.Bill
	Board          = ui.Board
	BoardCell      = ui.Cell
	BoardLine      = ui.TableRow
	BoardSection   = ui.BoardSection
	Called         = queue.Called
	Caller         = queue.Caller
	Card           = ui.Card
	CardSection    = ui.CardSection
	Cards          = ui.Cards
	Carry          = portal.Carry
	Case           = desk.Case
	Check          = portal.Check
	Checked        = verification.Checked
	Closed         = ui.Closed
	Codes          = account.Codes
	Colleague      = desk.Colleague
	ColumnHead     = desk.ColumnHead
	Confirmation   = portal.Confirmation
	Copies         = counter.Copies
	Count          = ui.Count
	Counted        = oversight.Counted
	CountedCase    = oversight.CountedCase
	Counter        = counter.Counter
	DamageCard     = desk.DamageCard
	DelegationRow  = account.DelegationRow
	DeskDossier    = desk.DeskDossier
	Do             = desk.Do
	Docket         = ui.Docket
	Dossier        = portal.Dossier
	Dossiers       = portal.Dossiers
	DownLine       = ui.DownLine
	Download       = ui.Download
	Draft          = ui.Draft
	Drill          = desk.Drill
	Due            = ui.Due
	Entrance       = ui.Entrance
	Fact           = ui.Fact
	Factor         = account.Factor
	FactorRow      = account.FactorRow
	Fee            = ui.Fee
	Field          = ui.Field
	FieldKind      = ui.FieldKind
	Figure         = ui.Figure
	FigureLine     = oversight.FigureLine
	Figures        = oversight.Figures
	FileStanding   = ui.FileStanding
	Filed          = portal.Filed
	Fit            = search.Fit
	Form           = ui.Form
	FormHead       = oversight.FormHead
	FormInForce    = printing.FormInForce
	FoundFile      = scanning.FoundFile
	Fresh          = ui.Fresh
	Giro           = ui.Giro
	Given          = ui.Given
	GrantRow       = account.GrantRow
	Group          = ui.Group
	Growing        = ui.Growing
	GuideQuestions = search.GuideQuestions
	HallLine       = queue.HallLine
	HandOver       = desk.HandOver
	HeldPaper      = scanning.HeldPaper
	History        = account.History
	HistoryLine    = account.HistoryLine
	Home           = search.Home
	Item           = ui.Item
	KeyAsk         = ui.KeyAsk
	KeySecret      = integration.KeySecret
	Kiosk          = queue.Kiosk
	LabelledQR     = ui.LabelledQR
	Letter         = printing.Letter
	Liaison        = ui.Liaison
	LiaisonNotice  = ui.LiaisonNotice
	LifeEvent      = search.LifeEvent
	LifeForm       = portal.LifeForm
	LifePlan       = search.LifePlan
	LifeStep       = search.LifeStep
	Link           = ui.Link
	List           = desk.List
	Look           = portal.Look
	Many           = desk.Many
	Matter         = ui.Matter
	Member         = account.Member
	Menu           = ui.Menu
	MenuGroup      = ui.MenuGroup
	Number         = queue.Number
	Numbers        = queue.Numbers
	Office         = ui.Office
	OfficeRow      = oversight.OfficeRow
	Offices        = oversight.Offices
	Onward         = portal.Onward
	OpenDossier    = counter.OpenDossier
	Opinion        = oversight.Opinion
	Opinions       = oversight.Opinions
	Option         = ui.Option
	Outbox         = desk.Outbox
	Pager          = ui.Pager
	Paper          = search.Paper
	PaperRow       = ui.PaperRow
	Papers         = portal.Papers
	Parcel         = desk.Parcel
	Part           = ui.Part
	Payment        = ui.Payment
	Person         = account.Person
	Phone          = scanning.Phone
	PhoneCode      = scanning.PhoneCode
	Print          = ui.Print
	Problem        = ui.Problem
	Procedure      = search.Procedure
	ProgramKey     = integration.ProgramKey
	ProgramKeys    = integration.ProgramKeys
	Proposal       = result.Proposal
	ProposalButton = result.ProposalButton
	ProposalForm   = result.ProposalForm
	Questions      = portal.Questions
	QueueLine      = result.QueueLine
	Receipt        = portal.Receipt
	Register       = account.Register
	Registers      = printing.Registers
	Renew          = queue.Renew
	RouteStep      = search.RouteStep
	Row            = ui.Row
	Scan           = scanning.Scan
	ScanFolder     = scanning.ScanFolder
	ScanPage       = scanning.ScanPage
	Search         = search.Search
	Service        = ui.Service
	SheetCheck     = verification.SheetCheck
	SignIn         = account.SignIn
	SignInRow      = account.SignInRow
	SignQueue      = result.SignQueue
	Slot           = ui.Slot
	SortHead       = oversight.SortHead
	Staff          = account.Staff
	Start          = portal.Start
	Step           = ui.Step
	StepState      = ui.StepState
	StoredData     = desk.StoredData
	Stub           = printing.Stub
	Subject        = search.Subject
	Submission     = desk.Submission
	Successor      = ui.Successor
	Tag            = ui.Tag
	Taking         = payment.Taking
	Takings        = payment.Takings
	Task           = ui.Task
	Tasks          = portal.Tasks
	Team           = desk.Team
	Teamwork       = desk.Teamwork
	Thumbnail      = scanning.Thumbnail
	Tile           = ui.Tile
	TillCell       = ui.Cell
	TillForm       = ui.TillForm
	TillList       = ui.TillList
	TillPage       = ui.TillPage
	Today          = desk.Today
	Told           = ui.Told
	Track          = portal.Track
	Tracked        = portal.Tracked
	Trouble        = ui.Trouble
	Unsent         = ui.Unsent
	Verify         = verification.Verify
	View           = ui.View
	Viewer         = scanning.Viewer
	Way            = ui.Way
	WayItem        = ui.WayItem
	Ways           = ui.Ways
	Wish           = desk.Wish
	WorkTable      = desk.WorkTable
	Worklist       = desk.Worklist
)

// Deprecated: these are internal to the node's pages.
const (
	AreaField   = ui.AreaField
	CardOpen    = account.CardOpen
	CardProve   = account.CardProve
	CardReset   = account.CardReset
	CheckField  = ui.CheckField
	DateField   = ui.DateField
	EmailField  = ui.EmailField
	FileField   = ui.FileField
	NumberField = ui.NumberField
	PassField   = ui.PassField
	RadioField  = ui.RadioField
	SelectField = ui.SelectField
	SheetIcon   = scanning.SheetIcon
	StepBad     = ui.StepBad
	StepDone    = ui.StepDone
	StepNow     = ui.StepNow
	StepTodo    = ui.StepTodo
	TelField    = ui.TelField
	TextField   = ui.TextField
)

// Deprecated: it is internal to the node's pages.
func Absent(l text.Lang, office string) Trouble { return ui.Absent(l, office) }

// Deprecated: it is internal to the node's pages.
func AddColleague(l text.Lang, v url.Values, roles []directory.Role, fields []Option, room int) TillPage {
	return account.AddColleague(l, v, roles, fields, room)
}

// Deprecated: it is internal to the node's pages.
func AddColleagues(l text.Lang, roles []directory.Role, fields []Option, room int) TillPage {
	return account.AddColleagues(l, roles, fields, room)
}

// Deprecated: it is internal to the node's pages.
func AddedColleagues(l text.Lang, rows [][]TillCell, made, failed int) TillPage {
	return account.AddedColleagues(l, rows, made, failed)
}

// Deprecated: it is internal to the node's pages.
func AskFields(l text.Lang, papers, answers []Field, others int, typed func(name string) string) (out []Field) {
	return desk.AskFields(l, papers, answers, others, typed)
}

// Deprecated: it is internal to the node's pages.
func Asks(p Page) bool { return ui.Asks(p) }

// Deprecated: it is internal to the node's pages.
func BackField(l text.Lang, reason string) Field { return result.BackField(l, reason) }

// Deprecated: it is internal to the node's pages.
func Beside(fields []Field, problems []Problem) (out []Field) { return ui.Beside(fields, problems) }

// Deprecated: it is internal to the node's pages.
func BookForm(l text.Lang, fields []Option, from, to string) Ask {
	return printing.BookForm(l, fields, from, to)
}

// Deprecated: it is internal to the node's pages.
func BrokenRule(l text.Lang, rule string) Trouble { return ui.BrokenRule(l, rule) }

// Deprecated: it is internal to the node's pages.
func CardHolder(l text.Lang, a directory.Account, v map[string]string) Ways {
	return account.CardHolder(l, a, v)
}

// Deprecated: it is internal to the node's pages.
func CardName(l text.Lang, name string) Field { return account.CardName(l, name) }

// Deprecated: it is internal to the node's pages.
func CodeField(l text.Lang, label, hint string) Field { return ui.CodeField(l, label, hint) }

// Deprecated: it is internal to the node's pages.
func CollectorFields(l text.Lang, typed func(name string) string) []Field {
	return delivery.CollectorFields(l, typed)
}

// Deprecated: it is internal to the node's pages.
func ContactFields(l text.Lang, phone, email, address string) []Field {
	return ui.ContactFields(l, phone, email, address)
}

// Deprecated: it is internal to the node's pages.
func CounterScript() Style { return ui.CounterScript() }

// Deprecated: it is internal to the node's pages.
func DamageAlarms(l text.Lang, groups []damage.Group, now time.Time) (out []Alarm) {
	return ui.DamageAlarms(l, groups, now)
}

// Deprecated: it is internal to the node's pages.
func DamagedRecords(l text.Lang, door Site) Trouble { return ui.DamagedRecords(l, door) }

// Deprecated: it is internal to the node's pages.
func DayField(l text.Lang, name, label, value string) Field {
	return ui.DayField(l, name, label, value)
}

// Deprecated: it is internal to the node's pages.
func DecideFields(l text.Lang, outcome, reason string) []Field {
	return ui.DecideFields(l, outcome, reason)
}

// Deprecated: it is internal to the node's pages.
func DecisionField(l text.Lang, label, value string) Field {
	return ui.DecisionField(l, label, value)
}

// Deprecated: it is internal to the node's pages.
func DelegationFields(l text.Lang, v url.Values, who, what, fields []Option) []Field {
	return account.DelegationFields(l, v, who, what, fields)
}

// Deprecated: it is internal to the node's pages.
func DeliveryFields(l text.Lang, root, method, address string, desks []Option) []Field {
	return delivery.DeliveryFields(l, root, method, address, desks)
}

// Deprecated: it is internal to the node's pages.
func DropDraft(l text.Lang, d Draft, files int) Ask { return portal.DropDraft(l, d, files) }

// Deprecated: it is internal to the node's pages.
func FindByCard(l text.Lang, v map[string]string) Ways { return account.FindByCard(l, v) }

// Deprecated: it is internal to the node's pages.
func GrantFields(l text.Lang, v url.Values, fields []Option) []Field {
	return account.GrantFields(l, v, fields)
}

// Deprecated: it is internal to the node's pages.
func GuestDetails(l text.Lang, values map[string]string, next string) Ask {
	return portal.GuestDetails(l, values, next)
}

// Deprecated: it is internal to the node's pages.
func HallScript() Style { return queue.HallScript() }

// Deprecated: it is internal to the node's pages.
func HandOverForm(l text.Lang, typed url.Values, ticks []Field) Ask {
	return printing.HandOverForm(l, typed, ticks)
}

// Deprecated: it is internal to the node's pages.
func HeadsOf(l text.Lang, columns []report.Column) (out [][]FormHead) {
	return oversight.HeadsOf(l, columns)
}

// Deprecated: it is internal to the node's pages.
func InAnAccount(l text.Lang) Trouble { return portal.InAnAccount(l) }

// Deprecated: it is internal to the node's pages.
func KeyChange(l text.Lang, change, about, decision string) Ask {
	return integration.KeyChange(l, change, about, decision)
}

// Deprecated: it is internal to the node's pages.
func KeyDegrees(l text.Lang) []Option { return integration.KeyDegrees(l) }

// Deprecated: it is internal to the node's pages.
func KeyForm(l text.Lang, v url.Values, fields []Option) Ask {
	return integration.KeyForm(l, v, fields)
}

// Deprecated: it is internal to the node's pages.
func KeyRoles(l text.Lang) []Option { return integration.KeyRoles(l) }

// Deprecated: it is internal to the node's pages.
func LabelField(l text.Lang, value string) Field { return account.LabelField(l, value) }

// Deprecated: it is internal to the node's pages.
func LackField(l text.Lang, why string) Field { return portal.LackField(l, why) }

// Deprecated: it is internal to the node's pages.
func LoginField(l text.Lang, login string) Field { return ui.LoginField(l, login) }

// Deprecated: it is internal to the node's pages.
func LostDossier(l text.Lang, atDesk bool, code, office string) Trouble {
	return ui.LostDossier(l, atDesk, code, office)
}

// Deprecated: it is internal to the node's pages.
func LostFile(l text.Lang) Trouble { return ui.LostFile(l) }

// Deprecated: it is internal to the node's pages.
func MethodField(l text.Lang, method string) Field { return ui.MethodField(l, method) }

// Deprecated: it is internal to the node's pages.
func Named(fields []Field, name string) *Field { return ui.Named(fields, name) }

// Deprecated: it is internal to the node's pages.
func NarrowRoles(l text.Lang, ticks []Field) TillPage { return account.NarrowRoles(l, ticks) }

// Deprecated: it is internal to the node's pages.
func NewStoredData(l text.Lang, groups []damage.Group, read time.Time) StoredData {
	return desk.NewStoredData(l, groups, read)
}

// Deprecated: it is internal to the node's pages.
func NewTrouble(l text.Lang, status int) Trouble { return ui.NewTrouble(l, status) }

// Deprecated: it is internal to the node's pages.
func NewWorkTable(l text.Lang, rows []Case) WorkTable { return desk.NewWorkTable(l, rows) }

// Deprecated: it is internal to the node's pages.
func NoRole(l text.Lang, office string) Trouble { return ui.NoRole(l, office) }

// Deprecated: it is internal to the node's pages.
func NoteField(l text.Lang, value string) Field { return ui.NoteField(l, value) }

// Deprecated: it is internal to the node's pages.
func OpenAtDesk(l text.Lang, code, phone string) Ask { return counter.OpenAtDesk(l, code, phone) }

// Deprecated: it is internal to the node's pages.
func OpenByCode(l text.Lang, code, phone string) Ask {
	fields := []Field{ui.TrackFields(l, code, "")[0], portal.ProofField(l, "phone", phone)}
	return Ask{Heading: l.T("track.title"), Button: l.T("open.do"), Fields: fields}
}

// Deprecated: it is internal to the node's pages.
func OpenConfirm(l text.Lang, submission string, values map[string]string) Ask {
	return portal.OpenConfirm(l, submission, values)
}

// Deprecated: it is internal to the node's pages.
func OpenFile(l text.Lang) Ask { return ui.OpenFile(l) }

// Deprecated: it is internal to the node's pages.
func OtherField(l text.Lang, field string) Trouble { return ui.OtherField(l, field) }

// Deprecated: it is internal to the node's pages.
func OthersForm(l text.Lang) Trouble { return ui.OthersForm(l) }

// Deprecated: it is internal to the node's pages.
func Overlong(l text.Lang, fields ...Field) (out []Problem) { return ui.Overlong(l, fields...) }

// Deprecated: it is internal to the node's pages.
func PINField(l text.Lang) Field { return result.PINField(l) }

// Deprecated: it is internal to the node's pages.
func PapersScript() Style { return scanning.PapersScript() }

// Deprecated: it is internal to the node's pages.
func PasswordFields(l text.Lang) []Field { return account.PasswordFields(l) }

// Deprecated: it is internal to the node's pages.
func PayFields(l text.Lang, amount, means, series, number string) []Field {
	return payment.PayFields(l, amount, means, series, number)
}

// Deprecated: it is internal to the node's pages.
func PersonFields(l text.Lang, v map[string]string, organisation bool) []Field {
	return ui.PersonFields(l, v, organisation)
}

// Deprecated: it is internal to the node's pages.
func PhoneForm(l text.Lang, phone, back string) Ask { return printing.PhoneForm(l, phone, back) }

// Deprecated: it is internal to the node's pages.
func ProofWords(l text.Lang, a directory.Account) string { return ui.ProofWords(l, a) }

// Deprecated: it is internal to the node's pages.
func ProposalFields(l text.Lang, typed url.Values, sources []Option) []Field {
	return result.ProposalFields(l, typed, sources)
}

// Deprecated: it is internal to the node's pages.
func ReasonField(l text.Lang, value string) Field { return ui.ReasonField(l, value) }

// Deprecated: it is internal to the node's pages.
func RegisterFields(l text.Lang, v map[string]string) []Field { return ui.RegisterFields(l, v) }

// Deprecated: it is internal to the node's pages.
func Renews(p Page) bool { return ui.Renews(p) }

// Deprecated: it is internal to the node's pages.
func ReplyDayField(l text.Lang, value string) Field { return desk.ReplyDayField(l, value) }

// Deprecated: it is internal to the node's pages.
func ResetFields(l text.Lang, login string) []Field { return account.ResetFields(l, login) }

// Deprecated: it is internal to the node's pages.
func ResultFileField(l text.Lang) Field { return result.ResultFileField(l) }

// Deprecated: it is internal to the node's pages.
func Script() Style { return account.Script() }

// Deprecated: it is internal to the node's pages.
func Scripted(p Page) bool { return ui.Scripted(p) }

// Deprecated: it is internal to the node's pages.
func SettleDamage(l text.Lang, g damage.Group, code, reason string) Ask {
	return desk.SettleDamage(l, g, code, reason)
}

// Deprecated: it is internal to the node's pages.
func SheetCheckFields(l text.Lang, typed string, focus bool) []Field {
	return verification.SheetCheckFields(l, typed, focus)
}

// Deprecated: it is internal to the node's pages.
func SignFields(l text.Lang, typed url.Values) []Field { return result.SignFields(l, typed) }

// Deprecated: it is internal to the node's pages.
func SignInFields(l text.Lang, login string) []Field { return ui.SignInFields(l, login) }

// Deprecated: it is internal to the node's pages.
func StateTag(l text.Lang, s dossier.Status) Tag { return ui.PhaseTag(l, status.Phase(s)) }

// Deprecated: it is internal to the node's pages.
func Submitted(l text.Lang, code string) Trouble { return portal.Submitted(l, code) }

// Deprecated: it is internal to the node's pages.
func TooMany(l text.Lang, wait time.Duration) Trouble { return ui.TooMany(l, wait) }

// Deprecated: it is internal to the node's pages.
func Tools(l text.Lang, issuer string, list []WayItem, made []Row, v map[string]string) Ways {
	return account.Tools(l, issuer, list, made, v)
}

// Deprecated: it is internal to the node's pages.
func TrackFields(l text.Lang, code, last string) []Field { return ui.TrackFields(l, code, last) }

// Deprecated: it is internal to the node's pages.
func Unreached(l text.Lang) Trouble { return ui.Unreached(l) }

// Deprecated: it is internal to the node's pages.
func UploadScript() Style { return portal.UploadScript() }

// Deprecated: it is internal to the node's pages.
func VerifyFields(l text.Lang) []Field { return verification.VerifyFields(l) }

// Deprecated: it is internal to the node's pages.
func WebhookRow(l text.Lang, origin string, failing time.Time) Row {
	return integration.WebhookRow(l, origin, failing)
}

// Deprecated: it is internal to the node's pages.
func WhyField(l text.Lang, value string, optional bool) Field {
	return ui.WhyField(l, value, optional)
}

// Deprecated: it is internal to the node's pages.
func Wrong(p Page) bool { return ui.Wrong(p) }

// Deprecated: use [Download].
type File = Download

// Deprecated: use [Templates].
func New() (*Set, error) { return Templates(), nil }
