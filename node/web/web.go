package web

import (
	"net/http"

	"motcua/node/internal/feature/about"
	"motcua/node/internal/feature/account"
	"motcua/node/internal/feature/archive"
	"motcua/node/internal/feature/certification"
	"motcua/node/internal/feature/complaint"
	"motcua/node/internal/feature/console"
	"motcua/node/internal/feature/consultation"
	"motcua/node/internal/feature/correction"
	"motcua/node/internal/feature/counter"
	"motcua/node/internal/feature/delivery"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/feature/golive"
	"motcua/node/internal/feature/integration"
	"motcua/node/internal/feature/machine"
	"motcua/node/internal/feature/mandate"
	"motcua/node/internal/feature/messages"
	"motcua/node/internal/feature/national"
	"motcua/node/internal/feature/offers"
	"motcua/node/internal/feature/outage"
	"motcua/node/internal/feature/oversight"
	"motcua/node/internal/feature/payment"
	"motcua/node/internal/feature/plots"
	"motcua/node/internal/feature/portal"
	"motcua/node/internal/feature/printing"
	"motcua/node/internal/feature/privacy"
	"motcua/node/internal/feature/public"
	"motcua/node/internal/feature/queue"
	"motcua/node/internal/feature/reading"
	"motcua/node/internal/feature/records"
	"motcua/node/internal/feature/result"
	"motcua/node/internal/feature/reuse"
	"motcua/node/internal/feature/scanning"
	"motcua/node/internal/feature/search"
	"motcua/node/internal/feature/selfcheck"
	"motcua/node/internal/feature/signature"
	"motcua/node/internal/feature/verification"
	"motcua/node/internal/site"
	"motcua/node/office"
)

// New makes the handler of a node's pages.
func New(o *office.Office, n Node) (http.Handler, error) {
	h, err := site.NewHost(o, n)
	if err != nil {
		return nil, err
	}
	if err := mountFeatures(h); err != nil {
		return nil, err
	}
	if n.Jobs != nil {
		n.Jobs.AddJobs(o.FeatureJobs()...)
	}
	return h.Handler(), nil
}

// mountFeatures lists the features. Each may import those before it, and fills their slots in this order.
func mountFeatures(h *site.Host) error {
	accounts := account.Mount(h)
	catalogue := search.Mount(h)
	about.Mount(h, catalogue)
	applicants := portal.Mount(h, accounts, catalogue)
	staff := desk.Mount(h, accounts)
	signature.Mount(h)
	fees := payment.Mount(h, catalogue, applicants, staff)
	scans := scanning.Mount(h, staff)
	checks := verification.Mount(h, staff)
	printing.Mount(h, catalogue, applicants, staff)
	outage.Mount(h)
	consultation.Mount(h, applicants, staff, fees)
	delivery.Mount(h, applicants, staff, fees)
	mandates := mandate.Mount(h, accounts, applicants)
	held := reuse.Mount(h, applicants)
	nation := national.Mount(h, catalogue, applicants, staff)
	leaders := oversight.Mount(h, applicants, staff, nation)
	public.Mount(h, catalogue, applicants, checks)
	complaint.Mount(h, accounts, applicants, staff, leaders)
	walkIn := counter.Mount(h, catalogue, applicants, mandates, held, staff, accounts)
	corrections := correction.Mount(h, accounts, applicants, staff)
	reading.Mount(h, staff, scans, corrections)
	messages.Mount(h, applicants, staff)
	pen := result.Mount(h, catalogue, staff)
	onLand := plots.Mount(h)
	certification.Mount(h, staff, walkIn, onLand, leaders, scans, fees, pen)
	records.Mount(h, staff)
	privacy.Mount(h, accounts)
	offers.Mount(h, accounts, applicants)
	queue.Mount(h, catalogue, applicants)
	archive.Mount(h)
	integration.Mount(h)
	console.Mount(h, catalogue)
	selfcheck.Mount(h, staff, leaders)
	machine.Mount(h, staff)
	golive.Mount(h, fees)
	return staff.Acts.Check()
}
