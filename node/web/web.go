package web

import (
	"net/http"

	"motcua/node/office"
)

// New makes the handler of a node's pages.
func New(o *office.Office, n Node) (http.Handler, error) {
	h, err := newHost(o, n)
	if err != nil {
		return nil, err
	}
	if err := mountFeatures(h); err != nil {
		return nil, err
	}
	if n.Jobs != nil {
		n.Jobs.AddJobs(h.mountedJobs()...)
	}
	return h.handler(), nil
}

// mountFeatures lists the features. Each may import those before it, and fills their slots in this order.
func mountFeatures(h *host) error {
	accounts := mountAccount(h)
	catalogue := mountSearch(h)
	applicants := mountPortal(h, accounts, catalogue)
	staff := mountDesk(h, accounts)
	fees := mountPayment(h, catalogue, applicants, staff)
	mountScanning(h, staff)
	mountVerification(h, staff)
	mountPrinting(h, catalogue, applicants, staff)
	mountOutage(h)
	mountConsultation(h, applicants, staff, fees)
	mountDelivery(h, applicants, staff, fees)
	mandates := mountMandate(h, accounts, applicants)
	held := mountReuse(h, applicants)
	nation := mountNational(h, catalogue, staff)
	leaders := mountOversight(h, applicants, staff, nation)
	mountComplaint(h, applicants, leaders)
	mountCounter(h, catalogue, applicants, mandates, held, nation)
	mountCorrection(h, applicants, staff)
	mountResult(h, catalogue, staff)
	mountQueue(h)
	mountIntegration(h)
	mountConsole(h)
	return staff.acts.check()
}
