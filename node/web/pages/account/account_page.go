package account

import (
	"time"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Factor asks for the second factor: at sign-in, or again before something that matters.
type Factor struct {
	ui.Form
	Again   bool
	Next    string
	Fields  []ui.Field // a code; none where only a key can be shown
	Key     *ui.KeyAsk
	KeysFor string // the name of the portal that the account's keys were made for, where it is not this one
	Action  string
}

func (Factor) PageFile() string      { return "factor" }
func (p Factor) PageKey() *ui.KeyAsk { return p.Key }

func (p Factor) PageTitle(l i18n.Lang) string {
	if p.Again {
		return l.T("factor.again")
	}
	return l.T("factor.title")
}

// AddFactor offers the kinds of second factors. Must: nothing else can be done before one is there.
type AddFactor struct {
	Must   bool
	Why    string // from when on it is asked for, "" for who need not
	NoKeys string // why no security key can be made here, "" where one can
	TOTP   string // addresses
	Key    string
	Back   string
}

func (AddFactor) PageFile() string             { return "add_factor" }
func (AddFactor) PageTitle(l i18n.Lang) string { return l.T("add_factor.title") }

// AddTOTP shows a secret, as a code to scan and to type, and asks for the first code that the authenticator shows.
type AddTOTP struct {
	ui.Form
	QR           ui.QR
	Secret       string // grouped for typing
	Fields       []ui.Field
	Back, Action string
}

func (AddTOTP) PageFile() string             { return "add_totp" }
func (AddTOTP) PageTitle(l i18n.Lang) string { return l.T("add_totp.title") }

// AddKey makes a security key.
type AddKey struct {
	ui.Form
	Key  *ui.KeyAsk
	Back string
}

func (AddKey) PageFile() string      { return "add_key" }
func (p AddKey) PageKey() *ui.KeyAsk { return p.Key }

func (AddKey) PageTitle(l i18n.Lang) string { return l.T("add_key.title") }

// Codes are shown once: recovery codes, or the code that lets somebody set a new password.
type Codes struct {
	Heading, Text string
	Codes         []string
	Rows          []ui.Row
	Next          ui.Link
}

func (Codes) PageFile() string               { return "codes" }
func (p Codes) PageTitle(l i18n.Lang) string { return p.Heading }

// Account is a person's own account.
type Account struct {
	ui.Form
	Base      string // address of the account below the language's
	Profile   []ui.Row
	Access    []ui.Way // of a citizen: see Entrance.Access
	Conflict  bool
	Reset     string // that a reset code was issued, "" for nothing to say
	Staff     bool
	Factors   []FactorRow
	CodesLeft int
	MustFrom  string // from when on a second factor is asked for, "" where there is one or it is not
	Roles     []string
	Given     []DelegationRow
	Acting    []DelegationRow
	MayGive   bool
	SignIns   []SignInRow
}

// FactorRow is one second factor.
type FactorRow struct {
	ID, Label, Kind string
	Added           time.Time
	Used            time.Time
}

// DelegationRow is one delegation.
type DelegationRow struct {
	ID, From     string // From: the id of who made it
	Person, What string
	Decision     string
	MayEnd       bool
}

// SignInRow is one place where somebody is signed in.
type SignInRow struct {
	ID, Agent, Place string
	At               time.Time
	Here             bool
}

func (Account) PageFile() string             { return "account" }
func (Account) PageTitle(l i18n.Lang) string { return l.T("account.title") }

// History is what happened to an account, newest first.
type History struct {
	Back  string
	Lines []HistoryLine

	Pages ui.Pager
	Cut   bool // there may be older lines
}

// HistoryLine is one change.
type HistoryLine struct {
	At            time.Time
	What, By, Why string
}

func (History) PageFile() string             { return "account_history" }
func (History) PageTitle(l i18n.Lang) string { return l.T("history.title") }

// Staff lists the people of an office, for its admin.
type Staff struct{ People []Person }

// Person is a member of staff in a list.
type Person struct {
	Name, Login, URL string
	Roles            []string
	Factor           ui.Tag
	Closed           bool
}

func (Staff) PageFile() string             { return "staff" }
func (Staff) PageTitle(l i18n.Lang) string { return l.T("nav.staff") }

// Member is one member of staff, for the office's admin.
type Member struct {
	ui.Form
	Name, URL string
	Rows      []ui.Row
	Closed    string // why and since when it is disabled
	Grants    []GrantRow
	Given     []DelegationRow
	Acting    []DelegationRow
	Acts      []ui.Act
	Back      string
}

// GrantRow is a role that may be taken back here.
type GrantRow struct {
	N       int
	What    string
	MayTake bool
}

func (Member) PageFile() string               { return "member" }
func (p Member) PageTitle(l i18n.Lang) string { return p.Name }

// Script is the script of pages that ask a security key.
func Script() ui.Style { return ui.ScriptNamed("key") }

// AccountPass is what the owner of an account shows at a desk to have it confirmed.
type AccountPass struct {
	Login, Code string
	QR          ui.QR
}

func (AccountPass) PageFile() string             { return "account_pass" }
func (AccountPass) PageTitle(l i18n.Lang) string { return l.T("link.pass") }
