package result

import "motcua/node/web/sampler"

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleDecision(s)
	sampleProposals(s)
	sampleEntries(s)
	sampleHandPile(s)
}
