package portal

import "motcua/node/internal/ui/sampler"

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	sampleGuides(s)
	sampleFiling(s)
	sampleWhom(s)
	sampleUnsent(s)
	sampleFollowing(s)
	sampleHeadlines(s)
	sampleWallet(s)
	sampleWays(s)
	sampleTrouble(s)
	sampleMutes(s)
	sampleForms(s)
	sampleCarrying(s)
}
