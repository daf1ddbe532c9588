// Package services lists the services that work on an office and that package office does not call.
//
// The server, the pages and the tests' offices all take them from [Declare]. So an office has the same tables, topics,
// warnings and audits with pages and without them. Add a service here, not to package office or to a feature.
package services

import (
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/account/signinlog"
	"motcua/node/account/sso"
	"motcua/node/backup"
	"motcua/node/backup/restorecheck"
	"motcua/node/backup/scrub"
	"motcua/node/backup/settingscopy"
	"motcua/node/casework/appointment"
	"motcua/node/casework/attachment/malware"
	"motcua/node/casework/attachment/textlayer"
	"motcua/node/casework/dualcontrol"
	"motcua/node/casework/filing"
	"motcua/node/casework/progress"
	"motcua/node/casework/subjects"
	"motcua/node/catalogue/entered"
	"motcua/node/integration/dataset"
	"motcua/node/integration/mapping"
	"motcua/node/office"
	"motcua/node/office/signout"
	"motcua/node/oversight/statistics/below"
	"motcua/node/oversight/statistics/periodic"
	"motcua/node/records/privacy/exposure"
	"motcua/node/result/approval"
	"motcua/node/result/delivery/mailroom"
	"motcua/node/store/longread"
	"motcua/node/store/module"
	"motcua/replication/job"
)

// Services are those that pages call, and what they share with them.
type Services struct {
	Archive   *longread.Reader // counts the years for the archive
	Audits    *longread.Reader // runs those that somebody asks for
	Behalf    *dualcontrol.Service
	Below     *below.Service
	Bookings  *appointment.Service
	Codes     *account.Codes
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
	codes := account.NewCodes(&o.Proofs, o.Notifier.Carrier, limiter)
	s := &Services{
		Archive: &longread.Reader{Store: o.Store},
		Audits:  &longread.Reader{Store: o.Store},
		Behalf: &dualcontrol.Service{
			Env: o.Env, Proofs: &o.Proofs, Rights: &o.Rights, Codes: codes, Notifier: &o.Notifier,
			Accounts: &o.Accounts,
		},
		Below:     &below.Service{Env: o.Env, Figures: &o.Figures, Asker: &o.Asker},
		Bookings:  &appointment.Service{Env: o.Env, Lobby: &o.Lobby, Asker: &o.Asker},
		Codes:     codes,
		Limiter:   limiter,
		Reports:   &periodic.Reports{Register: o.Results.Outgoing, Issuer: &o.Issuer, Figures: &o.Figures},
		SignInLog: signinlog.Log{Office: o.Env},
		Subjects:  subjects.Index{Store: o.Store, Rights: &o.Rights},
		Texts:     &textlayer.Service{Env: o.Env, Ledger: &o.Ledger, Rights: &o.Rights, Finder: ocr},
	}
	o.SecondOfficer.Set(s.Behalf.CheckStep)

	for _, m := range []module.Module{
		approval.AnswerCheckModule(o.Proposals.Drafts),
		dataset.Source{Env: o.Env, Ledger: &o.Ledger}.Module(),
		restorecheck.Module(),
		exposure.Module(),
		filing.CodeModule(&o.Filing.Guests, codes),
		formTokens(o.Env),
		backup.Module(),
		(&progress.Service{
			Ledger: &o.Ledger, Asker: &o.Asker, Add: o.Acts.Add, Commit: o.Post.Commit, CallOff: o.Endings.Watch().Step,
			Forward: o.Acts.ForwardFinished,
		}).Module(),
		entered.Module(o.Env),
		(&entered.Memory{Env: o.Env, Asker: &o.Asker}).KeptModule(),
		{Name: "longread", Jobs: s.longReads},
		mailroom.Module(),
		malware.Module(),
		mapping.Module(),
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
		scrub.Module(),
		o.Urges.Module(),
	} {
		o.Declare(m)
	}
	return s
}

func (s *Services) longReads() []job.Job {
	return []job.Job{s.Archive.Job("archive/count"), s.Audits.Job("records/audit-now")}
}
