// Package services lists the services that work on an office and that package office does not call.
//
// The server, the pages and the tests' offices all take them from [Declare]. So an office has the same tables, topics,
// warnings and audits with pages and without them. Add a service here, not to package office or to a feature.
package services

import (
	"motcua/crypto/job"
	"motcua/node/dataset"
	"motcua/node/drill"
	"motcua/node/filing"
	"motcua/node/guardian"
	"motcua/node/internal/casework/answercheck"
	"motcua/node/internal/casework/homeward"
	"motcua/node/internal/casework/mailroom"
	"motcua/node/internal/casework/subjects"
	"motcua/node/internal/catalogue/booking"
	"motcua/node/internal/catalogue/localmemory"
	"motcua/node/internal/catalogue/meanings"
	"motcua/node/internal/module"
	"motcua/node/internal/reading/malware"
	"motcua/node/internal/reading/textlayer"
	"motcua/node/internal/records/behalf"
	"motcua/node/internal/records/exposure"
	"motcua/node/internal/records/longread"
	"motcua/node/internal/records/signinlog"
	"motcua/node/internal/records/signout"
	"motcua/node/internal/recovery/settingscopy"
	"motcua/node/internal/statistics/below"
	"motcua/node/internal/statistics/periodic"
	"motcua/node/office"
	"motcua/node/people"
	"motcua/node/session"
	"motcua/node/sso"
	"motcua/node/upkeep"
)

// Services are those that pages call, and what they share with them.
type Services struct {
	Archive   *longread.Reader // counts the years for the archive
	Audits    *longread.Reader // runs those that somebody asks for
	Behalf    *behalf.Service
	Below     *below.Service
	Bookings  *booking.Service
	Codes     *people.Codes
	Limiter   *session.Limiter
	Reports   *periodic.Reports
	SignInLog signinlog.Log
	Subjects  subjects.Index
	Texts     *textlayer.Service
}

// Declare makes the services of an office and declares them to it. With a nil ocr, no scan is read.
//
// Call it before the office's feature jobs start. A second call replaces the services: pages do that, because
// only they know whether the node reads scans.
func Declare(o *office.Office, ocr textlayer.Finder) *Services {
	limiter := session.NewLimiter(o.Now)
	codes := people.NewCodes(&o.Proofs, o.Notifier.Carrier, limiter)
	s := &Services{
		Archive: &longread.Reader{Store: o.Store},
		Audits:  &longread.Reader{Store: o.Store},
		Behalf: &behalf.Service{
			Premises: o.Premises, Proofs: &o.Proofs, Rights: &o.Rights, Codes: codes, Notifier: &o.Notifier,
			Accounts: &o.Accounts,
		},
		Below:     &below.Service{Premises: o.Premises, Figures: &o.Figures, Asker: &o.Asker},
		Bookings:  &booking.Service{Premises: o.Premises, Lobby: &o.Lobby, Asker: &o.Asker},
		Codes:     codes,
		Limiter:   limiter,
		Reports:   &periodic.Reports{Register: o.Results.Outgoing, Issuer: &o.Issuer, Figures: &o.Figures},
		SignInLog: signinlog.Log{Office: o.Premises},
		Subjects:  subjects.Index{Store: o.Store, Rights: &o.Rights},
		Texts:     &textlayer.Service{Premises: o.Premises, Ledger: &o.Ledger, Rights: &o.Rights, Finder: ocr},
	}
	o.SecondOfficer.Set(s.Behalf.CheckStep)

	for _, m := range []module.Module{
		answercheck.Module(o.Proposals.Drafts),
		dataset.Source{Premises: o.Premises, Ledger: &o.Ledger}.Module(),
		drill.Module(),
		exposure.Module(),
		filing.CodeModule(&o.Filing.Guests, codes),
		formTokens(o.Premises),
		guardian.Module(),
		(&homeward.Service{
			Ledger: &o.Ledger, Asker: &o.Asker, Add: o.Acts.Add, Commit: o.Post.Commit, CallOff: o.Endings.Watch().Step,
		}).Module(),
		localmemory.Module(o.Premises),
		(&localmemory.Memory{Premises: o.Premises, Asker: &o.Asker}).KeptModule(),
		{Name: "longread", Jobs: s.longReads},
		mailroom.Module(),
		malware.Module(),
		meanings.Module(),
		o.Money.Module(),
		s.Behalf.Module(),
		s.Below.Module(),
		s.Bookings.Module(),
		s.Reports.Module(),
		s.SignInLog.Module(),
		s.Subjects.Module(),
		s.Texts.Module(),
		settingscopy.Module(),
		signout.Module(o),
		sso.Module(),
		upkeep.Module(),
		o.Urges.Module(),
	} {
		o.Declare(m)
	}
	return s
}

func (s *Services) longReads() []job.Job {
	return []job.Job{s.Archive.Job("archive/count"), s.Audits.Job("records/audit-now")}
}
