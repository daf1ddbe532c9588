// Package sample is the fixtures of the pages: every page in every state (empty, wrong, long, offline) and both
// languages, from made-up data. Each feature makes its own.
//
// The tests of package page check each sample, and `go run ./cmd/storybook` shows them. The product does not import
// it.
package sample

import (
	"time"

	"motcua/directory"
	"motcua/node/internal/feature/about"
	"motcua/node/internal/feature/account"
	"motcua/node/internal/feature/archive"
	"motcua/node/internal/feature/certification"
	"motcua/node/internal/feature/complaint"
	"motcua/node/internal/feature/console"
	"motcua/node/internal/feature/correction"
	"motcua/node/internal/feature/counter"
	"motcua/node/internal/feature/delivery"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/feature/integration"
	"motcua/node/internal/feature/messages"
	"motcua/node/internal/feature/offers"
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
	"motcua/node/internal/feature/scanning"
	"motcua/node/internal/feature/search"
	"motcua/node/internal/feature/signature"
	"motcua/node/internal/feature/verification"
	"motcua/node/internal/ui/sampler"
	"motcua/node/text"
)

// Sample is one page in one state.
type Sample = sampler.Sample

// All returns every page in every state in both languages.
func All() []Sample {
	var all []Sample
	for _, l := range text.Langs() {
		s := &sampler.Sampler{Lang: l, Now: time.Date(2026, 11, 23, 9, 45, 0, 0, directory.Zone)}
		account.Samples(s)
		search.Samples(s)
		about.Samples(s)
		portal.Samples(s)
		desk.Samples(s)
		signature.Samples(s)
		payment.Samples(s)
		scanning.Samples(s)
		verification.Samples(s)
		printing.Samples(s)
		delivery.Samples(s)
		oversight.Samples(s)
		public.Samples(s)
		complaint.Samples(s)
		counter.Samples(s)
		privacy.Samples(s)
		correction.Samples(s)
		reading.Samples(s)
		messages.Samples(s)
		result.Samples(s)
		plots.Samples(s)
		certification.Samples(s)
		records.Samples(s)
		offers.Samples(s)
		queue.Samples(s)
		archive.Samples(s)
		integration.Samples(s)
		console.Samples(s)
		all = append(all, s.All...)
	}
	return all
}
