//go:build e2e

package web

import (
	"regexp"
	"strings"
)

// ties say whose records a source shows: a pattern for the beginning of its address, then the tables. The first match
// counts. A source without a tie must never change. A page may vanish only with the first of its tables.
var ties = [][]string{
	// These warn after a restore, or skip the numbers that may have been given.
	{`/desk/takings\?from=01`, "receipt", "restored"},
	{`/desk/(takings|receipts|cash)($|\?)`, "receipt", "closing", "dossiers", "restored"}, // a day is compared
	{`/desk/certify/books/.*/close$`, "certify/entries", "dossiers", "restored"},
	{`/desk/fee-account`, "setup", "restored"},
	{`/desk/go-live`, "restored"},
	{`/api/v1/events`, "dossiers", "restored"}, // their proofs are those of the node's log
	{`/desk/(numbers|outgoing/last)`, "outgoing/entries", "certify/entries", "restored"},
	{`/desk/certify(/deed)?$|/desk/certify/(books|report)|/api/v1/books/[^/]*$`, "certify/entries", "restored"},
	{`/desk/figures|/desk/dossiers/\w+/draft$`, "dossiers", "restored"},
	{`/desk$|/desk/report($|\?)|/desk/certify(/deed)?\?dossier=`, "dossiers", "restored"},

	// These have a remark or link that depends on the dossier.
	{`/desk/certify/settle/`, "dossiers"},
	{`/desk/certify/pile|/desk/by-hand$`, "certify/entries", "dossiers"}, // it lists both
	{`/desk/credits/`, "credit/all", "dossiers"},
	{`/desk/certify/entries/(2026-copies-12[56]|.*/strike)$`, "certify/entries", "dossiers"},
	{`/desk/outgoing\?kind=TB&year`, "outgoing/entries", "dossiers", "restored"},

	{`/desk/national`, "bridge/strays", "bridge/records"},
	{`/data.zip`, "dossiers", "access log", "standing/", "signinlog/entries"},
	{`/desk/registers/hand-over`, "dossiers"},
	{`(/desk)?/complaints`, "complaint/cases"},
	{`/desk/(takings|receipts|summaries)|/receipts`, "receipt"},
	{`/desk/inventory`, "dossiers", "accounts", "restored"}, // it counts the rows of all tables
	{`/desk/data`, "restored"},
	{`/desk/appointments`, "booking/bookings", "booking/cancellations", "booking/closed", "booking/plan", "hall-lines"},
	{`/desk/hall/appointments`, "booking/closed", "booking/plan"},
	{`/desk/hall`, "hall-lines"},
	{`/desk/archive`, "archive/hand-overs", "dossiers"},
	{`/desk/cash`, "closing"},
	{`/desk/credits`, "credit/all"},
	{`/desk/certify/settings`, "certify/settings", "signing/titles"},
	{`/desk/(office$|title)`, "signing/titles", "press/phone", "setup", "restored"},
	{`/desk/certify/(entries|print)|/api/v1/(books|certifications)|/export/so_chung_thuc`, "certify/entries"},
	{`/desk/outgoing|/api/v1/outgoing`, "outgoing/entries", "restored"},
	{`/desk/offers`, "offers/list", "offers/made", "offers/stops"},
	{`/desk/records/holds`, "records/orders"},
	{`/desk/records`, "records/lists", "dossiers"},
	{`/desk/registers`, "register/"},
	{`/desk/(dossiers|submissions|list|work|files|view|evidence|slips|sheets|letters|print|time|next)\b`, "dossiers"},
	{`/desk/(lead|messages|return|signing|entries|raised|team)\b`, "dossiers"},
	{`/desk/proceed/`, "dossiers", "restored"}, // it may lead to a certification
	{`/desk/counter\?change=|/desk/ministries/entered/`, "dossiers"},
	{`/papers`, "dossiers", "certify/ecopies"},
	{`/results|/api/v1/(dossiers|messages|events)|/export/`, "dossiers"},
	{`/dossiers|/account/(data|close)`, "dossiers", "access log"},
}

// neverShown are the office's tables that name persons, and that no page, API or export shows.
var neverShown = map[string][]string{
	"it only suggests a value in a form": {"receipts-of/"},
	"only a command shows it":            {"breach/runs", "key uses", "signing/uses"},
	"only the node reads it": {
		"deposits/all", "persons/hint/", "reuse/leaving", "offers/since-merger", "person-index/pointers",
	},
	"it only serves to send a notice": {"behalf/unsent"},
	"it only follows staff accounts":  {"behalf/staff", "behalf/reviews", "people/local-access"},
	"the operation itself writes it":  {"hand-over", "erasure/certificates"},
}

func tablesShownBy(s source) []string {
	for _, tie := range ties {
		if regexp.MustCompile(`^(` + tie[0] + `)`).MatchString(strings.TrimPrefix(s.address, "/vi")) {
			return tie[1:]
		}
	}
	return nil
}
