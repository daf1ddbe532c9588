package storybook

import (
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/web/pages/about"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/apikey"
	"motcua/node/web/pages/archive"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/pages/certification"
	"motcua/node/web/pages/complaint"
	"motcua/node/web/pages/console"
	"motcua/node/web/pages/correction"
	"motcua/node/web/pages/counter"
	"motcua/node/web/pages/delivery"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/destruction"
	"motcua/node/web/pages/messaging"
	"motcua/node/web/pages/ocr"
	"motcua/node/web/pages/offer"
	"motcua/node/web/pages/oversight"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/plots"
	"motcua/node/web/pages/portal"
	"motcua/node/web/pages/printing"
	"motcua/node/web/pages/privacy"
	"motcua/node/web/pages/queue"
	"motcua/node/web/pages/result"
	"motcua/node/web/pages/scan"
	"motcua/node/web/pages/signing"
	"motcua/node/web/pages/statistics"
	"motcua/node/web/pages/verification"
	"motcua/node/web/sampler"
)

// Samples returns every page in every state in both languages.
func Samples() []sampler.Sample {
	var all []sampler.Sample
	for _, l := range i18n.Langs() {
		s := &sampler.Sampler{Lang: l, Now: time.Date(2026, 11, 23, 9, 45, 0, 0, directory.Zone)}
		account.Samples(s)
		catalogue.Samples(s)
		about.Samples(s)
		portal.Samples(s)
		desk.Samples(s)
		signing.Samples(s)
		payment.Samples(s)
		scan.Samples(s)
		verification.Samples(s)
		printing.Samples(s)
		delivery.Samples(s)
		oversight.Samples(s)
		statistics.Samples(s)
		complaint.Samples(s)
		counter.Samples(s)
		privacy.Samples(s)
		correction.Samples(s)
		ocr.Samples(s)
		messaging.Samples(s)
		result.Samples(s)
		plots.Samples(s)
		certification.Samples(s)
		destruction.Samples(s)
		offer.Samples(s)
		queue.Samples(s)
		archive.Samples(s)
		apikey.Samples(s)
		console.Samples(s)
		all = append(all, s.All...)
	}
	return all
}
