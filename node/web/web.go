package web

import (
	"net/http"

	"motcua/node/office"
	"motcua/node/web/pages/about"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/apikey"
	"motcua/node/web/pages/archive"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/certification"
	"motcua/node/web/pages/complaint"
	"motcua/node/web/pages/console"
	"motcua/node/web/pages/consultation"
	"motcua/node/web/pages/correction"
	"motcua/node/web/pages/counter"
	"motcua/node/web/pages/delivery"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/destruction"
	"motcua/node/web/pages/doctor"
	"motcua/node/web/pages/golive"
	"motcua/node/web/pages/mandate"
	"motcua/node/web/pages/messaging"
	"motcua/node/web/pages/national"
	"motcua/node/web/pages/ocr"
	"motcua/node/web/pages/offer"
	"motcua/node/web/pages/outage"
	"motcua/node/web/pages/oversight"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/plots"
	"motcua/node/web/pages/portal"
	"motcua/node/web/pages/printing"
	"motcua/node/web/pages/privacy"
	"motcua/node/web/pages/queue"
	"motcua/node/web/pages/result"
	"motcua/node/web/pages/reuse"
	"motcua/node/web/pages/scan"
	"motcua/node/web/pages/selfaudit"
	"motcua/node/web/pages/signing"
	"motcua/node/web/pages/statistics"
	"motcua/node/web/pages/verification"
	"motcua/node/web/site"
)

// New makes the handler of a node's pages.
func New(o *office.Office, n site.Node) (http.Handler, error) {
	h, err := site.NewHost(o, n)
	if err != nil {
		return nil, err
	}
	if err := MountFeatures(h); err != nil {
		return nil, err
	}
	if n.Jobs != nil {
		n.Jobs.AddJobs(o.FeatureJobs()...)
	}
	return h.Handler(), nil
}

// MountFeatures lists the features. Each may import those before it, and fills their slots in this order.
func MountFeatures(h *site.Host) error {
	accounts := account.Mount(h)
	procedures := catalogue.Mount(h)
	about.Mount(h, procedures)
	applicants := portal.Mount(h, accounts, procedures)
	staff := desk.Mount(h, accounts)
	signing.Mount(h)
	fees := payment.Mount(h, procedures, applicants, staff)
	scans := scan.Mount(h, staff)
	checks := verification.Mount(h, staff)
	printing.Mount(h, procedures, applicants, staff)
	outage.Mount(h)
	consultation.Mount(h, applicants, staff, fees)
	delivery.Mount(h, accounts, applicants, staff, fees)
	mandates := mandate.Mount(h, accounts, applicants)
	held := reuse.Mount(h, applicants)
	nation := national.Mount(h, procedures, applicants, staff)
	leaders := oversight.Mount(h, applicants, staff, nation)
	statistics.Mount(h, procedures, applicants, checks)
	complaint.Mount(h, accounts, applicants, staff, leaders)
	walkIn := counter.Mount(h, procedures, applicants, mandates, held, staff, accounts)
	corrections := correction.Mount(h, accounts, applicants, staff)
	ocr.Mount(h, staff, scans, corrections)
	messaging.Mount(h, applicants, staff)
	pen := result.Mount(h, procedures, staff)
	onLand := plots.Mount(h)
	certification.Mount(h, staff, walkIn, onLand, leaders, scans, fees, pen)
	destruction.Mount(h, staff)
	privacy.Mount(h, accounts)
	offer.Mount(h, accounts, applicants)
	queue.Mount(h, procedures, applicants)
	archive.Mount(h)
	apikey.Mount(h)
	console.Mount(h, procedures)
	selfaudit.Mount(h, staff, leaders)
	doctor.Mount(h, staff)
	golive.Mount(h, fees)
	return staff.Acts.Check()
}
